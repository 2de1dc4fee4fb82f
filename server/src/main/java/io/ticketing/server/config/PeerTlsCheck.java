package io.ticketing.server.config;

import io.ticketing.file.PathText;
import io.ticketing.server.net.CertificatePair;
import io.ticketing.tls.Authorities;
import io.ticketing.tls.BadCertificate;
import io.ticketing.tls.ExplainingTrust;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;

/** Checks that a node can show its peers a certificate that they will take. */
final class PeerTlsCheck {
    /** What a handshake of TLS 1.3 says of the key's kind. */
    private static final String ANY_KIND = "UNKNOWN";

    private final Optional<Stated> authorities;
    private final TlsStatements own;
    private final List<ConfigProblem> problems;

    PeerTlsCheck(Optional<Stated> authorities, TlsStatements own, List<ConfigProblem> problems) {
        this.authorities = authorities;
        this.own = own;
        this.problems = problems;
    }

    /**
     * What the nodes' logs speak; empty without TLS, and after a problem.
     *
     * @param files the node's own, or empty when there are none that could be used
     */
    Optional<PeerTls> check(Optional<TlsFiles> files) {
        authorities
                .filter(_ -> own.isSilent())
                .ifPresent(stated -> problems.add(stated.problem("With this the nodes'"
                        + " logs show each other certificates, and no own one is named; name its files with "
                        + TlsFlags.CERTIFICATE + " and " + TlsFlags.KEY + ", or leave this out on all nodes.")));
        return authorities.flatMap(stated -> files.flatMap(pair -> checked(stated, pair)));
    }

    private Optional<PeerTls> checked(Stated stated, TlsFiles files) {
        try {
            PeerTls tls = new PeerTls(PathText.read(stated.value()), files);
            X509Certificate[] chain = CertificatePair.read(files).chain().toArray(X509Certificate[]::new);
            ExplainingTrust peers = new ExplainingTrust(Authorities.in(tls.authorities()));
            peers.checkServerTrusted(chain, ANY_KIND);
            peers.checkClientTrusted(chain, ANY_KIND);
            return Optional.of(tls);
        } catch (InvalidPathException unreadable) {
            problems.add(stated.problem("This is not a path (" + unreadable.getReason() + "); name a file."));
        } catch (BadCertificate refused) {
            problems.add(
                    stated.problem("The other nodes would refuse this one: " + files.certificate() + refused.words()));
        } catch (IOException | CertificateException unusable) {
            problems.add(stated.problem(String.valueOf(unusable.getMessage())));
        }
        return Optional.empty();
    }
}
