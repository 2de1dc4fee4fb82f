package io.ticketing.server.raft;

import io.netty.handler.ssl.NotSslRecordException;
import io.ticketing.server.raft.rpc.UnexpectedProtocolException;
import io.ticketing.tls.BadCertificate;
import io.ticketing.tls.Causes;
import java.net.InetSocketAddress;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLPeerUnverifiedException;

/** Builds the message that explains why a connection to this node's raft port was refused, and what to do. */
final class RefusedPeerMessage {
    private RefusedPeerMessage() {}

    /**
     * Returns the message. It omits the peer's port, which changes with each attempt, so that repeats can be
     * suppressed.
     */
    static String sentence(InetSocketAddress peer, Throwable failure) {
        return "A connection to this node's raft port from " + peer.getHostString() + " was refused: it"
                + describe(failure);
    }

    private static String describe(Throwable failure) {
        return switch (failure) {
            case UnexpectedProtocolException other
            when other.isTls() ->
                " uses TLS, but TLS is off for this raft port. If it is a node, start both with"
                        + " --raft-tls-ca, or both without.";
            case UnexpectedProtocolException _ ->
                " uses another protocol. Check what connects to this port, which is only for cluster nodes.";
            case NotSslRecordException _ ->
                " does not use TLS. If it is a node, start it with --raft-tls-ca like the other nodes.";
            case SSLPeerUnverifiedException _ ->
                " presented no certificate. If it is a node, give it --tls-certificate and --tls-key.";
            // A TLS alert from the peer has no exception type of its own.
            case SSLHandshakeException _ ->
                Causes.find(BadCertificate.class, failure)
                        .map(BadCertificate::words)
                        .orElse(" rejected this node's certificate, or uses incompatible TLS settings: "
                                + failure.getMessage() + ". The peer's log has the reason.");
            default -> " could not communicate with this node (" + failure.getMessage() + ").";
        };
    }
}
