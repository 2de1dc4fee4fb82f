package io.ticketing.tls;

import io.ticketing.problem.Problem;
import io.ticketing.protocol.KeyText;
import java.net.Socket;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertPathValidatorException.BasicReason;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.security.auth.x500.X500Principal;

/**
 * Wraps a trust manager, and explains in plain language why a certificate is rejected. It also checks the validity
 * dates of a certificate that is itself in the CA file, which the wrapped manager skips.
 */
public final class ExplainingTrust extends X509ExtendedTrustManager {
    private static final int SHOWN_NAMES = 5;
    private static final int DNS_NAME = 2;
    private static final int IP_ADDRESS = 7;

    private final X509ExtendedTrustManager trust;

    /** Wraps the trust manager that makes the decisions. */
    public ExplainingTrust(X509ExtendedTrustManager trust) {
        this.trust = trust;
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String kind, SSLEngine engine) throws CertificateException {
        explained(chain, String.valueOf(engine.getPeerHost()), () -> trust.checkServerTrusted(chain, kind, engine));
    }

    private static String hostOf(Socket socket) {
        return socket instanceof SSLSocket tls
                ? String.valueOf(tls.getHandshakeSession().getPeerHost())
                : "";
    }

    private static void explained(X509Certificate[] chain, String host, Check check) throws CertificateException {
        try {
            chain[0].checkValidity();
            check.run();
        } catch (CertificateException refused) {
            throw new BadCertificate(peer -> explain(peer, refused, chain, host), refused);
        }
    }

    private interface Check {
        void run() throws CertificateException;
    }

    private static Problem explain(Object peer, CertificateException refused, X509Certificate[] chain, String host) {
        if (Causes.find(CertificateExpiredException.class, refused).isPresent()) {
            return expired(peer, chain);
        }
        if (Causes.find(CertificateNotYetValidException.class, refused).isPresent()) {
            return notYetValid(peer, chain);
        }
        if (isOfAnotherAuthority(refused)) {
            return Problem.of("tls.authority", peer, name(chain[chain.length - 1].getIssuerX500Principal()));
        }
        return isAboutTheName(refused)
                ? Problem.of("tls.host", peer, names(chain[0]), host)
                : Problem.of("tls.unusable", peer, Problem.from(refused));
    }

    private static Problem expired(Object peer, X509Certificate[] chain) {
        X509Certificate first = List.of(chain).stream()
                .min(Comparator.comparing(X509Certificate::getNotAfter))
                .orElseThrow();
        return Problem.of(
                "tls.expired",
                peer,
                name(first.getSubjectX500Principal()),
                first.getNotAfter().toInstant());
    }

    private static Problem notYetValid(Object peer, X509Certificate[] chain) {
        X509Certificate last = List.of(chain).stream()
                .max(Comparator.comparing(X509Certificate::getNotBefore))
                .orElseThrow();
        return Problem.of(
                "tls.early",
                peer,
                name(last.getSubjectX500Principal()),
                last.getNotBefore().toInstant());
    }

    /**
     * Returns whether an unknown authority issued the certificate. An invalid signature counts too, because a recreated
     * authority often has the same name as the old one.
     */
    private static boolean isOfAnotherAuthority(CertificateException refused) {
        return Causes.find(CertPathBuilderException.class, refused).isPresent()
                || Causes.find(CertPathValidatorException.class, refused)
                        .filter(broken -> broken.getReason() == BasicReason.INVALID_SIGNATURE)
                        .isPresent();
    }

    /**
     * Returns whether the host name did not match. The JDK throws a plain {@code CertificateException} for that,
     * whereas errors in the chain have a subclass or a cause.
     */
    private static boolean isAboutTheName(CertificateException refused) {
        return refused.getClass() == CertificateException.class && refused.getCause() == null;
    }

    private static String name(X500Principal principal) {
        return KeyText.escaped(principal.getName());
    }

    private static String names(X509Certificate certificate) {
        String names = alternativeNames(certificate).stream()
                .filter(name -> name.get(0) instanceof Integer kind && (kind == DNS_NAME || kind == IP_ADDRESS))
                .limit(SHOWN_NAMES)
                .map(name -> KeyText.escaped(String.valueOf(name.get(1))))
                .collect(Collectors.joining(", "));
        return names.isEmpty() ? name(certificate.getSubjectX500Principal()) : names;
    }

    private static Collection<List<?>> alternativeNames(X509Certificate certificate) {
        try {
            return Optional.ofNullable(certificate.getSubjectAlternativeNames()).orElse(List.of());
        } catch (CertificateParsingException unreadable) {
            return List.of();
        }
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String kind, Socket socket) throws CertificateException {
        explained(chain, hostOf(socket), () -> trust.checkServerTrusted(chain, kind, socket));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String kind) throws CertificateException {
        explained(chain, "", () -> trust.checkServerTrusted(chain, kind));
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String kind, Socket socket) throws CertificateException {
        explained(chain, "", () -> trust.checkClientTrusted(chain, kind, socket));
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String kind, SSLEngine engine) throws CertificateException {
        explained(chain, "", () -> trust.checkClientTrusted(chain, kind, engine));
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String kind) throws CertificateException {
        explained(chain, "", () -> trust.checkClientTrusted(chain, kind));
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return trust.getAcceptedIssuers();
    }
}
