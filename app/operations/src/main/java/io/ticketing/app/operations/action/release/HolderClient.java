package io.ticketing.app.operations.action.release;

import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.WireVersion;

/**
 * Identifies the client of a holder, which is a program with all its connections. Two holders belong to the same client
 * if these records are equal.
 *
 * <p>In protocol version 0.3, a client is identified by its host and the upper 32 bits of the owner id, because clients
 * count their owner ids up from a random base. In version 0.4, a client is one connection. A holder without an address
 * could be on any host, so it matches only its own grant.
 *
 * @param location the host in version 0.3, {@code host:port} in version 0.4, or empty if the server does not know the
 *     address
 * @param number distinguishes clients that have the same {@code location}
 */
public record HolderClient(String location, long number) {
    /** Returns the client of this holder. */
    public static HolderClient of(ObservedHolder holder) {
        return at(holder.address(), holder);
    }

    /**
     * Returns the client of this holder, using an address from another source, such as the state before a change of
     * leader.
     */
    public static HolderClient at(String address, ObservedHolder holder) {
        if (address.isEmpty()) {
            return new HolderClient("", holder.fencingToken());
        }
        return holder.wire() == WireVersion.V0_3
                ? new HolderClient(host(address), ownerBase(holder))
                : new HolderClient(address, holder.connection());
    }

    static long ownerBase(ObservedHolder holder) {
        return holder.owner() >>> Integer.SIZE;
    }

    private static String host(String address) {
        int colon = address.lastIndexOf(':');
        return colon < 0 ? address : address.substring(0, colon);
    }

    /** Returns whether this client holds the key. */
    public boolean holds(ReportedKey key) {
        ObservedHolder holder = key.holder();
        return holder != null && equals(of(holder));
    }
}
