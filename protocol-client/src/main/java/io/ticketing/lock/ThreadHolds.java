package io.ticketing.lock;

import io.ticketing.protocol.Key;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Tracks which keys each thread has locked through a {@link TicketingLock} and not unlocked yet. This class is
 * thread-safe.
 */
final class ThreadHolds {
    private static final int MIN_SWEEP_SIZE = 64;

    record Holder(Thread thread, Key key) {}

    /**
     * One thread's reentrant hold on one key.
     *
     * @param count the number of {@code unlock} calls that are still expected
     * @param outer an earlier hold of the thread on this key, whose lease ended before the thread unlocked it
     * @param isLossReported whether an attempt to re-enter this hold has thrown {@code LOST}
     */
    record Hold(HeldLock lock, long count, @Nullable Hold outer, boolean isLossReported) {
        Hold plus(long calls) {
            return new Hold(lock, count + calls, outer, isLossReported);
        }

        Hold withLossReported() {
            return new Hold(lock, count, outer, true);
        }

        /**
         * Merges this expired hold with the thread's earlier expired hold on the key by adding their counts, so that a
         * thread that never unlocks does not accumulate holds.
         */
        Hold asOuter() {
            return new Hold(lock, count + (outer == null ? 0 : outer.count()), null, isLossReported);
        }
    }

    private final Map<Holder, Hold> holds = new HashMap<>();
    private int sweepSize = MIN_SWEEP_SIZE;

    synchronized @Nullable Hold get(Holder holder) {
        return holds.get(holder);
    }

    /** Stores the hold, or removes the entry if the hold is null. */
    synchronized void set(Holder holder, @Nullable Hold hold) {
        // Remove the entries of threads that ended without unlocking.
        if (holds.size() >= sweepSize) {
            holds.keySet().removeIf(known -> !known.thread().isAlive());
            sweepSize = Math.max(MIN_SWEEP_SIZE, 2 * holds.size());
        }
        holds.compute(holder, (same, earlier) -> hold);
    }
}
