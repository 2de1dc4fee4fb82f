package io.ticketing.app.operations.analysis.nodes;

import io.ticketing.app.operations.state.NodePair;
import io.ticketing.app.operations.state.NodeState;
import io.ticketing.app.operations.state.Nodes;
import io.ticketing.observer.proto.SilentPeer;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/**
 * Defines when the link between two nodes is broken: both answer this program, but neither has answered the other for
 * {@link NodeAbsences#GRACE_NANOS}. The links of a node that is wholly cut off do not count, because the fault is then
 * that node's. It needs only the nodes' newest reports, so it also works in a replay. This class is immutable.
 */
public final class BrokenLinks {
    private final Nodes nodes;
    private final List<NodeState> answering;

    public BrokenLinks(Nodes nodes) {
        this.nodes = nodes;
        this.answering = nodes.all().stream()
                .filter(node -> node.isLive() && node.hasStatistics())
                .toList();
    }

    /** Returns the broken links in the order of their slots. */
    public List<NodePair> all() {
        List<NodeState> ends =
                answering.stream().filter(node -> !isCutOff(node)).toList();
        return ends.stream()
                .flatMap(one -> ends.stream()
                        .filter(other ->
                                one.slot() < other.slot() && isLongSilent(one, other) && isLongSilent(other, one))
                        .map(other -> NodePair.of(one.slot(), other.slot())))
                .toList();
    }

    /** Returns the broken links that end at this slot. */
    public List<NodePair> at(int slot) {
        return all().stream().filter(link -> link.contains(slot)).toList();
    }

    /** Returns since when neither end of a broken link has heard from the other. */
    public long sinceNanos(NodePair link) {
        return answering.stream()
                .filter(node -> link.contains(node.slot()))
                .flatMapToLong(node -> silenceNanos(node, link.other(node.slot())).stream()
                        .map(nanos -> node.facts().statisticsNanos() - nanos))
                .max()
                .orElseThrow();
    }

    /** Returns since when this node has heard from no other, if it answers this program and is wholly cut off. */
    public OptionalLong cutOffSinceNanos(NodeState node) {
        long silenceNanos = TimeUnit.MILLISECONDS.toNanos(node.facts().figures().getSilentPeersList().stream()
                .mapToLong(SilentPeer::getSilenceMillis)
                .min()
                .orElse(0));
        return answering.contains(node) && isCutOff(node) && silenceNanos >= NodeAbsences.GRACE_NANOS
                ? OptionalLong.of(node.facts().statisticsNanos() - silenceNanos)
                : OptionalLong.empty();
    }

    /** If only two nodes are left and neither hears anyone, there is just one link to blame, and no reason to blame either node. */
    private boolean isCutOff(NodeState node) {
        return hearsNobody(node) && (answering.size() > 2 || !answering.stream().allMatch(this::hearsNobody));
    }

    private boolean hearsNobody(NodeState node) {
        return node.facts().figures().getSilentPeersCount() >= nodes.all().size() - 1;
    }

    private static boolean isLongSilent(NodeState witness, NodeState peer) {
        return silenceNanos(witness, peer.slot()).orElse(0) >= NodeAbsences.GRACE_NANOS;
    }

    private static OptionalLong silenceNanos(NodeState witness, int slot) {
        return witness.facts().figures().getSilentPeersList().stream()
                .filter(peer -> peer.getSlot() == slot)
                .mapToLong(SilentPeer::getSilenceMillis)
                .map(TimeUnit.MILLISECONDS::toNanos)
                .findFirst();
    }
}
