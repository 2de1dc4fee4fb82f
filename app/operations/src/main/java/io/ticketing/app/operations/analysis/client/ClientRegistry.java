package io.ticketing.app.operations.analysis.client;

import io.ticketing.app.operations.platform.BoundedMap;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.protocol.WireVersion;
import java.util.Map;

/**
 * Identifies the client that sent a request. Requests belong to the same client if they use the same connection, or if
 * they come from the same host with owner ids of the same <em>series</em>.
 *
 * <p>An owner id is a 64-bit number that a client sends with each acquire, and a series is the set of ids that share
 * their upper 32 bits. The published clients open two connections and use a new id for each acquire: a random number
 * whose lower half is changed by a counter (see {@code docs/wire.md}). Forked workers share the random number, so
 * requests from different hosts, or with different token names, are never joined by their series.
 *
 * <p>The {@value #MAX_REMEMBERED} most recently used connections and series are remembered. This class is not
 * thread-safe.
 */
public final class ClientRegistry {
    private static final int MAX_REMEMBERED = 30_000;

    private final Map<String, Connection> byAddress = new BoundedMap<>(MAX_REMEMBERED, true);
    private final Map<SeriesOnHost, Client> bySeriesOnHost = new BoundedMap<>(MAX_REMEMBERED, true);
    private final Map<Subject.OfOwner, Client> bySeries = new BoundedMap<>(MAX_REMEMBERED, true);
    private final Map<Subject.OfOwner, Client> withoutAddress = new BoundedMap<>(MAX_REMEMBERED, true);
    private int lastNumber;

    /**
     * A client's connection. The server's connection number distinguishes it from an earlier connection that used the
     * same port.
     */
    private record Connection(long number, Client client) {}

    private record SeriesOnHost(String host, Subject.OfOwner series) {}

    /** Returns the client that an acquire event, or an event for its outcome, belongs to. */
    public Client of(ReportedEvent acquire) {
        return of(acquire.address(), acquire.connection(), acquire.owner());
    }

    /**
     * Returns the client that sent a request, and creates the client if it is not known yet.
     *
     * @param address the {@code host:port}, or an empty string if the server does not know it
     * @param connection the server's connection number, or 0 if the connection is closed
     * @param owner the owner id that the client sent with the request
     */
    public Client of(String address, long connection, long owner) {
        Subject.OfOwner series = new Subject.OfOwner(owner);
        if (address.isEmpty()) {
            Client known = bySeries.get(series);
            return known != null && !known.sharesOwnersWithOtherHosts()
                    ? known.current()
                    : withoutAddress.computeIfAbsent(series, _ -> new Client(++lastNumber, "", owner));
        }
        Connection known = byAddress.get(address);
        if (known != null && (connection == 0 || connection == known.number())) {
            return known.client().current();
        }
        Client client = series.isSeries() ? ofSeries(address, owner) : new Client(++lastNumber, address, owner);
        client.connectedFrom(address, owner);
        byAddress.put(address, new Connection(connection, client));
        return client;
    }

    private Client ofSeries(String address, long owner) {
        Subject.OfOwner series = new Subject.OfOwner(owner);
        Client client = bySeriesOnHost
                .computeIfAbsent(
                        new SeriesOnHost(Subject.hostOf(address).host(), series),
                        _ -> new Client(++lastNumber, address, owner))
                .current();
        Client other = bySeries.put(series, client);
        if (other != null && !other.host().equals(client.host())) {
            other.noteSharedOwners();
            client.noteSharedOwners();
        }
        return client;
    }

    /**
     * Records that a key was released from its holder's host. Protocol version 0.4 has no owner ids, so there such a
     * release is the only evidence that two connections belong to one program, and the sender is merged with the
     * holder. A connection that has never had a grant may be an operator's and is not merged.
     */
    public void noteRelease(ReportedEvent release, Client holder) {
        Connection known = byAddress.get(release.address());
        if (known == null || known.number() != release.connection()) {
            return;
        }
        Client sender = known.client().current();
        sender.noteRelease();
        if (release.wire() == WireVersion.V0_4
                && !sender.equals(holder)
                && sender.grants() > 0
                && !holder.isDisconnected()) {
            sender.mergeInto(holder);
        }
    }
}
