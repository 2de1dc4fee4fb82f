package io.ticketing.server.raft.rpc;

import io.netty.handler.ssl.NotSslRecordException;
import io.ticketing.protocol.HostPort;
import io.ticketing.tls.BadCertificate;
import io.ticketing.tls.Causes;
import io.ticketing.tls.TlsSetup;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/** Secures the connections between nodes. Implementations are thread-safe. */
public sealed interface PeerSecurity {
    /** Secures an outgoing connection and returns the socket to use. */
    Socket opened(Socket plain, HostPort peer) throws IOException;

    /** Secures an incoming connection and returns the socket to use. */
    Socket accepted(Socket plain) throws IOException;

    /** Leaves connections unencrypted. */
    record None() implements PeerSecurity {
        @Override
        public Socket opened(Socket plain, HostPort peer) {
            return plain;
        }

        @Override
        public Socket accepted(Socket plain) {
            return plain;
        }
    }

    /**
     * Mutual TLS, in which the connecting side also verifies the host name.
     *
     * @param refusals receives a message when this node rejects the certificate of a peer that it connects to
     */
    record MutualTls(SSLContext context, Consumer<String> refusals) implements PeerSecurity {
        private static final byte HANDSHAKE_RECORD = 0x16;

        @Override
        public Socket opened(Socket plain, HostPort peer) throws IOException {
            SSLSocket socket =
                    (SSLSocket) context.getSocketFactory().createSocket(plain, peer.host(), peer.port(), true);
            socket.setEnabledProtocols(TlsSetup.VERSIONS);
            SSLParameters parameters = socket.getSSLParameters();
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
            socket.setSSLParameters(parameters);
            try {
                socket.startHandshake();
            } catch (IOException failed) {
                Causes.find(BadCertificate.class, failed)
                        .ifPresent(bad -> refusals.accept("The node at " + peer + bad.words()));
                throw failed;
            }
            return socket;
        }

        /**
         * Performs the handshake. It checks for a peer without TLS or without a certificate itself, because the JDK
         * distinguishes those cases only in its message text.
         */
        @Override
        public Socket accepted(Socket plain) throws IOException {
            byte[] first = {new DataInputStream(plain.getInputStream()).readByte()};
            if (first[0] != HANDSHAKE_RECORD) {
                throw new NotSslRecordException();
            }
            SSLSocket socket =
                    (SSLSocket) context.getSocketFactory().createSocket(plain, new ByteArrayInputStream(first), true);
            socket.setEnabledProtocols(TlsSetup.VERSIONS);
            socket.setWantClientAuth(true);
            socket.startHandshake();
            // This call makes the client certificate mandatory: it throws SSLPeerUnverifiedException if there was none.
            var _ = socket.getSession().getPeerCertificates();
            return socket;
        }
    }
}
