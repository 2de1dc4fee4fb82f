package io.ticketing.server.clustering;

import static org.awaitility.Awaitility.await;

import io.ticketing.server.relay.Relay;
import io.ticketing.server.relay.RelayListener;
import io.ticketing.server.relay.RelayOptions;
import io.ticketing.server.relay.RelayRoute;
import io.ticketing.server.relay.RelayedConnection;
import io.ticketing.server.relay.RelayedReply;
import io.ticketing.server.relay.RelayedRequest;
import io.ticketing.server.relay.ReplyGate;
import java.io.IOException;
import java.util.List;

/** Links to the nodes' client ports. They can lose a node's last replies, so that its stop looks like a crash. */
final class LossyNetwork implements RelayListener, AutoCloseable {
    private static final int NO_NODE = -1;

    private final Relay links = new Relay(System::nanoTime);
    private volatile int failingNode = NO_NODE;
    private volatile boolean hasLostAGrant;

    List<RelayRoute> open(List<RelayRoute> routes) throws IOException {
        return links.open(RelayOptions.plain(routes), this, this::decide);
    }

    /** Loses the node's next grant, and all its further replies until {@code stop} has run. Call it once. */
    void loseRepliesFromNextGrant(int node, Runnable stop) {
        failingNode = node;
        await().atMost(TestCluster.PATIENCE).until(() -> hasLostAGrant);
        stop.run();
        failingNode = NO_NODE;
    }

    private ReplyGate.Verdict decide(RelayedConnection connection, RelayedReply reply) {
        if (connection.node() != failingNode) {
            return ReplyGate.PASS;
        }
        if (reply instanceof RelayedReply.Answer answer && answer.outcome() == RelayedReply.Outcome.GRANTED) {
            hasLostAGrant = true;
        }
        return hasLostAGrant ? ReplyGate.DROP : ReplyGate.PASS;
    }

    @Override
    public void opened(RelayedConnection connection, long atNanos) {}

    @Override
    public void requested(RelayedConnection connection, RelayedRequest request) {}

    @Override
    public void replied(RelayedConnection connection, RelayedReply reply) {}

    @Override
    public void closed(RelayedConnection connection, long atNanos) {}

    @Override
    public void close() {
        links.close();
    }
}
