package io.ticketing.server.certificate;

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
 * When a certificate that a server depends on is valid. Immutable.
 *
 * @param subject safe to print
 * @param serial in hexadecimal digits
 * @param start the first instant at which it is valid
 * @param end the last one
 */
public record CertificateDates(Use use, String subject, String serial, Instant start, Instant end) {
    private static final Duration NOTICE = Duration.ofDays(14);

    /** What the server has it for. */
    public enum Use {
        /** Its own. */
        SERVER("The certificate ", "Have it renewed; the server takes the new files up by itself."),
        /** An authority's, shown together with its own. */
        CHAIN("The issuer's certificate ", "Put a renewed chain into the certificate file."),
        /** An authority's, by which it knows the other nodes. */
        AUTHORITY(
                "The nodes' authority ", "Replace it in the file of --raft-tls-ca, and restart the nodes one by one.");

        private final String title;
        private final String remedy;

        Use(String title, String remedy) {
            this.title = title;
            this.remedy = remedy;
        }
    }

    /** Of a chain that has the server's own certificate first. */
    public static List<CertificateDates> ofChain(List<X509Certificate> chain) {
        return IntStream.range(0, chain.size())
                .mapToObj(i -> of(i == 0 ? Use.SERVER : Use.CHAIN, chain.get(i)))
                .toList();
    }

    /**
     * Of those who vouch for the nodes, as their file has them now; empty without TLS between nodes.
     *
     * @throws IOException with a sentence for people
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

    /** What an operator has to know of it at this time; empty while it is valid for 14 more days. */
    public Optional<CertificateNotice> noticeAt(Instant now) {
        // A peer may know another path than that through an authority which has expired.
        boolean isOwn = use == Use.SERVER;
        String refused = isOwn ? "; new connections fail. " : "; new connections that depend on it may fail. ";
        if (now.isAfter(end)) {
            return notice(isOwn, " has expired on " + end + refused + use.remedy);
        }
        if (now.isBefore(start)) {
            return notice(
                    isOwn, " is valid from " + start + " on only" + refused + "Check this machine's clock, or wait.");
        }
        Duration left = Duration.between(now, end);
        return left.compareTo(NOTICE) < 0
                ? notice(false, " ends on " + end + ", in less than " + roundedUp(left) + ". " + use.remedy)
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
