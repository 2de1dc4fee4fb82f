package io.ticketing.server.loop;

/** A count for each constant of an enum. Used by one thread. */
@SuppressWarnings("EnumOrdinal") // an EnumMap would box a count for every request
public final class EnumCounts<E extends Enum<E>> {
    private final long[] counts;

    /** All 0. */
    public EnumCounts(Class<E> type) {
        counts = new long[type.getEnumConstants().length];
    }

    /** Counts up, or down. */
    public void add(E constant, int change) {
        counts[constant.ordinal()] += change;
    }

    /** As it stands. */
    public long of(E constant) {
        return counts[constant.ordinal()];
    }
}
