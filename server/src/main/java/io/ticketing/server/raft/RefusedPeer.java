package io.ticketing.server.raft;

import io.netty.handler.ssl.NotSslRecordException;
import io.ticketing.server.raft.rpc.OtherProtocol;
import io.ticketing.tls.BadCertificate;
import io.ticketing.tls.Causes;
import java.net.InetSocketAddress;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLPeerUnverifiedException;

/** Builds the message that explains why a connection to this node's raft port was refused, and what to do. */
final class RefusedPeer {
    private RefusedPeer() {}

    /**
     * Returns the message. It omits the peer's port, which changes with each attempt, so that repeats can be
     * suppressed.
     */
    static String sentence(InetSocketAddress peer, Throwable failure) {
        return "A connection to the log of this node, from " + peer.getHostString() + ", was refused: it"
                + words(failure);
    }

    private static String words(Throwable failure) {
        return switch (failure) {
            case OtherProtocol other
            when other.isTls() ->
                " comes with TLS, which this node was not told to speak. If it is a node, start both with"
                        + " --raft-tls-ca, or both without.";
            case OtherProtocol _ -> " speaks something else. Check who connects to this port; it is for nodes alone.";
            case NotSslRecordException _ ->
                " comes without TLS. If it is a node, start it with --raft-tls-ca as all others.";
            case SSLPeerUnverifiedException _ ->
                " shows no certificate. If it is a node, give it --tls-certificate and --tls-key.";
            // A TLS alert from the peer has no exception type of its own.
            case SSLHandshakeException _ ->
                Causes.find(BadCertificate.class, failure)
                        .map(BadCertificate::words)
                        .orElse(" does not take this node's certificate, or speaks another kind of TLS: "
                                + failure.getMessage() + ". Its own log says why.");
            default -> " found no way to speak with this node (" + failure.getMessage() + ").";
        };
    }
}
