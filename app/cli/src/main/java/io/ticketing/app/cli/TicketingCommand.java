package io.ticketing.app.cli;

import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.Option;

/**
 * {@code ticketing}: leads to its commands. A new one is a line in {@link #COMMANDS}, and a class that extends {@link BaseCommand}: its
 * {@code @Command} has name, description and examples ({@code footer}); {@code ExitCode run()} prints by {@code words().line} and
 * refuses by {@code throw wrong(sentence)}. Help, manual page and completions follow from that.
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
    /** In the order of the help. */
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

    /** From the jar's manifest. */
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
