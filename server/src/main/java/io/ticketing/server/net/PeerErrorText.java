package io.ticketing.server.net;

import javax.net.ssl.SSLException;

/** What a peer did wrong, in a few words for the log: never what it sent. */
public final class PeerErrorText {
    private PeerErrorText() {}

    /** Of what a pipeline threw. */
    public static String words(Throwable cause) {
        return cause.getCause() instanceof SSLException || cause instanceof SSLException
                ? "no TLS handshake came about"
                : String.valueOf(cause.getMessage());
    }
}
