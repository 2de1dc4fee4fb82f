package io.ticketing.app.localcluster;

import io.ticketing.observer.ObserverToken;
import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.observer.proto.Role;
import io.ticketing.protocol.HostPort;
import io.ticketing.tls.ClientTls;
import java.util.List;

/** Watches, through the observer port of every node, which of them leads. */
public final class LeaderWatch implements AutoCloseable {
    private final Listener listener;
    private final FiguresWatch figures;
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
    }

    private LeaderWatch(List<HostPort> observers, ObserverToken token, ClientTls tls, Listener listener) {
        this.listener = listener;
        this.figures = FiguresWatch.open(observers, token, tls, this::stands);
    }

    /**
     * Begins to watch.
     *
     * @param observers the nodes' observer ports in slot order
     */
    public static LeaderWatch open(List<HostPort> observers, ObserverToken token, Listener listener) {
        return open(observers, token, new ClientTls.Off(), listener);
    }

    /** The same, where the observer ports speak TLS. */
    public static LeaderWatch open(List<HostPort> observers, ObserverToken token, ClientTls tls, Listener listener) {
        return new LeaderWatch(observers, token, tls, listener);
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
        figures.close();
    }
}
