package io.ticketing.observer;

import io.ticketing.observer.proto.Clock;

/**
 * Converts the server's monotonic clock to the local one, so that a frame is dated by when it was made. Its arrival can
 * be minutes later on a slow link or a busy machine. A frame is made before it arrives, and a pong after its ping was
 * sent. These two bounds keep the offset right when the clocks drift, or when one of them stops because its machine sleeps.
 */
final class ClockOffset {
    /** This is more than the jitter of a network, and less than a sleep. */
    private static final long TOLERATED_NANOS = 1_000_000_000L;

    private boolean isKnown;
    private long offsetNanos;
    private long offsetOfKeysNanos;

    /** Returns the latest local instant at which a frame with this clock can have been made. */
    long madeNanos(Clock server, long arrivedNanos) {
        if (server.getMonotonicNanos() == 0) {
            return arrivedNanos;
        }
        long seenNanos = arrivedNanos - server.getMonotonicNanos();
        offsetNanos = isKnown ? Math.min(offsetNanos, seenNanos) : seenNanos;
        offsetOfKeysNanos = isKnown ? offsetOfKeysNanos : offsetNanos;
        isKnown = true;
        return server.getMonotonicNanos() + offsetNanos;
    }

    /** Learns from a pong, whose ping was sent at this local instant. */
    void answered(Clock server, long sentNanos, long arrivedNanos) {
        long earlyNanos = sentNanos - madeNanos(server, arrivedNanos);
        offsetNanos += Math.max(0, earlyNanos);
    }

    /** Notes that keys have been dated with the present offset. */
    void keysDated() {
        offsetOfKeysNanos = offsetNanos;
    }

    /** Returns, once, whether the offset has moved so far since then that the ages and leases of the keys are wrong. */
    boolean takeKeysMisdated() {
        boolean areMisdated = Math.abs(offsetNanos - offsetOfKeysNanos) > TOLERATED_NANOS;
        offsetOfKeysNanos = areMisdated ? offsetNanos : offsetOfKeysNanos;
        return areMisdated;
    }
}
