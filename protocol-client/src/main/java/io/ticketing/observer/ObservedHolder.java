package io.ticketing.observer;

import io.ticketing.protocol.WireVersion;

/**
 * Who holds a key.
 *
 * @param fencingToken unsigned, never 0
 * @param owner unsigned
 * @param connection the server's number for the client's connection; 0 when it has none, see {@link #presence}
 * @param address of the client, {@code host:port}; empty where the server does not know it
 * @param leaseMillis as granted
 * @param leaseEndsNanos local monotonic instant
 * @param grantedNanos local monotonic instant
 */
public record ObservedHolder(
        long fencingToken,
        long owner,
        long connection,
        String address,
        long leaseMillis,
        long leaseEndsNanos,
        long grantedNanos,
        WireVersion wire) {
    /** What a server knows of a holder's client. */
    public enum Presence {
        /** Its connection is open. */
        CONNECTED,
        /** Its connection has closed. */
        GONE,
        /** Another leader granted the lock, and this node has not recognised the client since. It may well be alive. */
        NOT_SEEN
    }

    /** Whether its client is connected, as far as the server knows. */
    public Presence presence() {
        if (connection != 0) {
            return Presence.CONNECTED;
        }
        return address.isEmpty() ? Presence.NOT_SEEN : Presence.GONE;
    }
}
