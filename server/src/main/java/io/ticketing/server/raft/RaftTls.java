package io.ticketing.server.raft;

import io.ticketing.server.config.ClusterConfig;
import io.ticketing.server.config.PeerTls;
import io.ticketing.server.raft.rpc.PeerSecurity;
import io.ticketing.tls.Authorities;
import io.ticketing.tls.ExplainingTrust;
import java.io.IOException;
import java.security.GeneralSecurityException;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/**
 * Sets up TLS between nodes. Both sides present a certificate from one of the certificate authorities that are
 * configured for nodes, and the connecting side also verifies the host name.
 */
final class RaftTls {
    private RaftTls() {}

    /**
     * Returns mutual TLS if it is configured, or else plain text.
     *
     * @throws IOException with a message for the user if a TLS file is unusable
     */
    static PeerSecurity of(ClusterConfig cluster, RefusedPeerLog refusals) throws IOException {
        return cluster.peerTls().isPresent()
                ? new PeerSecurity.MutualTls(contextOf(cluster.peerTls().get()), refusals::add)
                : new PeerSecurity.None();
    }

    private static SSLContext contextOf(PeerTls tls) throws IOException {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(
                    new KeyManager[] {new ReloadingKeyManager(tls.own())},
                    new TrustManager[] {new ExplainingTrust(Authorities.in(tls.authorities()))},
                    null);
            return context;
        } catch (GeneralSecurityException cannot) {
            throw new IOException("TLS between the nodes cannot be set up: " + cannot.getMessage() + ".", cannot);
        }
    }
}
