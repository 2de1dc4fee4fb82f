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

/**
 * Reads the TLS settings and checks that the certificates are usable. The methods return empty if TLS is off or a
 * problem was reported.
 */
final class TlsReader {
    private static final String BOTH_FLAGS = TLS_CERTIFICATE.flag() + " and " + TLS_KEY.flag();
    private static final String NEEDS_BOTH = "TLS needs a certificate and its key. Specify both files with "
            + BOTH_FLAGS + ", or one file that contains both with " + TLS_CERTIFICATE.flag() + ".";
    /** The authentication type that a TLS 1.3 handshake passes to a trust manager. */
    private static final String ANY_KIND = "UNKNOWN";

    private TlsReader() {}

    /**
     * Returns the server's certificate and key. They count as one setting: a key from one source, such as a flag, is
     * never combined with a certificate from another source.
     */
    static Optional<TlsFiles> own(ConfigCheck check) {
        int keyRank = check.values().origin(TLS_KEY).compareTo(check.values().origin(TLS_CERTIFICATE));
        if (keyRank < 0) {
            check.report(TLS_KEY, NEEDS_BOTH);
            return Optional.empty();
        }
        boolean isKeyApart = keyRank == 0;
        return check.find(isKeyApart ? TLS_KEY : TLS_CERTIFICATE, TlsReader::readable)
                .flatMap(key -> check.find(TLS_CERTIFICATE, chain -> usable(new TlsFiles(chain, key), isKeyApart)));
    }

    private static Path readable(Path file) {
        if (!Files.isReadable(file)) {
            throw new IllegalArgumentException("The file " + file + " cannot be read. Check its path and permissions.");
        }
        return file;
    }

    private static TlsFiles usable(TlsFiles files, boolean isKeyApart) {
        try {
            if (!isKeyApart && !PemFile.read(files.key()).hasPrivateKey()) {
                throw new IllegalArgumentException(NEEDS_BOTH);
            }
            var _ = CertificatePair.read(files);
            return files;
        } catch (IOException unusable) {
            throw new IllegalArgumentException(unusable.getMessage(), unusable);
        }
    }

    /** Returns the TLS settings of the raft port. */
    static Optional<PeerTls> betweenPeers(ConfigCheck check) {
        if (check.isSet(RAFT_TLS_CA) && !check.isSet(TLS_CERTIFICATE) && !check.isSet(TLS_KEY)) {
            check.report(
                    RAFT_TLS_CA,
                    "TLS between the nodes needs a certificate for this node. Specify it with " + BOTH_FLAGS
                            + ", or remove this setting on all nodes.");
        }
        return check.find(RAFT_TLS_CA)
                .flatMap(_ -> own(check))
                .flatMap(files -> check.find(RAFT_TLS_CA, authorities -> takenByPeers(authorities, files)));
    }

    private static PeerTls takenByPeers(Path authorities, TlsFiles own) {
        try {
            X509Certificate[] chain = CertificatePair.read(own).chain().toArray(X509Certificate[]::new);
            ExplainingTrust peers = new ExplainingTrust(Authorities.in(authorities));
            peers.checkServerTrusted(chain, ANY_KIND);
            peers.checkClientTrusted(chain, ANY_KIND);
            return new PeerTls(authorities, own);
        } catch (BadCertificate refused) {
            throw new IllegalArgumentException(
                    "The other nodes would refuse this node's certificate: " + refused.problemOf(own.certificate()),
                    refused);
        } catch (IOException | CertificateException unusable) {
            throw new IllegalArgumentException(unusable.getMessage(), unusable);
        }
    }
}
