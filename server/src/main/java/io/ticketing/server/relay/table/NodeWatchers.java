package io.ticketing.server.relay.table;

import io.ticketing.protocol.KeySet;
import io.ticketing.server.lock.Command;
import io.ticketing.server.lock.Effect;
import io.ticketing.server.lock.LockState;
import io.ticketing.server.loop.ConnectionInfo;
import io.ticketing.server.loop.LockWatcher;
import io.ticketing.server.loop.LockWatchers;
import java.util.List;
import java.util.stream.Stream;

/**
 * Passes the table's changes to the watchers of each node's observer ports. As in a cluster, only the leader's ports
 * get events, so that an observer that follows the leader sees each event once. The other ports learn which keys have
 * changed.
 */
final class NodeWatchers implements LockWatcher {
    private final List<LockWatchers> nodes;
    private final SeenLeader leader;

    NodeWatchers(int nodeCount, SeenLeader leader) {
        this.nodes = Stream.generate(LockWatchers::new).limit(nodeCount).toList();
        this.leader = leader;
    }

    void add(int node, LockWatcher watcher) {
        nodes.get(node).add(watcher);
    }

    @Override
    public void onCommand(Command command, long nowNanos) {
        nodes.get(leader.lastNode()).onCommand(command, nowNanos);
    }

    @Override
    public void onEffect(Effect effect, long nowNanos) {
        for (int node = 0; node < nodes.size(); node++) {
            if (node == leader.lastNode()) {
                nodes.get(node).onEffect(effect, nowNanos);
            } else {
                nodes.get(node).onReplicated(effect.keys(), nowNanos);
            }
        }
    }

    @Override
    public void onStateReplaced(LockState after, long nowNanos) {
        nodes.forEach(node -> node.onStateReplaced(after, nowNanos));
    }

    /** Reports keys that have changed without an event, because the relay does not know what changed them. */
    @Override
    public void onReplicated(KeySet keys, long nowNanos) {
        nodes.forEach(node -> node.onReplicated(keys, nowNanos));
    }

    @Override
    public void onConnectionOpened(ConnectionInfo connection, long nowNanos) {
        nodes.forEach(node -> node.onConnectionOpened(connection, nowNanos));
    }

    @Override
    public void onConnectionClosed(ConnectionInfo connection, long nowNanos) {
        nodes.forEach(node -> node.onConnectionClosed(connection, nowNanos));
    }
}
