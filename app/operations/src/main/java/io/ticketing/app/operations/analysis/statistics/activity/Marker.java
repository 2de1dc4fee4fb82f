package io.ticketing.app.operations.analysis.statistics.activity;

import io.ticketing.app.operations.state.ExplainedRelease;
import io.ticketing.app.operations.state.ExplainedReleases;
import io.ticketing.protocol.Key;
import java.util.List;
import java.util.Optional;

/** An event that is marked in charts because it may explain a change in them. Instances are immutable. */
public sealed interface Marker {
    /** Returns when the event happened, from the local monotonic clock. */
    long atNanos();

    /** A node became the leader. */
    record NewLeader(long atNanos, String node) implements Marker {}

    /** A single server restarted as a new process. */
    record Restart(long atNanos, boolean keptLocks) implements Marker {}

    /**
     * A key was force-released by this console, or was released from a different host than its holder's.
     *
     * @param key the key, or the first key of a set
     * @param fencingToken the released token, unsigned
     * @param address the {@code host:port} that the release came from
     * @param isCertain true if the server reports the release as forced, or if this console forced it
     */
    record ForcedRelease(long atNanos, Key key, long fencingToken, String address, boolean isCertain)
            implements Marker {
        /** Returns who has forced this release and why, if the journal tells. */
        public Optional<ExplainedRelease> explanationIn(ExplainedReleases releases) {
            return releases.byOther(List.of(key), fencingToken, address);
        }
    }
}
