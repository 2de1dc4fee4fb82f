package io.ticketing.app.drills.run;

import io.ticketing.client.ConnectionState;
import io.ticketing.client.ReleaseOutcome;
import io.ticketing.client.ReleaseRequest;
import io.ticketing.client.TicketingClient;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import java.util.List;
import java.util.function.IntConsumer;

/**
 * Finds the leader without an observer port. It releases a key that nobody holds, which changes nothing. Only the leader
 * answers such a request, so the node to which the client is then connected leads.
 */
final class LeaderProbe implements Runnable {
    private final ReleaseRequest request;
    private final TicketingClient client;
    private final List<HostPort> nodes;
    private final IntConsumer onLeader;
    private volatile boolean isWaiting;

    /**
     * Creates a probe that sends nothing until it is run.
     *
     * @param client a client that retries and follows redirects
     * @param onLeader receives the leader's index in {@code nodes}, on the client's thread
     */
    LeaderProbe(TicketingClient client, String keyTag, List<HostPort> nodes, IntConsumer onLeader) {
        this.request = new ReleaseRequest(KeySet.of(Key.of("drill-" + keyTag + "leader-probe")), 1);
        this.client = client;
        this.nodes = nodes;
        this.onLeader = onLeader;
    }

    /** Sends a request, unless the previous one is still unanswered. Call it from one thread at a time. */
    @Override
    public void run() {
        if (!isWaiting) {
            isWaiting = true;
            var _ = client.release(request).thenAccept(this::handle);
        }
    }

    private void handle(ReleaseOutcome outcome) {
        if (outcome instanceof ReleaseOutcome.NotCurrent
                && client.connection() instanceof ConnectionState.Connected connected) {
            onLeader.accept(nodes.indexOf(connected.address()));
        }
        isWaiting = false;
    }
}
