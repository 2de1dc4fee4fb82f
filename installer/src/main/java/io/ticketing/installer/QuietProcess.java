package io.ticketing.installer;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;

/** Runs a step of the build that writes a file, and whose output matters only if the step fails. */
final class QuietProcess {
    private QuietProcess() {}

    /**
     * Runs the process until it exits.
     *
     * @throws IOException with all that the process printed, if it failed or did not write the file
     */
    static void create(Path file, ProcessBuilder builder) throws IOException, InterruptedException {
        Process process = builder.redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), Charset.defaultCharset());
        int code = process.waitFor();
        if (code != 0 || !Files.exists(file)) {
            throw new IOException(
                    "Creating %s failed with exit code %d and this output:%n%s".formatted(file, code, output));
        }
    }
}
