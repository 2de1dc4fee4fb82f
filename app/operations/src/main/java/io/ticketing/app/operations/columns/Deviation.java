package io.ticketing.app.operations.columns;

/** How a {@link Figure} compares with its usual value. It guides the eye, and is not a finding. */
public enum Deviation {
    NONE,
    LOWER,
    HIGHER,
    /** The figure is far higher than usual, in a way that hurts clients. */
    WORSE;

    private static final int FACTOR = 3;

    /** Judges a figure that may change in either direction without hurting anybody. */
    static Deviation ofChange(double recent, double usual, double minDifference) {
        if (isFarAbove(recent, usual, minDifference)) {
            return HIGHER;
        }
        return isFarAbove(usual, recent, minDifference) ? LOWER : NONE;
    }

    /** Judges a figure of which less is better. */
    static Deviation ofHarm(double recent, double usual, double minDifference) {
        return isFarAbove(recent, usual, minDifference) ? WORSE : NONE;
    }

    /** The minimum difference keeps out small values, which multiply by chance. */
    private static boolean isFarAbove(double high, double low, double minDifference) {
        return high >= FACTOR * low && high - low >= minDifference;
    }
}
