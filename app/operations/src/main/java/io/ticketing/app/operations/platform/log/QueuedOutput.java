package io.ticketing.app.operations.platform.log;

import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * A stream whose writers never wait. A thread of its own passes each write on to the target. If the target falls too
 * far behind, the oldest writes are dropped, so that the last words of a process survive. When the target takes bytes
 * again, it first gets a notice of how many lines it has missed. This class is thread-safe.
 *
 * <p>Logback's asynchronous appender would drop the newest events, count nothing, and not cover {@code System.err}.
 */
final class QueuedOutput extends OutputStream {
    static final int MAX_BYTES = 1 << 20;

    /** What a write costs in memory besides its bytes. */
    private static final int OVERHEAD_BYTES = 32;

    /** A target that has taken nothing for this long has stopped reading. */
    private static final long STALL_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final String threadName;
    private final OutputStream target;
    private final LongFunction<byte[]> notice;
    private final ArrayDeque<byte[]> queue = new ArrayDeque<>();
    private long queuedBytes;
    private long droppedLines;
    private boolean isStarted;
    private boolean isWriting;
    private boolean isClosed;
    private long writingSinceNanos;
    private volatile @Nullable String failure;

    // Only the stream's own thread uses these two fields.
    private long noticedLines;
    private boolean isInsideLine;

    /**
     * Creates the stream. Its thread starts with the first write.
     *
     * @param target is neither flushed nor closed, so it must have no buffer
     * @param notice returns the line that reports a number of dropped lines
     */
    QueuedOutput(String threadName, OutputStream target, LongFunction<byte[]> notice) {
        this.threadName = threadName;
        this.target = target;
        this.notice = notice;
    }

    /** Starts the thread in advance, because a process that has run out of memory or threads could not. */
    synchronized void start() {
        if (!isStarted) {
            Thread.ofPlatform().daemon().name(threadName).start(this::passOnAll);
            isStarted = true;
        }
    }

    @Override
    public void write(int one) {
        write(new byte[] {(byte) one}, 0, 1);
    }

    @Override
    public synchronized void write(byte[] bytes, int from, int length) {
        if (length > 0) {
            start();
            queue.add(Arrays.copyOfRange(bytes, from, from + length));
            queuedBytes += length + OVERHEAD_BYTES;
            keepNewest(MAX_BYTES);
            notifyAll();
        }
    }

    /** Drops the oldest writes until the rest fits into this size. The newest write always stays. */
    synchronized void keepNewest(int maxBytes) {
        while (queuedBytes > maxBytes && queue.size() > 1) {
            countAsDropped(removeOldest());
        }
    }

    private byte[] removeOldest() {
        byte[] oldest = queue.remove();
        queuedBytes -= oldest.length + OVERHEAD_BYTES;
        return oldest;
    }

    private synchronized void countAsDropped(byte[] bytes) {
        for (byte each : bytes) {
            if (each == '\n') {
                droppedLines++;
            }
        }
    }

    /** Returns how many lines have been dropped, because the target was too slow or failed. */
    synchronized long droppedLines() {
        return droppedLines;
    }

    /** Returns the end of a sentence that says why the last write has failed or hangs, or empty if it has not. */
    synchronized Optional<String> problem(long nowNanos) {
        return isWriting && nowNanos - writingSinceNanos >= STALL_NANOS
                ? Optional.of("is no longer read")
                : Optional.ofNullable(failure).map(reason -> "cannot be written: " + reason);
    }

    /** Waits until the target has got everything, the time is up, or the thread is interrupted. */
    synchronized void awaitWritten(Duration limit) {
        long endNanos = System.nanoTime() + limit.toNanos();
        try {
            while ((isWriting || !queue.isEmpty()) && endNanos - System.nanoTime() > 0) {
                TimeUnit.NANOSECONDS.timedWait(this, endNanos - System.nanoTime());
            }
        } catch (InterruptedException hurried) {
            Thread.currentThread().interrupt();
        }
    }

    /** Lets the thread end when it has passed everything on. */
    @Override
    public synchronized void close() {
        isClosed = true;
        notifyAll();
    }

    private void passOnAll() {
        for (byte[] next = awaitNext(); next != null; next = awaitNext()) {
            try {
                noticeDroppedLines();
                passOn(next);
                failure = null;
            } catch (IOException | OutOfMemoryError failed) {
                failure = String.valueOf(failed.getMessage());
                countAsDropped(next);
            }
        }
    }

    private synchronized byte @Nullable [] awaitNext() {
        isWriting = false;
        notifyAll();
        while (queue.isEmpty() && !isClosed) {
            try {
                wait();
            } catch (InterruptedException ignored) {
                // Nobody else would write the last words of the process.
            }
        }
        isWriting = !queue.isEmpty();
        writingSinceNanos = System.nanoTime();
        return isWriting ? removeOldest() : null;
    }

    private void noticeDroppedLines() throws IOException {
        long dropped = droppedLines();
        if (dropped > noticedLines) {
            if (isInsideLine) {
                passOn(new byte[] {'\n'});
            }
            passOn(notice.apply(dropped - noticedLines));
            noticedLines = dropped;
        }
    }

    private void passOn(byte[] bytes) throws IOException {
        target.write(bytes);
        isInsideLine = bytes[bytes.length - 1] != '\n';
    }
}
