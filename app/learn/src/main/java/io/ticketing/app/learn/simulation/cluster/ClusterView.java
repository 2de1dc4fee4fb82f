package io.ticketing.app.learn.simulation.cluster;

import io.ticketing.app.learn.simulation.scene.NodeState;
import io.ticketing.app.learn.simulation.scene.ScenarioKey;
import io.ticketing.protocol.Key;
import io.ticketing.server.lock.KeyView;
import io.ticketing.server.lock.LockState;
import io.ticketing.server.replica.Decision;
import io.ticketing.server.replica.LogEntry;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Reads the nodes' replicas and lock tables for the stage. */
final class ClusterView {
    private final List<VirtualNode> nodes;
    private final ClusterRequests requests;
    private final Scheduler scheduler;

    ClusterView(List<VirtualNode> nodes, ClusterRequests requests, Scheduler scheduler) {
        this.nodes = nodes;
        this.requests = requests;
        this.scheduler = scheduler;
    }

    List<NodeState> nodes() {
        return nodes.stream()
                .map(node -> new NodeState(
                        node.slot(), node.role(), node.term(), node.isCutOff(), committed(node), uncommitted(node)))
                .toList();
    }

    /**
     * Returns the committed holders and the newest leader's waiters. A grant that is only decided makes nobody a holder,
     * and a committed one stays while there is no leader.
     */
    List<ScenarioKey> keys() {
        VirtualNode newest = Collections.max(
                nodes, Comparator.comparingInt(VirtualNode::commitIndex).thenComparing(VirtualNode::isLeader));
        LockState table = newest.loop().state();
        return requests.keys()
                .map(key -> committed(newest, key, waiters(table, key)))
                .filter(key -> key.hasHolder() || !key.waiters().isEmpty())
                .toList();
    }

    private List<String> waiters(LockState table, Key key) {
        return table.queue(key, Integer.MAX_VALUE).stream()
                .map(waiter -> requests.get(waiter.owner()).actor())
                .toList();
    }

    private List<ScenarioKey> committed(VirtualNode node) {
        return requests.keys()
                .map(key -> committed(node, key, List.of()))
                .filter(ScenarioKey::hasHolder)
                .toList();
    }

    private ScenarioKey committed(VirtualNode node, Key key, List<String> waiters) {
        return node.replica()
                .view(key)
                .map(KeyView::holder)
                .map(holder -> held(key, holder, waiters))
                .orElseGet(() -> ScenarioKey.unheld(key, waiters));
    }

    private ScenarioKey held(Key key, KeyView.HolderView holder, List<String> waiters) {
        String actor = requests.get(holder.owner()).actor();
        long leftNanos = Math.max(0, holder.leaseEndNanos() - scheduler.nowNanos());
        return new ScenarioKey(
                key, actor, holder.fencingToken(), holder.leaseNanos(), leftNanos, leftNanos == 0, waiters);
    }

    /** Reads the log instead of the lock table, because a grant stays in doubt after its leader has stepped down. */
    private List<ScenarioKey> uncommitted(VirtualNode node) {
        return IntStream.rangeClosed(node.commitIndex() + 1, node.log().lastIndex())
                .mapToObj(node.log()::entryAt)
                .flatMap(entry ->
                        entry instanceof LogEntry.Decisions batch ? batch.decisions().stream() : Stream.empty())
                .flatMap(decision -> decision instanceof Decision.Granted grant ? proposed(grant) : Stream.empty())
                .toList();
    }

    /** The whole lease is left, because a lease starts with the commit. */
    private Stream<ScenarioKey> proposed(Decision.Granted grant) {
        String actor = requests.get(grant.owner()).actor();
        long leaseNanos = grant.leaseNanos();
        return grant.keys().keys().stream()
                .map(key ->
                        new ScenarioKey(key, actor, grant.fencingToken(), leaseNanos, leaseNanos, false, List.of()));
    }
}
