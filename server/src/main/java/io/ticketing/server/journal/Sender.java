package io.ticketing.server.journal;

import io.ticketing.observer.proto.EntrySender;
import io.ticketing.server.loop.ConnectionInfo;

/**
 * Who has sent a write, and what the proof in it allows.
 *
 * @param tokenName the name of the client token that was proved, or empty
 */
record Sender(String host, String tokenName, Right right) {
    enum Right {
        NOTHING,
        /** The node cannot check a client token, so having released the lock is the sender's only proof. */
        SEEN_RELEASES,
        RELEASES,
        EVERYTHING
    }

    boolean isMonitor() {
        return right == Right.EVERYTHING;
    }

    /** Returns whether this is the client of that connection. A name tells clients apart better than a host does. */
    boolean isClientOf(ConnectionInfo connection) {
        return connection.credential().name().equals(tokenName)
                && (!tokenName.isEmpty() || connection.remote().host().equals(host));
    }

    EntrySender toMessage() {
        return EntrySender.newBuilder().setHost(host).setTokenName(tokenName).build();
    }
}
