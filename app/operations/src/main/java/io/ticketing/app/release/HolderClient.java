package io.ticketing.app.release;

import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ObservedKey;
import io.ticketing.protocol.WireVersion;

/**
 * The client behind a holder: a program with all its connections. Two holders are the same client if these values are equal.
 *
 * <p>On wire 0.3 a client is one host with one upper half of the owner, because clients count their owners up from a random base.
 * On wire 0.4 it is one connection. A holder without an address could be on any host, so it matches only its own grant.
 *
 * @param place the host on wire 0.3, {@code host:port} on wire 0.4, or empty if the server does not know the address
 * @param number tells clients of the same place apart
 */
public record HolderClient(String place, long number) {
    /** The client that holds this grant. */
    public static HolderClient of(ObservedHolder holder) {
        return at(holder.address(), holder);
    }

    /** The same with an address that is known from elsewhere, such as from before a change of leader. */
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

    /** Whether this client holds the key. */
    public boolean holds(ObservedKey key) {
        ObservedHolder holder = key.holder();
        return holder != null && equals(of(holder));
    }
}
