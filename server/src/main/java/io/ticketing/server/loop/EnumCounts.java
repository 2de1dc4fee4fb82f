package io.ticketing.server.loop;

/** A counter for each constant of an enum. This class is not thread-safe. */
@SuppressWarnings("EnumOrdinal") // An EnumMap would box a count for every request.
public final class EnumCounts<E extends Enum<E>> {
    private final long[] counts;

    public EnumCounts(Class<E> type) {
        counts = new long[type.getEnumConstants().length];
    }

    public void add(E constant, int change) {
        counts[constant.ordinal()] += change;
    }

    public long of(E constant) {
        return counts[constant.ordinal()];
    }
}
