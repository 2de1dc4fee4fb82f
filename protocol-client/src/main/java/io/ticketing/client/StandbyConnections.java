package io.ticketing.client;

import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.WireVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Keeps an extra connection to every node of a cluster, only to learn about leader changes. A leader that is paused or
 * cut off cannot report that it was replaced, but the other nodes can. Use it only on the client's event loop.
 */
final class StandbyConnections {
    private final List<Reconnector> reconnectors = new ArrayList<>();
    private final List<HostPort> nodes;
    private final Function<HostPort, Reconnector> reconnectorTo;
    private boolean wasOpened;

    /**
     * Creates the connections without opening them.
     *
     * @param directory learns which node is at each address, if the handshake reveals it
     * @param changed is called with the name of each new leader
     */
    StandbyConnections(
            ClientRuntime runtime,
            ClientOptions options,
            CredentialSource credentials,
            NodeDirectory directory,
            Consumer<NodeName> changed) {
        ClientOptions quiet = options.withOnConnection(ignored -> {});
        this.nodes = options.addresses();
        this.reconnectorTo = node -> new Reconnector(
                runtime, quiet, credentials, List.of(node), directory, Optional.empty(), new LeaderListener(changed));
    }

    void open() {
        wasOpened = true;
        nodes.stream().map(reconnectorTo).forEach(reconnectors::add);
        reconnectors.forEach(Reconnector::connect);
    }

    /** Opens the connections again if they were closed, as they are while the client is rejected. */
    void reopen() {
        if (wasOpened && reconnectors.isEmpty()) {
            open();
        }
    }

    void close() {
        reconnectors.forEach(Reconnector::close);
        reconnectors.clear();
    }

    /**
     * Reports leader changes. It ignores the first announcement on each connection, which may be old and out of date.
     */
    private static final class LeaderListener implements SessionEvents {
        private final Consumer<NodeName> changed;
        private boolean hasSpoken;

        LeaderListener(Consumer<NodeName> changed) {
            this.changed = changed;
        }

        @Override
        public void ready(Session session, WireVersion wire) {
            hasSpoken = false;
        }

        @Override
        public void leaderChanged(NodeName leader) {
            if (hasSpoken) {
                changed.accept(leader);
            }
            hasSpoken = true;
        }

        @Override
        public void notServed(PendingRequest pending, Refusal refusal) {
            throw new IllegalStateException("A standby connection sends no requests.");
        }

        @Override
        public void moved(PendingRequest pending, SessionEnd.Redirected redirected) {
            throw new IllegalStateException("A standby connection sends no requests.");
        }

        @Override
        public void ended(SessionEnd end, List<PendingRequest> unanswered) {
            // There is nothing to do here, because the Reconnector opens the connection again by itself.
        }
    }
}
