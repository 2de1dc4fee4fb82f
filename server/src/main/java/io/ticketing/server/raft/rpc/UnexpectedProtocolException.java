package io.ticketing.server.raft.rpc;

import java.io.IOException;

/** Thrown if the data on a raft connection is not a message of the node protocol. */
public final class UnexpectedProtocolException extends IOException {
    private static final long serialVersionUID = 1L;
    private static final int TLS_HANDSHAKE = 0x1603;

    private final int length;

    /**
     * Creates the exception.
     *
     * @param length the four bytes that were read in place of a valid length
     */
    UnexpectedProtocolException(int length) {
        super("This is not a message from a node: its length would be " + Integer.toUnsignedString(length) + ".");
        this.length = length;
    }

    /** Returns whether the bytes are the start of a TLS handshake. */
    public boolean isTls() {
        return length >>> Short.SIZE == TLS_HANDSHAKE;
    }
}
