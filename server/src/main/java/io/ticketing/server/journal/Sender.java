package io.ticketing.server.journal;

import io.ticketing.observer.proto.EntrySender;

/**
 * Who has sent a write, and what the proof in it allows.
 *
 * @param tokenName the name of the client token that was proved, or empty
 */
record Sender(String host, String tokenName, Right right) {
    enum Right {
        NOTHING,
        /** The node cannot check a client token, so it takes only an explanation that it can confirm, and a note from a client's host. */
        SEEN_RELEASES,
        RELEASES,
        EVERYTHING
    }

    boolean isMonitor() {
        return right == Right.EVERYTHING;
    }

    /** Returns the sender of an entry that another node has taken, and a monitor has copied. */
    static Sender ofCopy(EntrySender sender) {
        return new Sender(sender.getHost(), sender.getTokenName(), Right.RELEASES);
    }

    EntrySender toMessage() {
        return EntrySender.newBuilder().setHost(host).setTokenName(tokenName).build();
    }
}
