package io.ticketing.server.config;

import static io.ticketing.server.config.ServerSettings.RAFT_TLS_CA;
import static io.ticketing.server.config.ServerSettings.TLS_CERTIFICATE;
import static io.ticketing.server.config.ServerSettings.TLS_KEY;

import io.ticketing.tls.Authorities;
import io.ticketing.tls.BadCertificate;
import io.ticketing.tls.ExplainingTrust;
import io.ticketing.tls.PemFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Optional;

/** Reads the certificates that settings name, and checks that they can be used. Results are empty without TLS, and after a problem. */
final class TlsReader {
    private static final String BOTH_FLAGS = TLS_CERTIFICATE.flag() + " and " + TLS_KEY.flag();
    private static final String NEEDS_BOTH = "TLS needs a certificate and its key; name the files of both, with "
            + BOTH_FLAGS + ", or one that holds both with " + TLS_CERTIFICATE.flag() + ".";
    /** What a handshake of TLS 1.3 says of the key's kind. */
    private static final String ANY_KIND = "UNKNOWN";

    private final ConfigCheck check;

    TlsReader(ConfigCheck check) {
        this.check = check;
    }

    /** Certificate and key are one setting: a key of one source never goes with another's chain. */
    Optional<TlsFiles> own() {
        int keyRank = check.values().origin(TLS_KEY).compareTo(check.values().origin(TLS_CERTIFICATE));
        if (keyRank < 0) {
            check.report(TLS_KEY, NEEDS_BOTH);
            return Optional.empty();
        }
        Setting<Path> keySetting = keyRank == 0 ? TLS_KEY : TLS_CERTIFICATE;
        return check.one(TLS_CERTIFICATE)
                .flatMap(chain -> check.one(keySetting).map(key -> new TlsFiles(chain.value(), key.value())))
                .filter(files -> isUsable(files, keySetting));
    }

    private boolean isUsable(TlsFiles files, Setting<Path> keySetting) {
        try {
            if (!Files.isReadable(files.key())) {
                check.report(
                        keySetting, "The file " + files.key() + " cannot be read; check its path and permissions.");
            } else if (keySetting.equals(TLS_CERTIFICATE)
                    && !PemFile.read(files.key()).hasPrivateKey()) {
                check.report(TLS_CERTIFICATE, NEEDS_BOTH);
            } else {
                var _ = CertificatePair.read(files);
                return true;
            }
        } catch (IOException unusable) {
            check.report(TLS_CERTIFICATE, String.valueOf(unusable.getMessage()));
        }
        return false;
    }

    /** What the nodes' logs speak. */
    Optional<PeerTls> betweenPeers() {
        if (check.isNamed(RAFT_TLS_CA) && !check.isNamed(TLS_CERTIFICATE) && !check.isNamed(TLS_KEY)) {
            check.report(
                    RAFT_TLS_CA,
                    "With this the nodes' logs show each other certificates, and no own one is named;"
                            + " name its files with " + BOTH_FLAGS + ", or leave this out on all nodes.");
        }
        return check.one(RAFT_TLS_CA)
                .flatMap(authorities -> own().map(files -> new PeerTls(authorities.value(), files)))
                .filter(this::isTakenByPeers);
    }

    private boolean isTakenByPeers(PeerTls tls) {
        try {
            X509Certificate[] chain = CertificatePair.read(tls.own()).chain().toArray(X509Certificate[]::new);
            ExplainingTrust peers = new ExplainingTrust(Authorities.in(tls.authorities()));
            peers.checkServerTrusted(chain, ANY_KIND);
            peers.checkClientTrusted(chain, ANY_KIND);
            return true;
        } catch (BadCertificate refused) {
            Path file = tls.own().certificate();
            check.report(RAFT_TLS_CA, "The other nodes would refuse this one: " + file + refused.words());
        } catch (IOException | CertificateException unusable) {
            check.report(RAFT_TLS_CA, String.valueOf(unusable.getMessage()));
        }
        return false;
    }
}
