package io.ticketing.app.localcluster;

import io.ticketing.observer.ObserverClient;
import io.ticketing.observer.ObserverOptions;
import io.ticketing.observer.ObserverSignal;
import io.ticketing.observer.ObserverSubscription;
import io.ticketing.observer.ObserverToken;
import io.ticketing.observer.proto.KeyOrder;
import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.protocol.HostPort;
import io.ticketing.tls.ClientTls;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Hears, through the observer port of every node, how the nodes stand. */
final class FiguresWatch implements AutoCloseable {
    private static final int FIGURES_EVERY_MILLIS = 50;
    private static final ObserverSubscription FIGURES_ONLY = new ObserverSubscription(
            "", false, false, 1, KeyOrder.KEY_ORDER_KEY, Set.of(), false, false, FIGURES_EVERY_MILLIS);

    private final List<ObserverClient> sessions = new ArrayList<>();

    /** Hears how a node stands. */
    @FunctionalInterface
    interface Listener {
        /**
         * The node at this slot said so. Called on a thread of each node's own.
         *
         * @param atNanos when the node's word came, {@link System#nanoTime()}
         */
        void stands(int slot, NodeFigures figures, long atNanos);
    }

    private FiguresWatch() {}

    /**
     * Begins to listen.
     *
     * @param observers the nodes' observer ports in slot order
     */
    static FiguresWatch open(List<HostPort> observers, ObserverToken token, ClientTls tls, Listener listener) {
        FiguresWatch watch = new FiguresWatch();
        for (int slot = 0; slot < observers.size(); slot++) {
            watch.listenTo(slot, observers.get(slot), token, tls, listener);
        }
        return watch;
    }

    private void listenTo(int slot, HostPort observer, ObserverToken token, ClientTls tls, Listener listener) {
        ObserverOptions options = ObserverOptions.to(observer, "ticketing cluster watch")
                .withObserverToken(token)
                .withTls(tls);
        sessions.add(ObserverClient.open(options, FIGURES_ONLY, signal -> {
            if (signal instanceof ObserverSignal.Figures(NodeFigures figures, long atNanos)) {
                listener.stands(slot, figures, atNanos);
            }
        }));
    }

    @Override
    public void close() {
        sessions.forEach(ObserverClient::close);
    }
}
