package io.ticketing.app.ui.timeline;

/**
 * The part of time that is drawn, in local monotonic nanoseconds. Immutable.
 *
 * @param lengthNanos from 10 ms to 6 hours
 */
record Span(long endNanos, long lengthNanos) {
    static final long MIN_NANOS = 10_000_000L;
    static final long MAX_NANOS = 6L * 3_600 * 1_000_000_000L;

    long beginNanos() {
        return endNanos - lengthNanos;
    }

    /** Where an instant lies, 0 at the beginning and 1 at the end; outside of that for instants outside. */
    double share(long nanos) {
        return (nanos - beginNanos()) / (double) lengthNanos;
    }

    long at(double share) {
        return beginNanos() + Math.round(share * lengthNanos);
    }

    /** Longer or shorter by a factor; the instant at this share stays where it is. */
    Span zoomed(double factor, double share) {
        long length = Math.clamp(Math.round(lengthNanos * factor), MIN_NANOS, MAX_NANOS);
        return new Span(at(share) + Math.round((1 - share) * length), length);
    }

    Span endingAt(long nanos) {
        return new Span(nanos, lengthNanos);
    }
}
