package io.ticketing.server.config;

import io.ticketing.protocol.KeyText;
import io.ticketing.tls.PemFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.security.auth.x500.X500Principal;

/**
 * A certificate chain and its private key.
 *
 * @param chain at least one certificate: the server's own first, each followed by its issuer
 */
public record CertificatePair(List<X509Certificate> chain, PrivateKey key) {
    private static final String SUBJECT_ALT_NAME = "2.5.29.17";
    private static final byte[] PROBE = "a key that goes with its certificate".getBytes(StandardCharsets.UTF_8);

    /**
     * Reads the chain and the key, which may be in the same file. The server's own certificate is the one that matches
     * the key, wherever it appears in the file.
     *
     * @throws IOException with a message for the user
     */
    public static CertificatePair read(TlsFiles files) throws IOException {
        List<X509Certificate> all = PemFile.read(files.certificate()).certificates();
        PKCS8EncodedKeySpec encoded = keyIn(files.key());
        for (X509Certificate own : all) {
            Optional<PrivateKey> key = keyOf(own, encoded);
            if (key.isPresent()) {
                return new CertificatePair(chainOf(own, all, files.certificate()), key.get());
            }
        }
        throw new IOException("The key in " + files.key() + " does not match the certificate in " + files.certificate()
                + ", or is damaged. Use the key that was created with this certificate.");
    }

    /**
     * Returns a warning if the published Rust clients would reject this certificate, although other clients accept it.
     */
    public Optional<String> incompatibility() {
        X509Certificate own = chain.getFirst();
        String advice =
                ", so the published Rust clients refuse it. Create a new certificate as the manual's page on TLS"
                        + " describes.";
        if (own.getBasicConstraints() >= 0) {
            return Optional.of(nameOf(own) + " is a CA certificate (CA:TRUE)" + advice);
        }
        return own.getExtensionValue(SUBJECT_ALT_NAME) == null
                ? Optional.of(nameOf(own) + " has no subjectAltName" + advice)
                : Optional.empty();
    }

    /** Returns the certificate's subject, escaped so that it is safe to print. */
    public static String nameOf(X509Certificate certificate) {
        return KeyText.escaped(certificate.getSubjectX500Principal().getName());
    }

    private static List<X509Certificate> chainOf(X509Certificate own, List<X509Certificate> all, Path file)
            throws IOException {
        List<X509Certificate> chain = new ArrayList<>(List.of(own));
        List<X509Certificate> rest = new ArrayList<>(all);
        rest.remove(own);
        while (!rest.isEmpty()) {
            X500Principal wanted = chain.getLast().getIssuerX500Principal();
            X509Certificate issuer = rest.stream()
                    .filter(one -> one.getSubjectX500Principal().equals(wanted))
                    .findFirst()
                    .orElseThrow(() -> new IOException("The file " + file + " contains a certificate for "
                            + nameOf(rest.getFirst())
                            + " that is not part of the chain: " + nameOf(chain.getLast()) + " was issued by "
                            + KeyText.escaped(wanted.getName())
                            + ". Remove that certificate, or add the missing issuer."));
            rest.remove(issuer);
            chain.add(issuer);
        }
        return List.copyOf(chain);
    }

    private static PKCS8EncodedKeySpec keyIn(Path file) throws IOException {
        PemFile pem = PemFile.read(file);
        if (!pem.hasPrivateKey()) {
            throw new IOException("The file " + file
                    + " contains no private key in PEM format. Specify the file that contains the key.");
        }
        return pem.privateKey()
                .orElseThrow(() -> new IOException("The key in " + file
                        + " has a password or is not in PKCS #8, PKCS #1 or SEC 1 format. Convert it with"
                        + " \"openssl pkcs8 -topk8 -nocrypt -in OLD -out NEW\"."));
    }

    /** Returns the decoded private key if it matches the certificate's public key. */
    private static Optional<PrivateKey> keyOf(X509Certificate certificate, PKCS8EncodedKeySpec encoded) {
        try {
            PrivateKey key = KeyFactory.getInstance(certificate.getPublicKey().getAlgorithm())
                    .generatePrivate(encoded);
            Signature signature = Signature.getInstance(signatureOf(key));
            signature.initSign(key);
            signature.update(PROBE);
            byte[] signed = signature.sign();
            signature.initVerify(certificate.getPublicKey());
            signature.update(PROBE);
            return signature.verify(signed) ? Optional.of(key) : Optional.empty();
        } catch (GeneralSecurityException ofAnotherKind) {
            return Optional.empty();
        }
    }

    private static String signatureOf(PrivateKey key) {
        return switch (key.getAlgorithm()) {
            case "RSA" -> "SHA256withRSA";
            case "EC" -> "SHA256withECDSA";
            default -> key.getAlgorithm();
        };
    }
}
