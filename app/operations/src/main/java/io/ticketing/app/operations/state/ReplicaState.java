package io.ticketing.app.operations.state;

import io.ticketing.protocol.HostPort;
import java.util.List;

/**
 * The keys of one node, compared with the leader's where that is possible. This record is immutable.
 *
 * @param node the node's observer address
 * @param isRead whether the node's keys have been read
 * @param isCurrent whether the connection to the node has lasted since then
 * @param isCompared whether they were compared, which needs the current keys of this node and of another one that leads
 * @param keys the number of keys that are held on the node
 * @param matching the number of those keys that have the same token on the leader
 * @param lagging the number of differences that may be due to replication lag
 * @param differing the number of differences that lag cannot explain
 * @param rows a bounded list with the differing keys first and then a sample of the other keys, each group sorted by
 *     key
 * @param leftOut the number of keys that are not in {@code rows}
 */
public record ReplicaState(
        HostPort node,
        boolean isRead,
        boolean isCurrent,
        boolean isCompared,
        int keys,
        int matching,
        int lagging,
        int differing,
        List<ReplicaRow> rows,
        int leftOut) {
    /** The maximum number of keys that are listed in {@code rows}. */
    public static final int MAX_ROWS = 1_000;

    /** Returns the state before the node's keys have been read. */
    static ReplicaState unread(HostPort node) {
        return new ReplicaState(node, false, false, false, 0, 0, 0, 0, List.of(), 0);
    }
}
