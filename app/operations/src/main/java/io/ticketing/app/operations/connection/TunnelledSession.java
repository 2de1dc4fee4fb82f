package io.ticketing.app.operations.connection;

import io.ticketing.app.operations.connection.tunnel.SharedTunnel;
import io.ticketing.observer.JournalSession;
import io.ticketing.observer.ObserverClient;
import io.ticketing.observer.ObserverOptions;
import io.ticketing.observer.ObserverSession;
import io.ticketing.observer.ObserverSubscription;
import io.ticketing.observer.Signal;
import io.ticketing.observer.SnapshotProgress;
import io.ticketing.observer.proto.JournalDepth;
import io.ticketing.observer.proto.WriteJournal;
import java.util.function.Consumer;

/** An observer session that keeps its tunnel open until the session is closed. */
public final class TunnelledSession implements ObserverSession, JournalSession {
    private final SharedTunnel tunnel;
    private final ObserverClient session;
    private volatile boolean isClosed;

    /** Starts the session, which takes over the share of the tunnel. */
    public TunnelledSession(
            SharedTunnel tunnel,
            ObserverOptions options,
            ObserverSubscription subscription,
            Consumer<Signal> signals,
            Consumer<SnapshotProgress> progress) {
        this.tunnel = tunnel;
        this.session = ObserverClient.start(options, tunnel.observerRoute(), subscription, signals, progress);
    }

    @Override
    public void subscribe(ObserverSubscription subscription) {
        session.subscribe(subscription);
    }

    @Override
    public void readJournal(JournalDepth depth, Listener listener) {
        session.readJournal(depth, listener);
    }

    @Override
    public void writeJournal(WriteJournal write, byte[] token) {
        session.writeJournal(write, token);
    }

    boolean isClosed() {
        return isClosed;
    }

    /** Tries again with these options if the server has refused the session. */
    void retry(ObserverOptions options) {
        session.retry(options);
    }

    @Override
    public void close() {
        isClosed = true;
        try (tunnel) {
            session.close();
        }
    }
}
