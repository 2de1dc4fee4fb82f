package io.ticketing.app.console.views.timeline;

/**
 * The immutable time range that is drawn, in local monotonic nanoseconds.
 *
 * @param lengthNanos the length, from 10 ms to 6 hours
 */
record Span(long endNanos, long lengthNanos) {
    static final long MIN_NANOS = 10_000_000L;
    static final long MAX_NANOS = 6L * 3_600 * 1_000_000_000L;

    long beginNanos() {
        return endNanos - lengthNanos;
    }

    /**
     * Returns the relative position of a time: 0 at the start and 1 at the end, and beyond those values outside the
     * span.
     */
    double share(long nanos) {
        return (nanos - beginNanos()) / (double) lengthNanos;
    }

    long at(double share) {
        return beginNanos() + Math.round(share * lengthNanos);
    }

    /**
     * Returns a span whose length is scaled by the factor. The time at the relative position {@code share} stays fixed.
     */
    Span zoomed(double factor, double share) {
        long length = Math.clamp(Math.round(lengthNanos * factor), MIN_NANOS, MAX_NANOS);
        return new Span(at(share) + Math.round((1 - share) * length), length);
    }

    Span endingAt(long nanos) {
        return new Span(nanos, lengthNanos);
    }
}
