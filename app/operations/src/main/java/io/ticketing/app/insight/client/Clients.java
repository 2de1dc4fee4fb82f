package io.ticketing.app.insight.client;

import io.ticketing.app.state.BoundedMap;
import io.ticketing.observer.ObservedEvent;
import io.ticketing.protocol.WireVersion;
import java.util.Map;

/**
 * Finds the client behind a request. Requests belong to one client if they come over one connection, or from one host with owners of one
 * series. The published clients open two connections and take a new owner for each acquire: a random number, of which a counter changes
 * the lower half ({@code docs/wire.md}). Forked workers share that number, so a series never joins different hosts.
 *
 * <p>It remembers the {@value #MAX_REMEMBERED} connections and series that were used last. One thread at a time.
 */
public final class Clients {
    private static final int MAX_REMEMBERED = 30_000;

    private final Map<String, Connection> byAddress = new BoundedMap<>(MAX_REMEMBERED, true);
    private final Map<SeriesOnHost, Client> bySeriesOnHost = new BoundedMap<>(MAX_REMEMBERED, true);
    private final Map<Subject.OfOwner, Client> bySeries = new BoundedMap<>(MAX_REMEMBERED, true);
    private final Map<Subject.OfOwner, Client> withoutAddress = new BoundedMap<>(MAX_REMEMBERED, true);
    private int lastNumber;

    /** The server's number tells a new connection from an earlier one that had the same port. */
    private record Connection(long number, Client client) {}

    private record SeriesOnHost(String host, Subject.OfOwner series) {}

    /** Returns the client that sent this acquire, or that this outcome of an acquire is for. */
    public Client of(ObservedEvent acquire) {
        return of(acquire.address(), acquire.connection(), acquire.owner());
    }

    /**
     * Returns the client with these traits, which is a new one if none is known.
     *
     * @param address {@code host:port}, or empty if the server does not know it
     * @param connection 0 if it is closed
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
     * Notes that a holder's key was released from the holder's host. Wire 0.4 has no owners, so only this shows that two connections belong
     * to one program. A connection that has never been granted anything may be an operator's, and joins nobody.
     */
    public void noteRelease(ObservedEvent release, Client holder) {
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
