package io.ticketing.app.operations.analysis.client;

import io.ticketing.app.operations.platform.BoundedMap;
import io.ticketing.app.operations.state.clients.ClientId;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.protocol.WireVersion;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Remembers clients across requests, so that requests that are {@linkplain ClientId#isProbably probably} from one
 * client get the same {@link Client}.
 *
 * <p>The {@value #MAX_REMEMBERED} most recently used connections and series are remembered. This class is not
 * thread-safe.
 */
public final class ClientRegistry {
    private static final int MAX_REMEMBERED = 30_000;

    private final Map<String, Connection> byAddress = new BoundedMap<>(MAX_REMEMBERED, true);
    private final Map<ClientId.Origin, Client> byOrigin = new BoundedMap<>(MAX_REMEMBERED, true);
    private final Map<Long, Client> bySeries = new BoundedMap<>(MAX_REMEMBERED, true);
    private final Map<Long, Client> withoutAddress = new BoundedMap<>(MAX_REMEMBERED, true);
    private final Map<ClientId, Client> byGrant = new BoundedMap<>(MAX_REMEMBERED, true);
    private int lastNumber;

    private record Connection(ClientId firstRequest, Client client) {}

    /** Returns the client that an acquire event, or an event for its outcome, belongs to. */
    public Client of(ReportedEvent acquire) {
        return of(ClientId.of(acquire));
    }

    /** Returns the client of a request or lock, and creates the client if it is not known yet. */
    public Client of(ClientId id) {
        if (!id.isKnown()) {
            return ofUnknown(id);
        }
        Connection known = byAddress.get(id.address());
        if (known != null && id.continuesConnectionOf(known.firstRequest())) {
            return known.client().current();
        }
        if (known != null && id.connection() == 0) {
            // The port was reused, and the closed connection must not displace the one that has the port now.
            return id.hasSeries() ? ofSeries(id) : ofGrant(id);
        }
        Client client = id.hasSeries() ? ofSeries(id) : create(id);
        client.connectedFrom(id.address(), id.owner());
        byAddress.put(id.address(), new Connection(id, client));
        return client;
    }

    /** A series that was seen on only one host tells where its holders were before the server lost their addresses. */
    private Client ofUnknown(ClientId id) {
        Client known = bySeries.get(id.firstOwner());
        if (known != null && !known.sharesOwnersWithOtherHosts()) {
            return known.current();
        }
        return id.hasSeries() ? withoutAddress.computeIfAbsent(id.firstOwner(), _ -> create(id)) : ofGrant(id);
    }

    private Client ofGrant(ClientId id) {
        return byGrant.computeIfAbsent(id, this::create);
    }

    private Client create(ClientId id) {
        return new Client(++lastNumber, id.address(), id.owner());
    }

    private Client ofSeries(ClientId id) {
        Client client = byOrigin.computeIfAbsent(id.origin(), _ -> create(id)).current();
        Client other = bySeries.put(id.firstOwner(), client);
        if (other != null && !other.host().equals(client.host())) {
            other.noteSharedOwners();
            client.noteSharedOwners();
        }
        return client;
    }

    /** Returns whether a release came over a connection on which this client has asked for keys. */
    public boolean isConnectionOf(Client client, ReportedEvent release) {
        return client.current().equals(senderOf(release));
    }

    /** Returns the client that has asked for keys on the connection of a release, or null if none has. */
    private @Nullable Client senderOf(ReportedEvent release) {
        Connection known = byAddress.get(release.address());
        return known != null && known.firstRequest().connection() == release.connection()
                ? known.client().current()
                : null;
    }

    /**
     * Records that a key was released from its holder's host. Protocol version 0.4 has no owner ids, so there such a
     * release is the only evidence that two connections belong to one program, and the sender is merged with the
     * holder. A connection that has never had a grant may be an operator's and is not merged.
     */
    public void noteRelease(ReportedEvent release, Client holder) {
        Client sender = senderOf(release);
        if (sender == null) {
            return;
        }
        sender.noteRelease();
        if (release.wire() == WireVersion.V0_4
                && !sender.equals(holder)
                && sender.grants() > 0
                && !holder.isDisconnected()) {
            sender.mergeInto(holder);
        }
    }
}
