package io.ticketing.server.certificate;

import io.ticketing.observer.WarningLevels;
import io.ticketing.observer.proto.CertificateFigures;
import io.ticketing.observer.proto.CertificateUse;
import io.ticketing.server.config.CertificatePair;
import io.ticketing.server.config.ClusterConfig;
import io.ticketing.server.config.PeerTls;
import io.ticketing.server.config.ServerConfig;
import io.ticketing.tls.PemFile;
import java.io.IOException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The validity period of a certificate that the server depends on. Immutable.
 *
 * @param subject the subject, escaped so that it is safe to print
 * @param serial the serial number in hexadecimal
 * @param start the first instant at which the certificate is valid
 * @param end the last instant at which the certificate is valid
 */
public record CertificateDates(Use use, String subject, String serial, Instant start, Instant end) {
    /** What the server uses a certificate for. */
    public enum Use {
        /** The server's own certificate. */
        SERVER("The certificate ", "Renew it; the server loads the new files automatically."),
        /** An issuer's certificate, which the server presents together with its own. */
        CHAIN("The issuer's certificate ", "Put a renewed chain into the certificate file."),
        /** A certificate authority that the node uses to verify the other nodes. */
        AUTHORITY(
                "The nodes' CA certificate ",
                "Replace it in the file of --raft-tls-ca, and restart the nodes one by one.");

        private final String title;
        private final String remedy;

        Use(String title, String remedy) {
            this.title = title;
            this.remedy = remedy;
        }
    }

    /** Returns the dates of each certificate in a chain that starts with the server's own certificate. */
    public static List<CertificateDates> ofChain(List<X509Certificate> chain) {
        return IntStream.range(0, chain.size())
                .mapToObj(i -> of(i == 0 ? Use.SERVER : Use.CHAIN, chain.get(i)))
                .toList();
    }

    /**
     * Reads the dates of the authorities that the nodes trust from their file. The list is empty without TLS between
     * nodes.
     *
     * @throws IOException with a message for the user
     */
    public static List<CertificateDates> ofAuthorities(ServerConfig config) throws IOException {
        Optional<PeerTls> tls = config.cluster().flatMap(ClusterConfig::peerTls);
        return tls.isEmpty()
                ? List.of()
                : PemFile.read(tls.get().authorities()).certificates().stream()
                        .map(one -> of(Use.AUTHORITY, one))
                        .toList();
    }

    private static CertificateDates of(Use use, X509Certificate certificate) {
        return new CertificateDates(
                use,
                CertificatePair.nameOf(certificate),
                certificate.getSerialNumber().toString(16),
                certificate.getNotBefore().toInstant(),
                certificate.getNotAfter().toInstant());
    }

    /** Returns what observers learn of the certificate. */
    CertificateFigures figures() {
        return CertificateFigures.newBuilder()
                .setUse(
                        switch (use) {
                            case SERVER -> CertificateUse.CERTIFICATE_USE_SERVER;
                            case CHAIN -> CertificateUse.CERTIFICATE_USE_CHAIN;
                            case AUTHORITY -> CertificateUse.CERTIFICATE_USE_AUTHORITY;
                        })
                .setStartWallMillis(start.toEpochMilli())
                .setEndWallMillis(end.toEpochMilli())
                .build();
    }

    /** Returns a notice for the operator if the certificate is not valid now or expires within 14 days. */
    public Optional<CertificateNotice> noticeAt(Instant now) {
        // An invalid issuer need not stop connections, because a peer may know another trust path.
        boolean isOwn = use == Use.SERVER;
        String refused = isOwn ? "; new connections fail. " : "; new connections that depend on it may fail. ";
        if (now.isAfter(end)) {
            return notice(isOwn, " expired on " + end + refused + use.remedy);
        }
        if (now.isBefore(start)) {
            return notice(
                    isOwn, " is not valid until " + start + "" + refused + "Check this machine's clock, or wait.");
        }
        Duration left = Duration.between(now, end);
        return left.compareTo(WarningLevels.CERTIFICATE_NOTICE) < 0
                ? notice(false, " expires on " + end + ", in less than " + roundedUp(left) + ". " + use.remedy)
                : Optional.empty();
    }

    private Optional<CertificateNotice> notice(boolean stopsConnections, String words) {
        return Optional.of(new CertificateNotice(stopsConnections, use.title + subject + words));
    }

    private static String roundedUp(Duration left) {
        if (left.toDays() > 0) {
            return (left.toDays() + 1) + " days";
        }
        return left.toHours() > 0 ? (left.toHours() + 1) + " hours" : "an hour";
    }
}
