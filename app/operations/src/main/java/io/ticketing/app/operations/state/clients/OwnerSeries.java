package io.ticketing.app.operations.state.clients;

/**
 * The rule for owners that belong together. The published clients use a new owner for each acquire, but change only its
 * lower 32 bits (see {@code docs/wire.md}). The owners that share their upper 32 bits are a <em>series</em>. On wire 0.4
 * the server makes up one series for each connection.
 */
public final class OwnerSeries {
    private OwnerSeries() {}

    /** Returns false for an owner that fits into 32 bits. It was chosen by hand, and any program may use it. */
    public static boolean isInSeries(long owner) {
        return owner >>> Integer.SIZE != 0;
    }

    /** Returns the first owner of this owner's series, or the owner itself if it is in no series. */
    public static long firstOf(long owner) {
        return isInSeries(owner) ? (owner >>> Integer.SIZE) << Integer.SIZE : owner;
    }
}
