package io.ticketing.app.operations.platform.log;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Keeps a stalled pipe, terminal or log file from stopping the process. {@code System.err} never waits, which covers
 * every logging library and the traces of uncaught exceptions. A command's own output waits for its reader, unless the
 * command runs a server. This class is thread-safe.
 */
public final class ProcessOutput {
    /** The longest time that an exit waits for readers. */
    public static final Duration EXIT_WAIT = Duration.ofSeconds(2);

    /** A reader that is too slow for the whole backlog still gets this much of its end. */
    private static final int LAST_WORDS_BYTES = 4_096;

    private static final Stream OUT = new Stream("ticketing-stdout", FileDescriptor.out);
    private static final Stream ERR = new Stream("ticketing-stderr", FileDescriptor.err);
    private static final List<QueuedOutput> QUEUES = new CopyOnWriteArrayList<>(List.of(ERR.queued, OUT.queued));

    private static volatile boolean isInstalled;
    private static volatile boolean isServing;

    private ProcessOutput() {}

    /** Replaces {@code System.err}, and makes the JVM's exit wait for the queued lines. A second call has no effect. */
    public static synchronized void install() {
        if (!isInstalled) {
            isInstalled = true;
            System.setErr(new PrintStream(ERR.queued, true, System.err.charset()));
            Runtime.getRuntime().addShutdownHook(new Thread(ProcessOutput::finish, "ticketing-last-words"));
        }
    }

    /** Returns standard output for a command. */
    public static OutputStream out() {
        return OUT;
    }

    /** Returns standard error for a command. */
    public static OutputStream err() {
        return ERR;
    }

    /**
     * Makes all output stop waiting for its reader from now on. A command that runs servers calls this before it starts
     * them. It has no effect without {@link #install}.
     */
    public static synchronized void neverWait() {
        if (isInstalled && !isServing) {
            isServing = true;
            System.setOut(new PrintStream(OUT.queued, true, System.out.charset()));
            QUEUES.forEach(QueuedOutput::start);
            // Loading the JVM's management classes would delay the start.
            Thread.ofPlatform().daemon().name("ticketing-jvm-log").start(JvmWarnings::turnOff);
        }
    }

    /** Returns the end of a sentence that says why standard output takes no lines after {@link #neverWait}, if it does not. */
    public static Optional<String> outputProblem() {
        return OUT.queued.problem(System.nanoTime());
    }

    /** Returns how many lines have been dropped so far. */
    public static long droppedLines() {
        return QUEUES.stream().mapToLong(QueuedOutput::droppedLines).sum();
    }

    /** Halts the JVM when the queued lines are written, or after {@link #EXIT_WAIT}. */
    public static void halt(int exitCode) {
        halt(exitCode, () -> {});
    }

    /**
     * Halts the JVM like {@link #halt(int)}.
     *
     * @param lastWords prints what must follow the queued lines, even if both streams lead to the same reader
     */
    public static void halt(int exitCode, Runnable lastWords) {
        try {
            finish(lastWords);
        } finally {
            Runtime.getRuntime().halt(exitCode);
        }
    }

    /**
     * Waits until the queued lines are written, or for {@link #EXIT_WAIT}. Shutdown hooks run side by side, so one that
     * logs or waits for other work must call this at its end.
     */
    public static void finish() {
        finish(() -> {});
    }

    private static void finish(Runnable lastWords) {
        awaitQueues(EXIT_WAIT.dividedBy(2));
        QUEUES.forEach(queue -> queue.keepNewest(LAST_WORDS_BYTES));
        lastWords.run();
        awaitQueues(EXIT_WAIT.dividedBy(2));
    }

    private static void awaitQueues(Duration limit) {
        long endNanos = System.nanoTime() + limit.toNanos();
        for (QueuedOutput queue : QUEUES) {
            queue.awaitWritten(Duration.ofNanos(endNanos - System.nanoTime()));
        }
    }

    /** Makes the exit wait for this queue too. */
    static void add(QueuedOutput queue) {
        QUEUES.add(queue);
    }

    static void remove(QueuedOutput queue) {
        QUEUES.remove(queue);
    }

    /** One of the standard streams, as a command sees it. */
    private static final class Stream extends OutputStream {
        private final OutputStream direct;
        private final QueuedOutput queued;

        Stream(String threadName, FileDescriptor descriptor) {
            direct = new FileOutputStream(descriptor);
            queued = new QueuedOutput(threadName, direct, LogSetup::droppedNotice);
        }

        @Override
        public void write(int one) throws IOException {
            write(new byte[] {(byte) one}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int from, int length) throws IOException {
            if (isServing) {
                queued.write(bytes, from, length);
            } else {
                // What was logged earlier must not appear after the command's last line.
                queued.awaitWritten(EXIT_WAIT);
                direct.write(bytes, from, length);
            }
        }
    }
}
