package io.ticketing.app.operations.analysis.locks;

import io.ticketing.app.operations.analysis.series.Coverage;
import io.ticketing.app.operations.state.Changes;
import io.ticketing.app.operations.state.NodeState;
import io.ticketing.app.operations.state.Nodes;
import io.ticketing.observer.proto.FollowerLag;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Measures the downtime before a new process or leader, or before a leader resumes: from the last sign of its predecessor to the first of its own service. This
 * is often far shorter than the time that was not observed, because followers vouch for a leader that this program
 * cannot see.
 */
final class Takeovers {
    /** A grant that is dated this long before a server's start was inherited, however delayed either report was. */
    private static final long INHERITED_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** A single server reads its data before it opens its ports, which takes up to this long on a busy machine. */
    private static final long START_UP_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** A follower that has not answered its leader for this long is no part of its majority. */
    private static final long LOST_MILLIS = 5_000;

    private final Coverage coverage;
    private long firstStartNanos = Long.MIN_VALUE;
    private long firstTerm;
    private long oldestGrantNanos = Long.MAX_VALUE;
    private List<?> server = List.of();
    private long reportedNanos = Long.MIN_VALUE;
    private long servedNanos = Long.MIN_VALUE;

    /** The last report which showed that no leader could be serving. */
    private long deniedNanos = Long.MIN_VALUE;

    Takeovers(Coverage coverage) {
        this.coverage = coverage;
    }

    void update(Nodes nodes, Changes changes) {
        denial(nodes).ifPresent(nanos -> deniedNanos = Math.max(deniedNanos, nanos));
        // A restarted node keeps the statistics of its old process until it has sent new ones.
        witness(nodes)
                .filter(node -> node.facts().statisticsNanos() > reportedNanos)
                .ifPresent(node -> noteReport(node, nodes));
        if (changes.replaceAll()) {
            changes.keys().stream()
                    .flatMap(key -> Stream.ofNullable(key.holder()))
                    .forEach(holder -> oldestGrantNanos = Math.min(oldestGrantNanos, holder.grantedNanos()));
        }
        if (!server.isEmpty() && (firstTerm > 1 || oldestGrantNanos < firstStartNanos - INHERITED_NANOS)) {
            coverage.setFirstTakeover(firstStartNanos);
        }
    }

    private void noteReport(NodeState node, Nodes nodes) {
        reportedNanos = node.facts().statisticsNanos();
        firstTerm = server.isEmpty() ? node.term() : firstTerm;
        if (nodes.isCluster()) {
            long electedNanos = node.claimedSinceNanos();
            noteService(List.of(node.term(), node.claimedLeader()), electedNanos, electedNanos, node.vouchedNanos());
        } else {
            long startNanos = node.facts().startNanos();
            long openedNanos = Math.min(reportedNanos, startNanos + START_UP_NANOS);
            noteService(List.of(node.facts().welcome().getServerId()), startNanos, openedNanos, reportedNanos);
        }
    }

    private static Optional<NodeState> witness(Nodes nodes) {
        return nodes.isCluster()
                ? nodes.voucher()
                : nodes.all().stream()
                        .filter(node -> node.isLive() && node.hasStatistics())
                        .findFirst();
    }

    /**
     * Returns the time of a report which shows that the last leader is not serving: too many nodes know no leader, or had
     * stopped answering it. A node that is merely not observed may still follow it.
     */
    private static OptionalLong denial(Nodes nodes) {
        if (!nodes.isCluster() || nodes.voucher().isPresent()) {
            return OptionalLong.empty();
        }
        List<NodeState> leaderless = nodes.all().stream()
                .filter(node -> node.isLive() && node.hasStatistics() && node.claimedLeader() < 0)
                .toList();
        Stream<Integer> lost = nodes.all().stream()
                .filter(node -> node.slot() == nodes.leadership().slot())
                .flatMap(leader -> leader.facts().figures().getFollowersList().stream())
                .filter(follower -> follower.getSinceContactMillis() > LOST_MILLIS)
                .map(FollowerLag::getSlot);
        long against = Stream.concat(leaderless.stream().map(NodeState::slot), lost)
                .distinct()
                .count();
        return leaderless.stream()
                .filter(node -> 2 * against >= node.facts().welcome().getNodesCount())
                .mapToLong(node -> node.facts().statisticsNanos())
                .max();
    }

    private void noteService(List<?> identity, long startNanos, long fromNanos, long toNanos) {
        if (server.isEmpty()) {
            firstStartNanos = startNanos;
        } else if (!server.equals(identity) && fromNanos > servedNanos) {
            coverage.addDowntime(servedNanos, fromNanos);
        } else if (deniedNanos > servedNanos && toNanos > deniedNanos) {
            // The same leader has resumed.
            coverage.addDowntime(servedNanos, Math.max(deniedNanos, fromNanos));
        }
        server = identity;
        servedNanos = Math.max(servedNanos, Math.max(fromNanos, toNanos));
    }
}
