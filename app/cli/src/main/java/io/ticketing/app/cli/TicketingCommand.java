package io.ticketing.app.cli;

import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.Option;

/**
 * The top-level command, which lists all others.
 *
 * <p>To add a command, write a subclass of {@link BaseCommand} and add it to {@link #COMMANDS}. Its {@code @Command}
 * annotation holds the name, the description and, in {@code footer}, the examples. Its {@code run()} method prints with
 * {@code words().line} and reports usage errors with {@code throw wrong(message)}. The help, the man page and the shell
 * completions are generated from the annotations.
 */
@CommandLine.Command(
        name = "ticketing",
        description = "Named locks: a server, its client, and a console to see inside.",
        versionProvider = TicketingCommand.Version.class,
        footerHeading = "%nExit codes:%n",
        footer = {
            "  0 granted, released, done    5 not current          10 a node had to stop",
            "  1 a bug                      6 no connection        11 wrong result",
            "  2 wrong flag, no start       7 outcome unknown      12 a finding or an alarm",
            "  3 timed out                  8 declined             13 not all was checked",
            "  4 busy                       9 the command failed",
            "",
            "Tokens come from TICKETING_CLIENT_TOKEN and TICKETING_OBSERVER_TOKEN, or from",
            "--client-token-file and --observer-token-file."
        })
final class TicketingCommand extends CommandGroup {
    /** The commands, in the order in which the help lists them. */
    static final List<Class<?>> COMMANDS = List.of(
            ServeCommand.class,
            ClusterCommand.class,
            DrillCommand.class,
            DemoCommand.class,
            ConsoleCommand.class,
            DiagnoseCommand.class,
            KeysCommand.class,
            WatchCommand.class,
            RecordCommand.class,
            ReplayCommand.class,
            AcquireCommand.class,
            ReleaseCommand.class,
            ForceReleaseCommand.class,
            MembersCommand.class,
            DoctorCommand.class,
            SupportBundleCommand.class,
            HistoryCommand.class,
            ScenarioCommand.class,
            CommandLine.HelpCommand.class);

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
