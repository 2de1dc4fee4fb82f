package io.ticketing.app.cli.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.cli.CommandLines;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** Runs a command line on a thread of this process, until it exits or is closed. */
public final class RunningCommand implements AutoCloseable {
    public static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();
    private final CompletableFuture<Integer> code = new CompletableFuture<>();
    private final Thread thread;

    public RunningCommand(String... arguments) {
        thread = Thread.ofPlatform()
                .daemon()
                .start(() -> code.complete(CommandLines.run(new PrintWriter(out), new PrintWriter(err), arguments)));
    }

    /** Waits for the command to exit, and asserts its exit code. */
    public RunningCommand assertExitCode(int expected) {
        assertThat(code).succeedsWithin(TIMEOUT).as("%s%s", out, err).isEqualTo(expected);
        return this;
    }

    public String out() {
        return out.toString();
    }

    public String err() {
        return err.toString();
    }

    @Override
    public void close() {
        thread.interrupt();
        assertThat(code).succeedsWithin(TIMEOUT);
    }
}
