package io.ticketing.net;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * Polls for an event for up to 100 µs before a thread goes to sleep for it. With a server on the same machine, waking a
 * thread takes longer than the server's work. See {@code docs/adr/0034-a-lone-caller-polls-briefly.md}.
 *
 * <p>Polling has to shorten waits. An event that comes in time earns what a wake-up costs, and a poll in vain is
 * charged with its duration. Nobody polls while the balance is negative, so polling becomes rare with a distant server
 * or a busy processor. Use one instance for each kind of event. This class is thread-safe.
 */
public final class BriefPolling {
    private static final long LIMIT_NANOS = 100_000;
    private static final long WAKE_UP_NANOS = 10_000;

    /** Each wait without polling earns this much, so that a change for the better is noticed. */
    private static final long RECOVERY_NANOS = 1_000;

    /** This bounds both credit and debt, so that neither good times nor one long pause are remembered for long. */
    private static final long MAX_BALANCE_NANOS = 5_000_000;

    private final LongSupplier nanoTime;
    private final AtomicLong balanceNanos = new AtomicLong();

    /** What a thread waits for. */
    @FunctionalInterface
    public interface Event<E extends Exception> {
        /** Returns without blocking whether the wait is over. */
        boolean hasHappened() throws E;
    }

    /** Creates an instance with a monotonic clock, which must advance while a thread polls. */
    public BriefPolling(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** Returns true if it has seen the event. Otherwise the caller must wait for the event as usual. */
    @SuppressWarnings("ThreadPriorityCheck") // The thread that causes the event may need this very core.
    public <E extends Exception> boolean poll(Event<E> event) throws E {
        if (balanceNanos.get() < 0) {
            book(RECOVERY_NANOS);
            return false;
        }
        long startNanos = nanoTime.getAsLong();
        while (!event.hasHappened()) {
            Thread.yield();
            long spentNanos = nanoTime.getAsLong() - startNanos;
            if (spentNanos >= LIMIT_NANOS) {
                book(-spentNanos);
                return false;
            }
        }
        book(WAKE_UP_NANOS);
        return true;
    }

    private void book(long nanos) {
        balanceNanos.updateAndGet(
                balance -> Math.max(-MAX_BALANCE_NANOS, Math.min(MAX_BALANCE_NANOS, balance + nanos)));
    }
}
