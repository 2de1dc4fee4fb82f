package io.ticketing.app.drills.application;

/** Maps a period of time to the pixels from {@code left} to {@code right}. */
public record TimeAxis(long fromNanos, long toNanos, double left, double right) {
    /** Returns the position of an instant, or the nearer edge if the instant is outside the period. */
    public double x(long nanos) {
        double share = (double) (nanos - fromNanos) / Math.max(1, toNanos - fromNanos);
        return left + (right - left) * Math.clamp(share, 0, 1);
    }

    /** Returns whether any part of this span is inside the period. */
    boolean shows(long startNanos, long endNanos) {
        return endNanos >= fromNanos && startNanos <= toNanos;
    }
}
