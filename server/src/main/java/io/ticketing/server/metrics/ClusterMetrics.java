package io.ticketing.server.metrics;

import static io.ticketing.server.metrics.Families.gauge;
import static io.ticketing.server.metrics.Families.level;

import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.observer.proto.Role;
import io.ticketing.server.raft.NodeHealth;
import io.ticketing.server.raft.StoredLog;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The metrics of a node of a cluster; none in single mode. Source: {@code docs/service.md}. */
final class ClusterMetrics {
    private static final List<Role> ROLES =
            List.of(Role.ROLE_LEADER, Role.ROLE_FOLLOWER, Role.ROLE_CANDIDATE, Role.ROLE_STOPPED);

    private ClusterMetrics() {}

    static Stream<MetricSnapshot> of(NodeFigures place, Optional<LogFacts> log, long wallMillis) {
        return place.getRole() == Role.ROLE_SINGLE
                ? Stream.empty()
                : Stream.concat(
                        of(place),
                        log.stream()
                                .flatMap(facts -> Stream.concat(of(facts.stored(), wallMillis), of(facts.health()))));
    }

    private static Stream<MetricSnapshot> of(NodeFigures place) {
        return Stream.of(
                gauge("ticketing_cluster_role", "1 for what this node is.", roles(place.getRole())),
                gauge("ticketing_cluster_term", "The term.", place.getTerm()),
                gauge("ticketing_cluster_leader_slot", "Who leads, -1 for nobody.", place.getLeaderSlot()),
                gauge("ticketing_cluster_commit_index", "The log is agreed on up to here.", place.getCommitIndex()),
                gauge(
                        "ticketing_cluster_applied_index",
                        "This node has applied it up to here.",
                        place.getAppliedIndex()),
                gauge("ticketing_cluster_follower_lag_entries", "At the leader: what a follower lacks.", lags(place)));
    }

    private static List<GaugeDataPointSnapshot> roles(Role now) {
        return ROLES.stream()
                .map(role -> level(Labels.of("role", word(role)), role == now ? 1 : 0))
                .toList();
    }

    private static String word(Role role) {
        return role.name().substring("ROLE_".length()).toLowerCase(Locale.ROOT);
    }

    private static List<GaugeDataPointSnapshot> lags(NodeFigures place) {
        return place.getFollowersList().stream()
                .map(follower -> level(Labels.of("slot", String.valueOf(follower.getSlot())), follower.getEntries()))
                .toList();
    }

    private static Stream<MetricSnapshot> of(NodeHealth health) {
        List<GaugeDataPointSnapshot> contacts = health.status().followers().stream()
                .map(follower ->
                        level(Labels.of("slot", String.valueOf(follower.slot())), follower.sinceContactMillis() / 1e3))
                .toList();
        return Stream.of(
                gauge("ticketing_cluster_members", "Nodes that belong to the cluster.", health.members()),
                gauge("ticketing_cluster_voters", "Members that answer this node and vote.", health.voters()),
                gauge(
                        "ticketing_cluster_follower_last_contact_seconds",
                        "At the leader: since a follower answered.",
                        contacts),
                gauge(
                        "ticketing_cluster_flush_seconds",
                        "What a flush takes on this node's disk.",
                        health.disk().flushNanos() / 1e9),
                gauge("ticketing_cluster_disk_free_bytes", "Room on this node's disk.", (double)
                        health.disk().freeBytes()));
    }

    private static Stream<MetricSnapshot> of(StoredLog log, long wallMillis) {
        Stream<MetricSnapshot> entries =
                Stream.of(gauge("ticketing_cluster_log_entries", "Entries that the log keeps.", log.entries()));
        return log.snapshotMillis().isEmpty()
                ? entries
                : Stream.concat(
                        entries,
                        Stream.of(gauge(
                                "ticketing_cluster_snapshot_age_seconds",
                                "Since the newest snapshot.",
                                (wallMillis - log.snapshotMillis().getAsLong()) / 1e3)));
    }
}
