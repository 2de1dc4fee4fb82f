package io.ticketing.app.operations.recording;

import io.ticketing.app.operations.connection.Network;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.client.ConnectionState;
import io.ticketing.client.TicketingClient;
import io.ticketing.observer.JournalSession;
import io.ticketing.observer.ObserverSession;
import io.ticketing.observer.ObserverSubscription;
import io.ticketing.observer.Signal;
import io.ticketing.observer.SnapshotProgress;
import io.ticketing.observer.proto.JournalDepth;
import io.ticketing.observer.proto.WriteJournal;
import io.ticketing.protocol.HostPort;
import java.util.List;
import java.util.function.Consumer;

/**
 * Wraps a {@link Network} and copies everything that its observer sessions receive to a {@link SignalBuffer}, so that
 * making a recording needs no extra sessions on the servers.
 */
public record TappedNetwork(Network network, SignalBuffer tap) implements Network {
    @Override
    public TicketingClient client(Target target, List<HostPort> addresses, Consumer<ConnectionState> connection) {
        return network.client(target, addresses, connection);
    }

    @Override
    public TicketingClient clientOfNode(Target target, HostPort node, Consumer<ConnectionState> connection) {
        return network.clientOfNode(target, node, connection);
    }

    @Override
    public ObserverSession observe(
            Target target,
            HostPort node,
            ObserverSubscription subscription,
            Consumer<Signal> signals,
            Consumer<SnapshotProgress> progress) {
        tap.opened(target, node);
        ObserverSession session = network.observe(
                target,
                node,
                subscription,
                signal -> {
                    tap.onSignal(target, node, signal);
                    signals.accept(signal);
                },
                progress);
        return new Tapped(session, target, node, tap);
    }

    private record Tapped(ObserverSession session, Target target, HostPort node, SignalBuffer tap)
            implements ObserverSession, JournalSession {
        @Override
        public void subscribe(ObserverSubscription subscription) {
            if (!subscription.keys()) {
                tap.keysEnded(target, node);
            }
            session.subscribe(subscription);
        }

        @Override
        public void readJournal(JournalDepth depth, Listener listener) {
            JournalSession.of(session).readJournal(depth, listener);
        }

        @Override
        public void writeJournal(WriteJournal write, byte[] token) {
            JournalSession.of(session).writeJournal(write, token);
        }

        @Override
        public void close() {
            session.close();
            tap.closed(target, node);
        }
    }
}
