package io.ticketing.app.operations.analysis.locks;

import io.ticketing.app.operations.analysis.series.Coverage;
import io.ticketing.app.operations.state.Changes;
import io.ticketing.app.operations.state.NodeState;
import io.ticketing.app.operations.state.Nodes;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Measures the downtime before a new process or leader: from the last sign of its predecessor to the first of its own service. This
 * is often far shorter than the time that was not observed, because followers vouch for a leader that this program
 * cannot see.
 */
final class Takeovers {
    /** A grant that is dated this long before a server's start was inherited, however delayed either report was. */
    private static final long INHERITED_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** A single server reads its data before it opens its ports, which takes up to this long on a busy machine. */
    private static final long START_UP_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final Coverage coverage;
    private long firstStartNanos = Long.MIN_VALUE;
    private long firstTerm;
    private long oldestGrantNanos = Long.MAX_VALUE;
    private List<?> server = List.of();
    private long reportedNanos = Long.MIN_VALUE;
    private long servedNanos = Long.MIN_VALUE;

    Takeovers(Coverage coverage) {
        this.coverage = coverage;
    }

    void update(Nodes nodes, Changes changes) {
        // A restarted node keeps the statistics of its old process until it has sent new ones.
        witness(nodes)
                .filter(node -> node.facts().statisticsNanos() > reportedNanos)
                .ifPresent(node -> {
                    reportedNanos = node.facts().statisticsNanos();
                    firstTerm = server.isEmpty() ? node.term() : firstTerm;
                    if (nodes.isCluster()) {
                        noteService(
                                List.of(node.term(), node.claimedLeader()),
                                node.claimedSinceNanos(),
                                node.claimedSinceNanos(),
                                node.vouchedNanos());
                    } else {
                        noteService(
                                List.of(node.facts().welcome().getServerId()),
                                node.facts().startNanos(),
                                Math.min(reportedNanos, node.facts().startNanos() + START_UP_NANOS),
                                reportedNanos);
                    }
                });
        if (changes.replaceAll()) {
            changes.keys().stream()
                    .flatMap(key -> Stream.ofNullable(key.holder()))
                    .forEach(holder -> oldestGrantNanos = Math.min(oldestGrantNanos, holder.grantedNanos()));
        }
        if (!server.isEmpty() && (firstTerm > 1 || oldestGrantNanos < firstStartNanos - INHERITED_NANOS)) {
            coverage.setFirstTakeover(firstStartNanos);
        }
    }

    private static Optional<NodeState> witness(Nodes nodes) {
        return nodes.isCluster()
                ? nodes.voucher()
                : nodes.all().stream()
                        .filter(node -> node.isLive() && node.hasStatistics())
                        .findFirst();
    }

    private void noteService(List<?> identity, long startNanos, long fromNanos, long toNanos) {
        if (server.isEmpty()) {
            firstStartNanos = startNanos;
        } else if (!server.equals(identity) && fromNanos > servedNanos) {
            coverage.addDowntime(servedNanos, fromNanos);
        }
        server = identity;
        servedNanos = Math.max(servedNanos, Math.max(fromNanos, toNanos));
    }
}
