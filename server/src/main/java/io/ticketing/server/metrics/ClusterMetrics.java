package io.ticketing.server.metrics;

import static io.ticketing.server.metrics.Families.by;

import io.ticketing.observer.proto.FollowerLag;
import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.observer.proto.Role;
import io.ticketing.server.raft.DiskState;
import io.ticketing.server.raft.NodeHealth;
import io.ticketing.server.raft.RaftNode;
import io.ticketing.server.raft.RaftStatus.Follower;
import io.ticketing.server.raft.StoredLog;
import java.util.List;

/**
 * Defines the metrics of a cluster node. A single server with a data directory has only the log and disk metrics. See
 * {@code docs/monitoring.md}.
 */
final class ClusterMetrics {
    private static final List<Role> ROLES =
            List.of(Role.ROLE_LEADER, Role.ROLE_FOLLOWER, Role.ROLE_CANDIDATE, Role.ROLE_STOPPED);

    private ClusterMetrics() {}

    static void ofPlace(NodeFigures place, Families out) {
        if (place.getRole() == Role.ROLE_SINGLE) {
            return;
        }
        out.gauge(
                "ticketing_cluster_role",
                "1 for what this node is.",
                by("role", ROLES, ClusterMetrics::word, role -> role == place.getRole() ? 1 : 0));
        out.gauge("ticketing_cluster_term", "The term.", place.getTerm());
        out.gauge("ticketing_cluster_leader_slot", "Who leads, -1 for nobody.", place.getLeaderSlot());
        out.gauge("ticketing_cluster_commit_index", "The log is agreed on up to here.", place.getCommitIndex());
        out.gauge("ticketing_cluster_applied_index", "This node has applied it up to here.", place.getAppliedIndex());
        out.gauge(
                "ticketing_cluster_follower_lag_entries",
                "At the leader: what a follower lacks.",
                by("slot", place.getFollowersList(), FollowerLag::getSlot, FollowerLag::getEntries));
    }

    private static String word(Role role) {
        return Families.word(role).substring("role_".length());
    }

    static void ofLog(RaftNode node, long wallMillis, Families out) {
        NodeHealth health = node.health();
        if (!node.isOfSingleServer()) {
            ofMembers(health, out);
        }
        ofDisk(health.disk(), node.onDisk(), wallMillis, out);
    }

    private static void ofMembers(NodeHealth health, Families out) {
        out.gauge("ticketing_cluster_members", "Nodes that belong to the cluster.", health.members());
        out.gauge("ticketing_cluster_voters", "Members that answer this node and vote.", health.voters());
        out.gauge(
                "ticketing_cluster_follower_last_contact_seconds",
                "At the leader: since a follower answered.",
                by("slot", health.status().followers(), Follower::slot, one -> one.sinceContactMillis() / 1e3));
    }

    private static void ofDisk(DiskState disk, StoredLog log, long wallMillis, Families out) {
        out.gauge(
                "ticketing_cluster_flush_seconds", "What a flush takes on this node's disk.", disk.flushNanos() / 1e9);
        out.gauge("ticketing_cluster_disk_free_bytes", "Room on this node's disk.", disk.freeBytes());
        out.gauge("ticketing_cluster_log_entries", "Entries that the log keeps.", log.entries());
        log.snapshotMillis()
                .ifPresent(at -> out.gauge(
                        "ticketing_cluster_snapshot_age_seconds",
                        "Since the newest snapshot.",
                        (wallMillis - at) / 1e3));
    }
}
