package io.ticketing.server.raft;

import java.util.OptionalLong;

/**
 * How long a disk's flushes take. One slow flush is a hiccup; a disk is slow when none has been quick for some seconds. Immutable.
 *
 * @param begunNanos of the flush under way
 * @param slowSinceNanos when the first flush after the last quick one began
 */
record FlushTimes(long lastNanos, OptionalLong begunNanos, OptionalLong slowSinceNanos) {
    static final FlushTimes NONE = new FlushTimes(0, OptionalLong.empty(), OptionalLong.empty());

    private static final long SLOW_NANOS = 100_000_000L;
    private static final long LASTING_NANOS = 2_500_000_000L;

    FlushTimes begun(long nowNanos) {
        return new FlushTimes(lastNanos, OptionalLong.of(nowNanos), OptionalLong.of(slowSinceNanos.orElse(nowNanos)));
    }

    FlushTimes ended(long nowNanos) {
        long took = nowNanos - begunNanos.orElse(nowNanos);
        return new FlushTimes(took, OptionalLong.empty(), took < SLOW_NANOS ? OptionalLong.empty() : slowSinceNanos);
    }

    long flushNanos(long nowNanos) {
        return Math.max(lastNanos, nowNanos - begunNanos.orElse(nowNanos));
    }

    boolean isSlow(long nowNanos) {
        return nowNanos - slowSinceNanos.orElse(nowNanos) >= LASTING_NANOS;
    }
}
