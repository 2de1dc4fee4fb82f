package io.ticketing.server.net;

import javax.net.ssl.SSLException;

/** Describes a peer's protocol error for the log, without including any data that the peer sent. */
public final class PeerErrorText {
    private PeerErrorText() {}

    /** Describes an exception from a channel's pipeline. */
    public static String describe(Throwable cause) {
        return cause.getCause() instanceof SSLException || cause instanceof SSLException
                ? "the TLS handshake failed"
                : String.valueOf(cause.getMessage());
    }
}
