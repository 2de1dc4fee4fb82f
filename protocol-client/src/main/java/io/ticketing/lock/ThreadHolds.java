package io.ticketing.lock;

import io.ticketing.protocol.Key;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What each thread has locked through a {@link TicketingLock} and has not unlocked yet. Safe for any thread. */
final class ThreadHolds {
    private static final int MIN_SWEEP_SIZE = 64;

    record Holder(Thread thread, Key key) {}

    /**
     * @param count the calls of unlock that are still to come
     * @param outer an earlier hold of the thread whose lease ended before it was unlocked
     * @param isLossReported whether an attempt to enter this hold again has thrown {@code LOST}
     */
    record Hold(HeldLock lock, long count, @Nullable Hold outer, boolean isLossReported) {
        Hold plus(long calls) {
            return new Hold(lock, count + calls, outer, isLossReported);
        }

        Hold withLossReported() {
            return new Hold(lock, count, outer, true);
        }

        /** All ended holds become one, so that a thread that never unlocks does not pile them up. */
        Hold asOuter() {
            return new Hold(lock, count + (outer == null ? 0 : outer.count()), null, isLossReported);
        }
    }

    private final Map<Holder, Hold> holds = new HashMap<>();
    private int sweepSize = MIN_SWEEP_SIZE;

    synchronized @Nullable Hold get(Holder holder) {
        return holds.get(holder);
    }

    /** Null removes the hold. */
    synchronized void set(Holder holder, @Nullable Hold hold) {
        // A thread that has ended without unlocking cannot remove its own entry.
        if (holds.size() >= sweepSize) {
            holds.keySet().removeIf(known -> !known.thread().isAlive());
            sweepSize = Math.max(MIN_SWEEP_SIZE, 2 * holds.size());
        }
        holds.compute(holder, (same, earlier) -> hold);
    }
}
