package io.ticketing.app.cli;

import io.ticketing.app.cli.base.CommandGroup;
import io.ticketing.app.cli.drills.ClusterCommand;
import io.ticketing.app.cli.drills.DrillCommand;
import io.ticketing.app.cli.drills.HistoryCommand;
import io.ticketing.app.cli.inspect.ConsoleCommand;
import io.ticketing.app.cli.inspect.DemoCommand;
import io.ticketing.app.cli.inspect.DiagnoseCommand;
import io.ticketing.app.cli.inspect.JournalCommand;
import io.ticketing.app.cli.inspect.KeysCommand;
import io.ticketing.app.cli.inspect.RecordCommand;
import io.ticketing.app.cli.inspect.ReplayCommand;
import io.ticketing.app.cli.inspect.WaitCommand;
import io.ticketing.app.cli.inspect.WatchCommand;
import io.ticketing.app.cli.inspect.monitor.MonitorCommand;
import io.ticketing.app.cli.learn.ScenarioCommand;
import io.ticketing.app.cli.locks.AcquireCommand;
import io.ticketing.app.cli.locks.ForceReleaseCommand;
import io.ticketing.app.cli.locks.ReleaseCommand;
import io.ticketing.app.cli.servers.MembersCommand;
import io.ticketing.app.cli.servers.RelayCommand;
import io.ticketing.app.cli.servers.ServeCommand;
import io.ticketing.app.cli.support.DoctorCommand;
import io.ticketing.app.cli.support.SupportBundleCommand;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.Option;

/**
 * The top-level command, which lists all others.
 *
 * <p>To add a command, write a subclass of {@code BaseCommand} and add it to {@link #TASKS}. Its {@code @Command}
 * annotation holds the name, the description and, in {@code footer}, the examples. Its {@code run()} method prints with
 * {@code textOut().line} and reports usage errors with {@code throw usageError(message)}. The help, the man page and
 * the shell completions are generated from the annotations.
 */
@CommandLine.Command(
        name = "ticketing",
        description = "A lock service: server, command-line client and desktop console.",
        versionProvider = TicketingCommand.Version.class,
        footerHeading = "%nExit codes:%n",
        footer = {
            "   0 success",
            "   1 a bug in this program",
            "   2 invalid flag, value or file, or the server cannot start",
            "   3 the wait for a key or a client timed out",
            "   4 the server is busy, because a limit was reached",
            "   5 the fencing token is not current, or no lock matched",
            "   6 the server is unreachable or refused the connection",
            "   7 no reply arrived, so the outcome is unknown",
            "   8 you did not confirm",
            "   9 the command run by acquire failed",
            "  10 a server had to stop or cannot start yet, or memory ran out",
            "  11 a drill, client history or scenario showed a violation",
            "  12 diagnose found a problem, or watch saw a threshold exceeded",
            "  13 a check or a copy of locks may be incomplete",
            "",
            "Access tokens are read from TICKETING_CLIENT_TOKEN and TICKETING_OBSERVER_TOKEN,",
            "or from the files given with --client-token-file and --observer-token-file."
        })
final class TicketingCommand extends CommandGroup {
    /** The commands, as the help groups them. Each group has its own package. */
    static final List<Task> TASKS = List.of(
            new Task(
                    "See who holds and who waits",
                    List.of(
                            DemoCommand.class,
                            ConsoleCommand.class,
                            DiagnoseCommand.class,
                            JournalCommand.class,
                            MonitorCommand.class,
                            KeysCommand.class,
                            WatchCommand.class,
                            WaitCommand.class,
                            RecordCommand.class,
                            ReplayCommand.class)),
            new Task(
                    "Acquire and release locks",
                    List.of(AcquireCommand.class, ReleaseCommand.class, ForceReleaseCommand.class)),
            new Task("Run servers", List.of(ServeCommand.class, MembersCommand.class, RelayCommand.class)),
            new Task("Test failovers", List.of(ClusterCommand.class, DrillCommand.class, HistoryCommand.class)),
            new Task("Teach and learn", List.of(ScenarioCommand.class)),
            new Task(
                    "Get help",
                    List.of(DoctorCommand.class, SupportBundleCommand.class, CommandLine.HelpCommand.class)));

    static final List<Class<?>> COMMANDS =
            TASKS.stream().flatMap(task -> task.commands().stream()).toList();

    /** Something that users come to do, and the commands for it. */
    record Task(String heading, List<Class<?>> commands) {}

    @Option(
            names = {"-V", "--version"},
            versionHelp = true,
            description = "Show the version.")
    boolean versionAsked;

    /** Reads the version from the jar's manifest. */
    static final class Version implements IVersionProvider {
        @Override
        public String[] getVersion() {
            return new String[] {"ticketing " + text()};
        }

        static String text() {
            String packaged = TicketingCommand.class.getPackage().getImplementationVersion();
            return packaged == null ? "development" : packaged;
        }
    }
}
