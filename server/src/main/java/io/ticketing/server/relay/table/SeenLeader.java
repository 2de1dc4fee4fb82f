package io.ticketing.server.relay.table;

import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.observer.proto.Role;
import io.ticketing.server.relay.RelayedReply;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;

/**
 * Infers the leader from the wire: it is the node that last carried out a request, or that a node has newly named. A
 * single server counts as its own leader while it can be reached.
 */
final class SeenLeader {
    static final int UNKNOWN = RelayedReply.UNKNOWN_NODE;

    private final int[] claims;
    private final boolean[] isUnreachable;
    private final LongConsumer onChange;
    private int leader;
    private int lastLeader;
    private long sinceNanos;

    /**
     * Starts without a leader, unless there is only one node.
     *
     * @param onChange receives the time of each change of {@link #node}
     */
    SeenLeader(int nodes, long nowNanos, LongConsumer onChange) {
        this.claims = new int[nodes];
        this.isUnreachable = new boolean[nodes];
        this.onChange = onChange;
        Arrays.fill(claims, UNKNOWN);
        leader = isSingle() ? 0 : UNKNOWN;
        sinceNanos = nowNanos;
    }

    boolean isSingle() {
        return claims.length == 1;
    }

    /** Returns the leader's index, or {@link #UNKNOWN}. */
    int node() {
        return leader;
    }

    /** Returns the index of the current or most recent leader, or 0 before the first. */
    int lastNode() {
        return lastLeader;
    }

    /** Records that a node has carried out a request. A former leader may still answer its older requests. */
    void served(int node, long requestedNanos, long nowNanos) {
        if (requestedNanos >= sinceNanos || (leader == UNKNOWN && node != lastLeader)) {
            change(node, nowNanos);
        }
    }

    /**
     * Records that a node has named a leader, or {@link #UNKNOWN}. A follower that only repeats itself may be cut off,
     * and a follower may name a leader that has just died.
     */
    void claimed(int node, int named, long nowNanos) {
        boolean isNews = claims[node] != named;
        claims[node] = named;
        if (named == UNKNOWN || isUnreachable[named]) {
            resigned(node, nowNanos);
        } else if (isNews || node == leader || node == named) {
            change(named, nowNanos);
        }
    }

    /** Records that a node has accepted a connection. */
    void reached(int node, long nowNanos) {
        isUnreachable[node] = false;
        if (isSingle()) {
            change(node, nowNanos);
        }
    }

    /** Records that the relay could not connect to a node. */
    void unreachable(int node, long nowNanos) {
        isUnreachable[node] = true;
        claims[node] = UNKNOWN;
        resigned(node, nowNanos);
    }

    private void resigned(int node, long nowNanos) {
        if (node == leader) {
            change(UNKNOWN, nowNanos);
        }
    }

    private void change(int next, long nowNanos) {
        if (next != leader) {
            leader = next;
            lastLeader = next == UNKNOWN ? lastLeader : next;
            sinceNanos = nowNanos;
            onChange.accept(nowNanos);
        }
    }

    /** Fills in a node's role and the leader. Terms, log indexes and checksums are not on the wire, and stay 0. */
    void describe(int node, NodeFigures.Builder figures, long nowNanos) {
        figures.setRole(roleOf(node))
                .setLeaderSlot(leader)
                .setLeaderClaimMillis(TimeUnit.NANOSECONDS.toMillis(nowNanos - sinceNanos));
    }

    private Role roleOf(int node) {
        if (isUnreachable[node]) {
            return Role.ROLE_STOPPED;
        }
        if (isSingle()) {
            return Role.ROLE_SINGLE;
        }
        return node == leader ? Role.ROLE_LEADER : Role.ROLE_FOLLOWER;
    }
}
