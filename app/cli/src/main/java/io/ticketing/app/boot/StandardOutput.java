package io.ticketing.app.boot;

import io.ticketing.app.cli.base.ExitCode;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;

/** Wraps standard output and remembers why a write failed, because {@code PrintWriter} swallows the exception. */
final class StandardOutput extends FilterOutputStream {
    private volatile String problem = "";

    StandardOutput(OutputStream to) {
        super(to);
    }

    @Override
    public void write(int one) throws IOException {
        write(new byte[] {(byte) one}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int from, int length) throws IOException {
        try {
            out.write(bytes, from, length);
        } catch (IOException failed) {
            problem = String.valueOf(failed.getMessage());
            throw failed;
        }
    }

    /**
     * Returns the final exit code. If output was lost, it prints an error and turns a success into a failure, so that
     * scripts do not take truncated output for complete.
     */
    int finalExitCode(int code, PrintWriter err) {
        if (problem.isEmpty() || BrokenPipe.isCauseOf(problem)) {
            return code;
        }
        boolean hasSucceeded = code == ExitCode.OK.number();
        err.println("ticketing: The output could not be written completely: " + problem + "."
                + (hasSucceeded ? " Only the output failed, so any change that the command made is in effect." : "")
                + " Free some disk space, or write the output elsewhere.");
        return hasSucceeded ? ExitCode.USAGE.number() : code;
    }
}
