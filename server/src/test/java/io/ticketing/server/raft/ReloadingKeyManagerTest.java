package io.ticketing.server.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.pkitesting.X509Bundle;
import io.ticketing.server.config.TlsFiles;
import io.ticketing.server.endtoend.LogLines;
import io.ticketing.server.tls.Pki;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReloadingKeyManagerTest {
    @TempDir
    private Path directory;

    private Pki pki;
    private X509Bundle first;
    private TlsFiles files;

    @BeforeEach
    void writeOne() throws Exception {
        pki = new Pki(directory);
        first = pki.issue(Pki.ofLoopback());
        files = pki.write("node", first);
    }

    @Test
    void aRenewedCertificateIsPresentedFromTheNextHandshake() throws Exception {
        ReloadingKeyManager own = new ReloadingKeyManager(files);
        String begun = chosen(own);
        X509Bundle second = pki.issue(Pki.ofLoopback());
        pki.write("node", second);

        String next = chosen(own);
        assertThat(own.getCertificateChain(next)).contains(second.getCertificate());
        assertThat(own.getPrivateKey(next)).isEqualTo(second.getKeyPair().getPrivate());
        assertThat(own.getCertificateChain(begun)).contains(first.getCertificate());
        assertThat(own.getPrivateKey(begun)).isEqualTo(first.getKeyPair().getPrivate());
    }

    @Test
    void anUnusableCertificateIsLoggedOnceAndTheOldOneIsKept() throws Exception {
        ReloadingKeyManager own = new ReloadingKeyManager(files);
        Files.writeString(files.certificate(), "no certificate");
        try (LogLines log = new LogLines()) {
            assertThat(own.getCertificateChain(chosen(own))).contains(first.getCertificate());
            assertThat(own.getCertificateChain(chosen(own))).contains(first.getCertificate());
            assertThat(log.lines()).singleElement().asString().contains("keeping the previous certificate", "node.pem");
        }
    }

    @Test
    void noAliasIsOfferedForAnotherKeyType() throws Exception {
        assertThat(new ReloadingKeyManager(files).chooseServerAlias("RSA", null, null))
                .isNull();
    }

    @Test
    void missingCertificateFilesAreRejected() {
        assertThatThrownBy(() -> new ReloadingKeyManager(new TlsFiles(directory.resolve("none.pem"), files.key())))
                .hasMessageContaining("none.pem does not exist");
    }

    private static String chosen(ReloadingKeyManager own) {
        return Objects.requireNonNull(own.chooseServerAlias("EC", null, null));
    }
}
