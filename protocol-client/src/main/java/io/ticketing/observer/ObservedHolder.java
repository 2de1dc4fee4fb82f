package io.ticketing.observer;

import io.ticketing.protocol.WireVersion;

/**
 * The holder of a key, as a server reported it.
 *
 * @param fencingToken the unsigned token of the grant, never 0
 * @param owner the unsigned owner id
 * @param connection the server's number for the client's connection, 0 if there is none, or {@link #EARLIER_CONNECTION}; see {@link #presence}
 * @param address the client's {@code host:port}, or empty if the server does not know it. The name of the client's token may precede it; see {@link ClientAddress}
 * @param leaseMillis the full length of the lease
 * @param leaseEndsNanos when the lease ends, by the local monotonic clock
 * @param grantedNanos when the lock was granted, by the local monotonic clock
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
    /**
     * The {@link #connection} of an inherited lock whose address is known. The lock was granted before a restart or a change
     * of leader, so the server cannot tell whether the client is still there.
     */
    public static final long EARLIER_CONNECTION = -1;

    /** What a server knows about the connection of a holder's client. */
    public enum Presence {
        /** The client's connection is open. */
        CONNECTED,
        /** The client's connection has closed. */
        GONE,
        /**
         * The lock was granted before a restart or a change of leader, or a follower reports it. The client may still be alive.
         */
        NOT_SEEN
    }

    /** Returns whether the holder's client is connected, as far as the server knows. */
    public Presence presence() {
        if (connection == EARLIER_CONNECTION) {
            return Presence.NOT_SEEN;
        }
        if (connection != 0) {
            return Presence.CONNECTED;
        }
        return address.isEmpty() ? Presence.NOT_SEEN : Presence.GONE;
    }

    /** Returns the server's number for the holder's connection if that is known to be open, and 0 otherwise. */
    public long openConnection() {
        return connection == EARLIER_CONNECTION ? 0 : connection;
    }
}
