package io.ticketing.server.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.protocol.HostPort;
import io.ticketing.server.config.TlsFiles;
import io.ticketing.server.raft.rpc.PeerSecurity;
import io.ticketing.server.tls.Pki;
import io.ticketing.tls.Authorities;
import io.ticketing.tls.ExplainingTrust;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the messages for failed handshakes on the raft port. */
class RefusedPeerMessageTest {
    @TempDir
    private Path directory;

    private Pki pki;
    private TlsFiles own;

    @BeforeEach
    void makeCertificates() throws Exception {
        pki = new Pki(directory);
        own = pki.write("node", pki.issue(Pki.ofLoopback()));
    }

    @Test
    void aPeerWithACertificateFromTheAuthorityIsAccepted() throws Exception {
        assertThat(answerTo(tls(new ReloadingKeyManager(own)))).isEqualTo("taken");
    }

    @Test
    void aPeerWithoutTlsIsRefused() throws Exception {
        assertThat(answerTo(new PeerSecurity.None())).contains("it does not use TLS");
    }

    @Test
    void aPeerWithoutACertificateIsRefused() throws Exception {
        assertThat(answerTo(tls())).contains("it presented no certificate");
    }

    @Test
    void aPeerOfAnotherAuthorityIsRefused() throws Exception {
        Pki other = new Pki(Files.createDirectory(directory.resolve("other")));
        TlsFiles files = other.write("peer", other.issue(Pki.ofLoopback()));

        assertThat(answerTo(tls(new ReloadingKeyManager(files)))).contains("an untrusted authority");
    }

    private PeerSecurity tls(KeyManager... keys) throws Exception {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys, new TrustManager[] {new ExplainingTrust(Authorities.in(pki.caFile()))}, null);
        return new PeerSecurity.MutualTls(context, _ -> {});
    }

    private String answerTo(PeerSecurity peer) throws Exception {
        PeerSecurity node = tls(new ReloadingKeyManager(own));
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
                ServerSocket port = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                Socket out = new Socket(port.getInetAddress(), port.getLocalPort());
                Socket in = port.accept()) {
            var _ = threads.submit(() -> {
                peer.opened(out, new HostPort("127.0.0.1", port.getLocalPort()))
                        .getOutputStream()
                        .write(0);
                return true;
            });
            assertThat(node.accepted(in).getInputStream().read()).isZero();
            return "taken";
        } catch (IOException refused) {
            return RefusedPeerMessage.sentence(InetSocketAddress.createUnresolved("peer", 1), refused);
        }
    }
}
