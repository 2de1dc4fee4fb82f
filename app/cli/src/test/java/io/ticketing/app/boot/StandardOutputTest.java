package io.ticketing.app.boot;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class StandardOutputTest {
    private final StringWriter errors = new StringWriter();

    /** Prints a line to a stream whose writes fail with this message, and returns the exit code. */
    private int codeAfter(int code, String reason) {
        StandardOutput output = new StandardOutput(new OutputStream() {
            @Override
            public void write(int one) throws IOException {
                throw new IOException(reason);
            }
        });
        new PrintWriter(output, true, StandardCharsets.UTF_8).println("all of it");
        return output.finalExitCode(code, new PrintWriter(errors, true));
    }

    @Test
    void outputTruncatedByAFullDiskIsAFailure() {
        assertThat(codeAfter(0, "No space left on device")).isEqualTo(2);
        assertThat(errors.toString()).contains("No space left on device", "Only the output failed");
        assertThat(codeAfter(6, "No space left on device")).isEqualTo(6);
    }

    @Test
    void aReaderThatClosesThePipeEarlyIsNotAFailure() throws IOException {
        Pipe pipe = Pipe.open();
        pipe.source().close();
        try (StandardOutput output = new StandardOutput(Channels.newOutputStream(pipe.sink()))) {
            PrintWriter out = new PrintWriter(output, true, StandardCharsets.UTF_8);
            out.println("all of it");

            assertThat(out.checkError()).isTrue();
            assertThat(output.finalExitCode(0, new PrintWriter(errors, true))).isZero();
        }
        assertThat(errors.toString()).isEmpty();
    }
}
