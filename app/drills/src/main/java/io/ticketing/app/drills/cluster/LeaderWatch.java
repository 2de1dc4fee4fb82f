package io.ticketing.app.drills.cluster;

import io.ticketing.net.Route;
import io.ticketing.observer.ObserverClient;
import io.ticketing.observer.ObserverOptions;
import io.ticketing.observer.ObserverSubscription;
import io.ticketing.observer.ObserverToken;
import io.ticketing.observer.Signal;
import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.observer.proto.Role;
import io.ticketing.protocol.HostPort;
import io.ticketing.tls.ClientTls;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Subscribes to the status reports of every node to find out which node is the leader. */
public final class LeaderWatch implements AutoCloseable {
    private static final ObserverSubscription FIGURES = ObserverSubscription.figuresOnly(50);

    private final List<ObserverClient> sessions = new ArrayList<>();
    private final Listener listener;
    private long newestTerm;

    /** Receives the reports of the nodes. */
    @FunctionalInterface
    public interface Listener {
        /**
         * Called when a node reports that it leads in a higher term than any before. It is called by one thread at a
         * time.
         *
         * @param atNanos when the report arrived, by {@link System#nanoTime()}
         */
        void onLeader(int slot, long term, long atNanos);

        /** Called with each status report of a node, by one thread at a time. */
        default void onStatus(int slot, NodeFigures node, long atNanos) {}

        /**
         * Called with a node's software version when the connection to that node is established. It may be called on
         * any thread.
         */
        default void onVersion(int slot, String release) {}
    }

    private LeaderWatch(Listener listener) {
        this.listener = listener;
    }

    /** Starts to watch these observer addresses, which must be in slot order. */
    public static LeaderWatch open(List<HostPort> observers, ObserverToken token, ClientTls tls, Listener listener) {
        return open(observers, Route.DIRECT, token, tls, listener);
    }

    /** Starts to watch these observer addresses, which must be in slot order, along a route. */
    public static LeaderWatch open(
            List<HostPort> observers, Route route, ObserverToken token, ClientTls tls, Listener listener) {
        LeaderWatch watch = new LeaderWatch(listener);
        for (HostPort observer : observers) {
            int slot = watch.sessions.size();
            ObserverOptions options = ObserverOptions.to(observer, "ticketing cluster watch")
                    .withObserverToken(token)
                    .withTls(tls);
            Consumer<Signal> signals = signal -> {
                if (signal instanceof Signal.Figures(NodeFigures figures, long atNanos)) {
                    watch.handleStatus(slot, figures, atNanos);
                } else if (signal instanceof Signal.Connected connected) {
                    listener.onVersion(slot, connected.welcome().getServerVersion());
                }
            };
            watch.sessions.add(ObserverClient.start(options, route, FIGURES, signals, _ -> {}));
        }
        return watch;
    }

    private synchronized void handleStatus(int slot, NodeFigures node, long atNanos) {
        listener.onStatus(slot, node, atNanos);
        if (node.getRole() == Role.ROLE_LEADER && node.getTerm() > newestTerm) {
            newestTerm = node.getTerm();
            listener.onLeader(slot, newestTerm, atNanos);
        }
    }

    @Override
    public void close() {
        sessions.forEach(ObserverClient::close);
    }
}
