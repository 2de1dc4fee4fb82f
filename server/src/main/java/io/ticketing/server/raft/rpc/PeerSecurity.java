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

/** How the connections between nodes are secured. Thread-safe. */
public sealed interface PeerSecurity {
    /** What this node speaks on a connection that it has opened. */
    Socket opened(Socket plain, HostPort peer) throws IOException;

    /** What this node speaks on a connection that came to it. */
    Socket accepted(Socket plain) throws IOException;

    /** Plain text. */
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
     * TLS, in which both show a certificate and who connects checks the host too.
     *
     * @param refusals hears, as a sentence, whose certificate this node refused when it connected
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

        /** A peer without TLS and one without a certificate are found out here, since the JDK tells them apart in words only. */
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
            // What makes the certificate a must: throws SSLPeerUnverifiedException if there was none.
            var _ = socket.getSession().getPeerCertificates();
            return socket;
        }
    }
}
