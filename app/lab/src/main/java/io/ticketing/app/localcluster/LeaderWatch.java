package io.ticketing.app.localcluster;

import io.ticketing.observer.ObserverClient;
import io.ticketing.observer.ObserverOptions;
import io.ticketing.observer.ObserverSignal;
import io.ticketing.observer.ObserverSubscription;
import io.ticketing.observer.ObserverToken;
import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.observer.proto.Role;
import io.ticketing.protocol.HostPort;
import io.ticketing.tls.ClientTls;
import java.util.ArrayList;
import java.util.List;

/** Watches, through the observer port of every node, which of them leads. */
public final class LeaderWatch implements AutoCloseable {
    private static final ObserverSubscription FIGURES = ObserverSubscription.figuresOnly(50);

    private final List<ObserverClient> sessions = new ArrayList<>();
    private final Listener listener;
    private long newestTerm;

    /** Hears of new leaders. */
    @FunctionalInterface
    public interface Listener {
        /**
         * The node at this slot says that it leads, in a term higher than any before. Called by one thread at a time.
         *
         * @param atNanos when the node's word came, {@link System#nanoTime()}
         */
        void leads(int slot, long term, long atNanos);

        /** The node at this slot said how it stands. Called by one thread at a time. */
        default void stands(int slot, NodeFigures node, long atNanos) {}

        /** A node said which release it runs. Called on any thread. */
        default void runs(int slot, String release) {}
    }

    private LeaderWatch(Listener listener) {
        this.listener = listener;
    }

    /** Begins to watch these observer ports, which are in slot order. */
    public static LeaderWatch open(List<HostPort> observers, ObserverToken token, ClientTls tls, Listener listener) {
        LeaderWatch watch = new LeaderWatch(listener);
        for (HostPort observer : observers) {
            int slot = watch.sessions.size();
            ObserverOptions options = ObserverOptions.to(observer, "ticketing cluster watch")
                    .withObserverToken(token)
                    .withTls(tls);
            watch.sessions.add(ObserverClient.open(options, FIGURES, signal -> {
                if (signal instanceof ObserverSignal.Figures(NodeFigures figures, long atNanos)) {
                    watch.stands(slot, figures, atNanos);
                } else if (signal instanceof ObserverSignal.Connected connected) {
                    listener.runs(slot, connected.welcome().getServerVersion());
                }
            }));
        }
        return watch;
    }

    private synchronized void stands(int slot, NodeFigures node, long atNanos) {
        listener.stands(slot, node, atNanos);
        if (node.getRole() == Role.ROLE_LEADER && node.getTerm() > newestTerm) {
            newestTerm = node.getTerm();
            listener.leads(slot, newestTerm, atNanos);
        }
    }

    @Override
    public void close() {
        sessions.forEach(ObserverClient::close);
    }
}
