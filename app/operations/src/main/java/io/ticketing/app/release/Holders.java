package io.ticketing.app.release;

import io.ticketing.observer.ObservedHolder;
import io.ticketing.protocol.WireVersion;

/** Tells which holders are the same client, that is, the same program with all its connections. */
public final class Holders {
    private Holders() {}

    /**
     * On wire 0.3 a client is one host with one upper half of the owner, because clients count their owners up from a random
     * base. On wire 0.4 it is one connection. A holder without an address could be on any host, so it matches only its own grant.
     */
    public static boolean isSameClient(ObservedHolder one, ObservedHolder other) {
        if (one.address().isEmpty() || other.address().isEmpty()) {
            return one.fencingToken() == other.fencingToken();
        }
        if (one.wire() != other.wire()) {
            return false;
        }
        return one.wire() == WireVersion.V0_3
                ? host(one).equals(host(other)) && one.owner() >>> Integer.SIZE == other.owner() >>> Integer.SIZE
                : one.address().equals(other.address());
    }

    /** The holder's address without its port; empty if the server does not know the address. */
    public static String host(ObservedHolder holder) {
        String address = holder.address();
        int colon = address.lastIndexOf(':');
        return colon < 0 ? address : address.substring(0, colon);
    }
}
