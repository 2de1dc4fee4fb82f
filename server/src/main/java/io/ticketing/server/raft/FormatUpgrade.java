package io.ticketing.server.raft;

import io.ticketing.server.cluster.DecisionLog;
import io.ticketing.server.config.ClusterConfig;
import io.ticketing.server.replica.LogEntry;
import io.ticketing.server.replica.LogFormat;
import io.ticketing.server.replica.Replica;
import java.util.List;

/**
 * Moves a cluster to {@link LogFormat#UPGRADED}, once every member has said that it accepts that format. The log
 * records the move, so it also holds for a later leader that cannot reach every member. This class is thread-safe.
 */
record FormatUpgrade(ClusterConfig cluster, StatusReader status, PeerMonitor peers, Replica replica, DecisionLog log) {
    /** Proposes the upgrade if this node leads and may do so. A proposal that fails is repeated by the next call. */
    void proposeIfDue() {
        if (replica.format() < LogFormat.UPGRADED
                && !cluster.keepsDataFormat()
                && status.isReadyLeader()
                && allAcceptUpgrade(status.otherMembers(), peers.latest())) {
            log.propose(new LogEntry.Upgrade(LogFormat.UPGRADED), _ -> {});
        }
    }

    /** A member that has not answered may run any release. */
    static boolean allAcceptUpgrade(List<Integer> members, ClusterStatus polled) {
        return members.stream()
                .allMatch(slot -> polled.node(slot)
                        .filter(node -> node.report().format().acceptsUpgrade())
                        .isPresent());
    }
}
