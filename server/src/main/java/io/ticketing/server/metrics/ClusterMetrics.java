package io.ticketing.server.metrics;

import static io.ticketing.server.metrics.MetricsBuilder.by;

import io.ticketing.observer.proto.FollowerLag;
import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.observer.proto.Role;
import io.ticketing.server.raft.DiskState;
import io.ticketing.server.raft.NodeHealth;
import io.ticketing.server.raft.RaftLogStatistics;
import io.ticketing.server.raft.RaftNode;
import io.ticketing.server.raft.RaftStatus.Follower;
import java.util.List;

/**
 * Defines the metrics of a cluster node. A single server with a data directory has only the log and disk metrics. See
 * {@code docs/server-reference.md}.
 */
final class ClusterMetrics {
    private static final List<Role> ROLES =
            List.of(Role.ROLE_LEADER, Role.ROLE_FOLLOWER, Role.ROLE_CANDIDATE, Role.ROLE_STOPPED);

    private ClusterMetrics() {}

    static void addRaftState(NodeFigures place, MetricsBuilder out) {
        if (place.getRole() == Role.ROLE_SINGLE) {
            return;
        }
        out.gauge(
                "ticketing_cluster_role",
                "1 for this node's current Raft role, 0 for the other roles.",
                by("role", ROLES, ClusterMetrics::labelValue, role -> role == place.getRole() ? 1 : 0));
        out.gauge("ticketing_cluster_term", "The current Raft term.", place.getTerm());
        out.gauge(
                "ticketing_cluster_leader_slot",
                "The slot of the leader, or -1 if no leader is known.",
                place.getLeaderSlot());
        out.gauge(
                "ticketing_cluster_commit_index", "The index of the last committed log entry.", place.getCommitIndex());
        out.gauge(
                "ticketing_cluster_applied_index",
                "The index of the last log entry that this node has applied.",
                place.getAppliedIndex());
        out.gauge(
                "ticketing_cluster_follower_lag_entries",
                "The number of committed entries that a follower is behind. Only the leader reports this.",
                by("slot", place.getFollowersList(), FollowerLag::getSlot, FollowerLag::getEntries));
    }

    private static String labelValue(Role role) {
        return MetricsBuilder.labelValue(role).substring("role_".length());
    }

    static void addLog(RaftNode node, long wallMillis, MetricsBuilder out) {
        NodeHealth health = node.health();
        if (!node.isOfSingleServer()) {
            addMembers(health, out);
        }
        addDisk(health.disk(), node.logStatistics(), wallMillis, out);
    }

    private static void addMembers(NodeHealth health, MetricsBuilder out) {
        out.gauge("ticketing_cluster_members", "The number of cluster members.", health.members());
        out.gauge(
                "ticketing_cluster_voters",
                "The number of voting members that this node can reach, including itself.",
                health.voters());
        out.gauge(
                "ticketing_cluster_follower_last_contact_seconds",
                "The time since a follower last answered. Only the leader reports this.",
                by("slot", health.status().followers(), Follower::slot, one -> one.sinceContactMillis() / 1e3));
    }

    private static void addDisk(DiskState disk, RaftLogStatistics log, long wallMillis, MetricsBuilder out) {
        out.gauge(
                "ticketing_cluster_flush_seconds",
                "The duration of the latest test flush on this node's disk.",
                disk.flushNanos() / 1e9);
        out.gauge("ticketing_cluster_disk_free_bytes", "The free space on this node's disk.", disk.freeBytes());
        out.gauge("ticketing_cluster_log_entries", "The number of entries in this node's log.", log.entries());
        log.snapshotMillis()
                .ifPresent(at -> out.gauge(
                        "ticketing_cluster_snapshot_age_seconds",
                        "The time since the newest snapshot was written.",
                        (wallMillis - at) / 1e3));
    }
}
