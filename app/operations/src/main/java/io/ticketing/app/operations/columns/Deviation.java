package io.ticketing.app.operations.columns;

/** How a {@link Figure} compares with its usual or earlier value. It guides the eye, and is not a finding. */
public enum Deviation {
    NONE,
    LOWER,
    HIGHER,
    /** The figure is far higher than usual, in a way that hurts clients. */
    WORSE;

    /** Judges a figure that may change in either direction without hurting anybody. */
    static Deviation ofChange(double recent, double usual, double minDifference, int factor) {
        if (isFarAbove(recent, usual, minDifference, factor)) {
            return HIGHER;
        }
        return isFarAbove(usual, recent, minDifference, factor) ? LOWER : NONE;
    }

    /** Judges a figure of which less is better. */
    static Deviation ofHarm(double recent, double usual, double minDifference, int factor) {
        return isFarAbove(recent, usual, minDifference, factor) ? WORSE : NONE;
    }

    /** The minimum difference keeps out small values, which multiply by chance. */
    private static boolean isFarAbove(double high, double low, double minDifference, int factor) {
        return high >= factor * low && high - low >= minDifference;
    }
}
