package io.ticketing.app.insight;

import io.ticketing.protocol.Key;

/** Something that happened at an instant and may explain a turn in a chart. Immutable. */
public sealed interface Marker {
    /** Local monotonic instant. */
    long atNanos();

    /** This node leads from then on. */
    record NewLeader(long atNanos, String node) implements Marker {}

    /**
     * A key was released by another client than its holder.
     *
     * @param key of a set, the first
     * @param fencingToken unsigned
     * @param address of who released it, {@code host:port}
     */
    record ForcedRelease(long atNanos, Key key, long fencingToken, String address) implements Marker {}
}
