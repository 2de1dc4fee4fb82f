package io.ticketing.client;

import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.WireVersion;
import io.ticketing.tls.TlsSetup;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * A connection to every node of a cluster, beside the one that is worked on, only to hear who leads: a leader that was
 * paused or cut off cannot tell that it leads no more, the others can. All on the client's loop.
 */
final class StandbyConnections {
    private final List<Reconnector> reconnectors = new ArrayList<>();

    /** @param changed told the address of each new leader */
    StandbyConnections(ClientRuntime runtime, ClientOptions options, TlsSetup tls, Consumer<String> changed) {
        ClientOptions quiet = options.withOnConnection(ignored -> {});
        for (HostPort node : options.addresses()) {
            reconnectors.add(new Reconnector(runtime, quiet, tls, List.of(node), new LeaderListener(changed)));
        }
    }

    void open() {
        reconnectors.forEach(Reconnector::connect);
    }

    void close() {
        reconnectors.forEach(Reconnector::close);
    }

    /** What a node says first is what it has known for long, and may be out of date; what it says next is news. */
    private static final class LeaderListener implements SessionEvents {
        private final Consumer<String> changed;
        private boolean hasSpoken;

        LeaderListener(Consumer<String> changed) {
            this.changed = changed;
        }

        @Override
        public void ready(Session session, WireVersion wire) {
            hasSpoken = false;
        }

        @Override
        public void leaderIs(String address) {
            if (hasSpoken) {
                changed.accept(address);
            }
            hasSpoken = true;
        }

        @Override
        public void notServed(Pending pending, Refusal refusal) {
            throw new IllegalStateException("Nothing is asked here.");
        }

        @Override
        public void moved(Pending pending, SessionEnd.Redirected redirected) {
            throw new IllegalStateException("Nothing is asked here.");
        }

        @Override
        public void ended(SessionEnd end, List<Pending> unanswered) {
            // The reconnector tries again by itself.
        }
    }
}
