package io.ticketing.app.operations.state.clients;

import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ObservedWaiter;
import io.ticketing.observer.ReportedEvent;

/**
 * What a request or a lock reveals about its client. Compare two of them with {@link #isSurely} or {@link #isProbably}.
 * Views and findings may group by what is probable, but a destructive action selects only what is sure.
 *
 * @param address the {@code host:port}, after the name of the client's token if it has one; empty if it is unknown
 * @param connection the server's number for the connection, or 0 if it is closed or unknown
 * @param fencingToken the token of the lock, or 0 for a request that has none
 */
public record ClientId(String address, long connection, long owner, long fencingToken) {
    /** A host with the first owner of an {@link OwnerSeries}, or with an owner that was chosen by hand. */
    public record Origin(String host, long firstOwner) {}

    /** Identifies the sender of an acquire, from its event or that of its outcome. */
    public static ClientId of(ReportedEvent acquire) {
        return new ClientId(acquire.address(), acquire.connection(), acquire.owner(), acquire.fencingToken());
    }

    public static ClientId of(ObservedWaiter waiter) {
        return new ClientId(waiter.address(), waiter.connection(), waiter.owner(), 0);
    }

    public static ClientId of(ObservedHolder holder) {
        return new ClientId(holder.address(), holder.openConnection(), holder.owner(), holder.fencingToken());
    }

    /** Identifies the holder whose hold this event ends. */
    public static ClientId ofFormerHolder(ReportedEvent end) {
        return new ClientId(end.holderAddress(), 0, end.owner(), end.fencingToken());
    }

    /**
     * Returns the address without its port. The name of the client's token is kept, as in {@code billing@10.0.3.7}, so
     * that services behind one NAT gateway count as different hosts.
     */
    public static String hostOf(String address) {
        int colon = address.lastIndexOf(':');
        return colon < 0 ? address : address.substring(0, colon);
    }

    public String host() {
        return hostOf(address);
    }

    /** Returns whether the client has an address. */
    public boolean isKnown() {
        return !address.isEmpty();
    }

    /** Returns whether the owner is part of an {@link OwnerSeries}. Only then does the {@link #origin} join connections. */
    public boolean hasSeries() {
        return OwnerSeries.isInSeries(owner);
    }

    public long firstOwner() {
        return OwnerSeries.firstOf(owner);
    }

    public Origin origin() {
        return new Origin(host(), firstOwner());
    }

    /**
     * Returns whether both have the same grant or the same connection. A closed connection has no number, and another
     * program may have used its port since, so it is recognised by its address together with its series.
     */
    public boolean isSurely(ClientId other) {
        return isSameGrant(other) || (isReportedLike(other) && (connection != 0 || sharesSeriesWith(other)));
    }

    /**
     * Returns whether both are at least probably one client. One series on one host usually means the two connections of
     * a published client, but workers that were forked from one process look the same.
     */
    public boolean isProbably(ClientId other) {
        return isSameGrant(other)
                || isReportedLike(other)
                || (isKnown() && sharesSeriesWith(other) && host().equals(other.host()));
    }

    /** Returns whether this may be the client of an earlier grant, of which a new leader may know only the owner. */
    public boolean mayContinue(ClientId earlier) {
        return isProbably(earlier) || (!earlier.isKnown() && sharesSeriesWith(earlier));
    }

    /** Returns whether this probably has the connection of an earlier request, which may have closed in between. */
    public boolean continuesConnectionOf(ClientId earlier) {
        return isReportedLike(earlier)
                || (connection == 0
                        && sharesAddressWith(earlier)
                        && (sharesSeriesWith(earlier) || (!hasSeries() && !earlier.hasSeries())));
    }

    private boolean isSameGrant(ClientId other) {
        return fencingToken != 0 && fencingToken == other.fencingToken && owner == other.owner;
    }

    private boolean isReportedLike(ClientId other) {
        return connection == other.connection && sharesAddressWith(other);
    }

    private boolean sharesAddressWith(ClientId other) {
        return isKnown() && address.equals(other.address);
    }

    private boolean sharesSeriesWith(ClientId other) {
        return hasSeries() && firstOwner() == other.firstOwner();
    }
}
