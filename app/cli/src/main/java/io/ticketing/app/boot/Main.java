package io.ticketing.app.boot;

import io.ticketing.app.cli.CommandLines;
import io.ticketing.app.cli.base.ExitCode;
import io.ticketing.app.cli.base.terminal.EscapingWriter;
import io.ticketing.app.cli.base.terminal.StandardStreams;
import io.ticketing.app.operations.platform.log.ProcessOutput;
import io.ticketing.file.UserFolders;
import java.io.PrintWriter;
import java.lang.management.ManagementFactory;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The entry point of the program. It does not extend JavaFX's {@code Application}, so commands start without JavaFX.
 */
public final class Main {
    private static final String MACHINE_ID = "io.netty.machineId";

    private Main() {}

    /** Runs the command line and exits with its exit code. */
    public static void main(String[] arguments) {
        UserFolders.followHomeVariable(System.getProperties(), System.getenv(), Main::isUserHomeChosen);
        NameCache.shorten();
        System.exit(run(WindowsArguments.restore(arguments)));
    }

    /** Only the JVM's options, which include {@code JAVA_TOOL_OPTIONS}, tell a chosen value from the account's. */
    private static boolean isUserHomeChosen() {
        return ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .anyMatch(option -> option.startsWith("-Duser.home="));
    }

    /** Runs the command line on the standard streams, and returns its exit code. */
    public static int run(String... arguments) {
        // Netty looks for a MAC address to put into its channel ids, and logs a warning on a machine that has only
        // loopback. The ids never leave this process, so any address will do.
        System.getProperties().putIfAbsent(MACHINE_ID, "02:00:00:00:00:00");
        ProcessOutput.install();
        StandardOutput output = new StandardOutput(ProcessOutput.out());
        PrintWriter out = new PrintWriter(new EscapingWriter(output, outputCharset(arguments)), true);
        PrintWriter err =
                new PrintWriter(new EscapingWriter(ProcessOutput.err(), StandardStreams.errorCharset()), true);
        Optional<String> problem = UndecodableInput.problem(List.of(arguments));
        if (problem.isPresent()) {
            err.println("ticketing: " + problem.get());
            return ExitCode.USAGE.number();
        }
        int code = CommandLines.run(out, err, arguments);
        out.flush();
        return output.finalExitCode(code, err);
    }

    /** Returns UTF-8 for JSON and CSV that go to a pipe or a file, and the locale's encoding otherwise. */
    private static Charset outputCharset(String... arguments) {
        boolean isData = Stream.of(arguments).anyMatch(argument -> argument.matches("--(json|csv)(=true)?"));
        return isData && !StandardStreams.isTerminal() ? StandardCharsets.UTF_8 : StandardStreams.outputCharset();
    }
}
