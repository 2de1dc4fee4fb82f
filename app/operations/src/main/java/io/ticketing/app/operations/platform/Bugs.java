package io.ticketing.app.operations.platform;

import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs the exceptions that nobody expects, for work that must go on after them. An exception that repeats is logged once
 * in ten minutes, so that it does not push its cause out of the log. This class is thread-safe.
 */
public final class Bugs {
    private static final Logger LOG = LoggerFactory.getLogger(Bugs.class);
    private static final long QUIET_NANOS = TimeUnit.MINUTES.toNanos(10);
    private static final int MAX_REMEMBERED = 200;
    private static final Bugs SHARED =
            new Bugs(System::nanoTime, (work, bug) -> LOG.error("Internal error in {}", work, bug));

    private final Map<String, Long> loggedNanos = new BoundedMap<>(MAX_REMEMBERED, false);
    private final LongSupplier nanoTime;
    private final BiConsumer<String, Throwable> log;

    Bugs(LongSupplier nanoTime, BiConsumer<String, Throwable> log) {
        this.nanoTime = nanoTime;
        this.log = log;
    }

    /** Logs an exception of some work, such as "the replay". */
    public static void report(String work, Throwable bug) {
        SHARED.logUnlessRepeated(work, bug);
    }

    /** Returns a task that logs what the given one throws. An executor ends a periodic task silently at its first exception. */
    public static Runnable surviving(String work, Runnable task) {
        return () -> {
            try {
                task.run();
            } catch (RuntimeException | Error bug) {
                report(work, bug);
            }
        };
    }

    /**
     * Calls every listener, so that one that fails keeps no news from the others, and then throws the first exception.
     */
    public static <T> void callAll(Iterable<T> listeners, Consumer<? super T> call) {
        Throwable first = null;
        for (T listener : listeners) {
            try {
                call.accept(listener);
            } catch (RuntimeException | Error bug) {
                first = first == null ? bug : first;
            }
        }
        if (first instanceof RuntimeException exception) {
            throw exception;
        }
        if (first instanceof Error error) {
            throw error;
        }
    }

    /** The message and the stack are no part of the identity: one has changing numbers, and the JVM omits the other in hot code. */
    synchronized void logUnlessRepeated(String work, Throwable bug) {
        String identity = work + " " + bug.getClass().getName();
        long nowNanos = nanoTime.getAsLong();
        Long before = loggedNanos.get(identity);
        if (before == null || nowNanos - before >= QUIET_NANOS) {
            loggedNanos.put(identity, nowNanos);
            log.accept(work, bug);
        }
    }
}
