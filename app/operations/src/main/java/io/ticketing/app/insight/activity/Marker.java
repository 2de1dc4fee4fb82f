package io.ticketing.app.insight.activity;

import io.ticketing.protocol.Key;

/** Something that happened at an instant and may explain a turn in a chart. Immutable. */
public sealed interface Marker {
    /** Local monotonic instant. */
    long atNanos();

    /** This node leads from then on. */
    record NewLeader(long atNanos, String node) implements Marker {}

    /** A single server runs as a new process from then on. */
    record Restart(long atNanos, boolean keptLocks) implements Marker {}

    /**
     * A key was released by this console's force release, or from another host than its holder's.
     *
     * @param key of a set, the first
     * @param fencingToken unsigned
     * @param address {@code host:port} that the release came from
     * @param isCertain true only for this console's own force release; on the wire a forced release looks like any other
     */
    record ForcedRelease(long atNanos, Key key, long fencingToken, String address, boolean isCertain)
            implements Marker {}
}
