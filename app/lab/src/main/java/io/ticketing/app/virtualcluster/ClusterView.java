package io.ticketing.app.virtualcluster;

import io.ticketing.app.scene.NodeState;
import io.ticketing.app.scene.ScenarioKey;
import io.ticketing.protocol.Key;
import io.ticketing.server.lock.KeyView;
import io.ticketing.server.lock.LockState;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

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
        return holder(node.replica(), key)
                .map(holder -> held(key, holder, Math.max(0, holder.leaseEndNanos() - scheduler.nowNanos()), waiters))
                .orElseGet(() -> ScenarioKey.unheld(key, waiters));
    }

    /** These grants have their whole lease left, because a lease starts with the commit. */
    private List<ScenarioKey> uncommitted(VirtualNode node) {
        LockState table = node.loop().state();
        long lastCommittedToken = node.replica().highestToken();
        return requests.keys()
                .flatMap(key -> holder(table, key).stream()
                        .filter(holder -> Long.compareUnsigned(holder.fencingToken(), lastCommittedToken) > 0)
                        .map(holder -> held(key, holder, holder.leaseNanos(), List.of())))
                .toList();
    }

    private static Optional<KeyView.HolderView> holder(LockState state, Key key) {
        return state.view(key).map(KeyView::holder);
    }

    private ScenarioKey held(Key key, KeyView.HolderView holder, long leftNanos, List<String> waiters) {
        String actor = requests.get(holder.owner()).actor();
        return new ScenarioKey(
                key, actor, holder.fencingToken(), holder.leaseNanos(), leftNanos, leftNanos == 0, waiters);
    }
}
