package io.ticketing.app.operations.platform.log;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class QueuedOutputTest {
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private final ByteArrayOutputStream read = new ByteArrayOutputStream();
    private final CompletableFuture<Void> stalled = new CompletableFuture<>();
    private final CompletableFuture<Void> resumed = new CompletableFuture<>();
    private volatile boolean isFull;

    private final QueuedOutput queue = new QueuedOutput(
            "test-output",
            new OutputStream() {
                @Override
                public void write(int one) throws IOException {
                    stalled.complete(null);
                    resumed.join();
                    if (isFull) {
                        throw new IOException("No space left on device");
                    }
                    read.write(one);
                }
            },
            lines -> ("dropped " + lines + "\n").getBytes(US_ASCII));
    private final PrintStream out = new PrintStream(queue, true, US_ASCII);

    @AfterEach
    void close() {
        resumed.complete(null);
        queue.close();
    }

    private List<String> linesAfterResuming() {
        resumed.complete(null);
        queue.awaitWritten(PATIENCE);
        return read.toString(US_ASCII).lines().toList();
    }

    @Test
    void aStalledReaderGetsTheNewestLinesAndTheNumberOfTheOthers() {
        out.print("first\n");
        stalled.join();
        for (int i = 0; i < 3_000; i++) {
            out.print("x".repeat(1_000) + i + "\n");
        }
        long dropped = queue.droppedLines();

        List<String> lines = linesAfterResuming();

        assertThat(read.size()).isBetween(QueuedOutput.MAX_BYTES / 2, QueuedOutput.MAX_BYTES);
        assertThat(lines).hasSize(3_002 - (int) dropped).startsWith("first", "dropped " + dropped);
        assertThat(lines.get(2)).endsWith("x" + dropped);
        assertThat(lines.getLast()).endsWith("x2999");
    }

    @Test
    void theWaitForAStalledReaderEndsAndTheLastWordsStay() {
        out.print("half a line");
        stalled.join();
        out.print(" and its end\nnoise\n");
        out.print("last words\n");

        queue.awaitWritten(Duration.ofMillis(1));
        queue.keepNewest(1);

        assertThat(linesAfterResuming()).containsExactly("half a line", "dropped 2", "last words");
    }

    @Test
    void aReaderThatTakesNothingForHalfAMinuteIsAProblemUntilItReadsAgain() {
        long beforeNanos = System.nanoTime();
        out.print("one\n");
        stalled.join();
        long laterNanos = System.nanoTime() + Duration.ofSeconds(30).toNanos();

        assertThat(queue.problem(beforeNanos + Duration.ofSeconds(29).toNanos()))
                .isEmpty();
        assertThat(queue.problem(laterNanos)).contains("is no longer read");

        assertThat(linesAfterResuming()).containsExactly("one");
        assertThat(queue.problem(laterNanos)).isEmpty();
    }

    @Test
    void aFailedWriteIsAProblemWithItsReasonUntilOneSucceeds() {
        isFull = true;
        out.print("one\n");
        assertThat(linesAfterResuming()).isEmpty();
        assertThat(queue.problem(System.nanoTime())).contains("cannot be written: No space left on device");

        isFull = false;
        out.print("two\n");
        assertThat(linesAfterResuming()).endsWith("two");
        assertThat(queue.problem(System.nanoTime())).isEmpty();
    }

    @Test
    void linesThatCannotBeWrittenAreReportedWhenWritingWorksAgain() {
        isFull = true;
        out.print("one\n");
        out.print("two\n");
        assertThat(linesAfterResuming()).isEmpty();

        isFull = false;
        out.print("three\n");

        assertThat(linesAfterResuming()).containsExactly("dropped 2", "three");
    }
}
