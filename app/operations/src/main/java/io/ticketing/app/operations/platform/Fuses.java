package io.ticketing.app.operations.platform;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * Keeps an exception in one part of some work from ending the other parts. A part that has failed rests for some
 * seconds, and counts as failed until it has succeeded again. This class has no clock and is not thread-safe.
 *
 * @param <P> names the parts
 */
public final class Fuses<P> {
    /** Long enough for what caused the failure to pass, and for a lasting failure to cost no processor time. */
    public static final long REST_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final Map<P, Long> failedNanos = new HashMap<>();
    private final BiConsumer<? super P, Throwable> listener;
    private long nowNanos;

    /** Creates fuses that tell this listener of each exception. */
    public Fuses(BiConsumer<? super P, Throwable> listener) {
        this.listener = listener;
    }

    /** Sets the present instant of any monotonic clock. */
    public void setTime(long nanos) {
        nowNanos = nanos;
    }

    /** Returns the result of a part, or {@code fallback} if it fails or rests. */
    public <T> T get(P part, Supplier<T> work, T fallback) {
        Long since = failedNanos.get(part);
        if (since != null && nowNanos - since < REST_NANOS) {
            return fallback;
        }
        try {
            T result = work.get();
            failedNanos.remove(part);
            return result;
        } catch (RuntimeException | Error bug) {
            blow(part, bug);
            return fallback;
        }
    }

    /** Runs a part, unless it rests. */
    public void run(P part, Runnable work) {
        var _ = get(
                part,
                () -> {
                    work.run();
                    return true;
                },
                false);
    }

    /** Records an exception that a part has thrown elsewhere. */
    public void blow(P part, Throwable bug) {
        failedNanos.put(part, nowNanos);
        listener.accept(part, bug);
    }

    public boolean hasFailed(P part) {
        return failedNanos.containsKey(part);
    }

    public Set<P> failed() {
        return Set.copyOf(failedNanos.keySet());
    }
}
