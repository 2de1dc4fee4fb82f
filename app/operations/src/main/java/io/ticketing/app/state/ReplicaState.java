package io.ticketing.app.state;

import io.ticketing.protocol.HostPort;
import java.util.List;

/**
 * A follower's keys beside the leader's. Immutable.
 *
 * @param node the follower's observer address
 * @param isRead whether its keys have been read
 * @param keys how many it has
 * @param alike how many of them the leader has with the same token
 * @param lagging differences that may be lag alone
 * @param differing differences that are none of lag
 * @param rows what differs first, then the rest, or a sample of it, by key; a bounded number
 * @param leftOut how many rows are not among them
 */
public record ReplicaState(
        HostPort node,
        boolean isRead,
        int keys,
        int alike,
        int lagging,
        int differing,
        List<ReplicaRow> rows,
        int leftOut) {
    /** So many rows are told. */
    public static final int SHOWN = 1_000;

    /** Nothing read yet. */
    static ReplicaState unread(HostPort node) {
        return new ReplicaState(node, false, 0, 0, 0, 0, List.of(), 0);
    }
}
