package io.ticketing.app.cli.base.connection;

import io.ticketing.app.operations.state.session.JournalLink;
import io.ticketing.app.operations.state.session.ObserveOnlyConnections;
import io.ticketing.observer.ObserverSession;
import io.ticketing.protocol.HostPort;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Attaches a journal's link to sessions that are already open, so that nothing before waits for its entries. This class is thread-safe. */
final class LateJournal {
    private final Map<HostPort, ObserverSession> sessions = new HashMap<>();
    private @Nullable JournalLink link;

    ObserveOnlyConnections.SessionOpener around(ObserveOnlyConnections.SessionOpener network) {
        return (node, subscription, signals) -> opened(node, network.observe(node, subscription, signals));
    }

    private synchronized ObserverSession opened(HostPort node, ObserverSession session) {
        sessions.put(node, session);
        return link == null ? session : link.attach(node, session);
    }

    synchronized void attachTo(JournalLink next) {
        link = next;
        sessions.forEach(next::attach);
    }
}
