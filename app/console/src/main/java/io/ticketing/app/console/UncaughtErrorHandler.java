package io.ticketing.app.console;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs uncaught exceptions and shows them to the operator while the program keeps running. An exception that repeats,
 * for example in every frame, is logged only once in ten seconds, so that it does not push its cause out of the log.
 * This class is thread-safe.
 */
final class UncaughtErrorHandler implements Thread.UncaughtExceptionHandler {
    private static final Logger LOG = LoggerFactory.getLogger(UncaughtErrorHandler.class);

    private static final long QUIET_NANOS = 10_000_000_000L;

    private final LongSupplier nanoTime;
    private final BiConsumer<String, String> reporter;
    private String last = "";
    private long lastNanos;

    /**
     * Creates the handler.
     *
     * @param reporter receives a one-line summary and the details for copying; it is called on the thread that failed
     */
    UncaughtErrorHandler(LongSupplier nanoTime, BiConsumer<String, String> reporter) {
        this.nanoTime = nanoTime;
        this.reporter = reporter;
    }

    @Override
    public void uncaughtException(Thread thread, Throwable error) {
        String stack = stackOf(error);
        if (shouldReport(stack)) {
            LOG.error("Uncaught exception on thread {}", thread.getName(), error);
            reporter.accept(lineOf(error), "thread " + thread.getName() + "\n" + stack);
        }
    }

    private synchronized boolean shouldReport(String stack) {
        long now = nanoTime.getAsLong();
        if (stack.equals(last) && now - lastNanos < QUIET_NANOS) {
            return false;
        }
        last = stack;
        lastNanos = now;
        return true;
    }

    private static String lineOf(Throwable error) {
        String name = error.getClass().getSimpleName();
        return error.getMessage() == null ? name + "." : name + ", " + error.getMessage() + ".";
    }

    private static String stackOf(Throwable error) {
        StringWriter text = new StringWriter();
        error.printStackTrace(new PrintWriter(text));
        return text.toString();
    }
}
