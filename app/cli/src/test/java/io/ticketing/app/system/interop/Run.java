package io.ticketing.app.system.interop;

import static org.junit.jupiter.api.Assumptions.abort;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** The exit code and output of an external program. */
public record Run(int exitCode, String output) {
    /** Runs a command with a timeout. The exit code is negative if the command cannot be started or times out. */
    public static Run of(long seconds, String... command) throws InterruptedException, IOException {
        return of(seconds, Map.of(), command);
    }

    /** Runs a command with a timeout and with these additional environment variables. */
    public static Run of(long seconds, Map<String, String> environment, String... command)
            throws InterruptedException, IOException {
        Path output = Files.createTempFile("interop", ".txt");
        try {
            ProcessBuilder builder = new ProcessBuilder(List.of(command))
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile());
            builder.environment().putAll(environment);
            Process process = builder.start();
            boolean ended = process.waitFor(seconds, TimeUnit.SECONDS);
            process.destroyForcibly();
            String text = Files.readString(output, StandardCharsets.UTF_8);
            return ended ? new Run(process.exitValue(), text) : new Run(-1, "no end within " + seconds + " s: " + text);
        } catch (IOException missing) {
            return new Run(-1, String.valueOf(missing.getMessage()));
        } finally {
            Files.delete(output);
        }
    }

    /** Skips the test and prints the reason if this prerequisite failed. */
    static void needs(Run run, String what) {
        if (run.exitCode() == 0) {
            return;
        }
        String reason = "The interop test needs " + what + ", which is not to be had here: " + run.output();
        System.out.println(reason);
        abort(reason);
    }
}
