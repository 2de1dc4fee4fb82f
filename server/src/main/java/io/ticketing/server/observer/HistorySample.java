package io.ticketing.server.observer;

import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.observer.proto.Role;
import io.ticketing.protocol.Key;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The events and key changes since the previous sample. The observer port's thread passes them to the thread that
 * writes the server's history. This record is immutable.
 *
 * @param missed the number of events that were skipped before the first event
 * @param changed the changed keys, or null if the rate limit postpones them to a later sample
 * @param followsGap whether no sample was taken for a while before this one, which then has all keys
 * @param all all keys if a new history segment begins or this node has become the leader; otherwise null
 */
record HistorySample(
        NodeFigures figures,
        List<RingEntry> events,
        long missed,
        @Nullable List<KeySnapshot> changed,
        List<Key> gone,
        boolean followsGap,
        @Nullable List<KeySnapshot> all) {
    /**
     * Returns whether the node is a single server or the leader. The history stores keys only while this is true,
     * because consoles never show a follower's keys.
     */
    static boolean isLeaderOrSingle(NodeFigures figures) {
        return figures.getRole() == Role.ROLE_SINGLE || figures.getRole() == Role.ROLE_LEADER;
    }
}
