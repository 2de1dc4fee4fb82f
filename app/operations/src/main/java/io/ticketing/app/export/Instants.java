package io.ticketing.app.export;

/**
 * What a wall clock showed at an instant of the local monotonic one, as the two stand to each other now.
 *
 * @param nowNanos local monotonic instant
 * @param nowWallMillis the same by the wall clock, since 1970
 */
public record Instants(long nowNanos, long nowWallMillis) {
    private static final long NANOS_PER_MILLI = 1_000_000L;

    /** As a cell. */
    public Cell time(long nanos) {
        return new Cell.Time(wallMillisAt(nanos));
    }

    /** In milliseconds since 1970. */
    public long wallMillisAt(long nanos) {
        return nowWallMillis + (nanos - nowNanos) / NANOS_PER_MILLI;
    }

    /** Milliseconds from that instant until now, at least 0. */
    public Cell millisSince(long nanos) {
        return new Cell.Span(Math.max(0, nowNanos - nanos));
    }

    /** Milliseconds from now until that instant, at least 0. */
    public Cell millisUntil(long nanos) {
        return new Cell.Span(Math.max(0, nanos - nowNanos));
    }
}
