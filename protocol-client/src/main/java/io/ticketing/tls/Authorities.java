package io.ticketing.tls;

import io.ticketing.problem.Problem;
import io.ticketing.problem.ProblemException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/** Creates trust managers for sets of certificate authorities. */
public final class Authorities {
    /** The system's CA bundle on Debian and Alpine, on Fedora, and on SUSE. */
    private static final List<String> SYSTEM_FILES = List.of(
            "/etc/ssl/certs/ca-certificates.crt",
            "/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem",
            "/etc/ssl/ca-bundle.pem");

    private Authorities() {}

    /**
     * Returns a trust manager that trusts only the authorities in the file.
     *
     * @param file a PEM file with at least one certificate
     * @throws IOException with a message for the user, if the file cannot be used
     */
    public static X509ExtendedTrustManager in(Path file) throws IOException {
        return trusting(storeOf(PemFile.read(file).certificates()));
    }

    /**
     * Returns a trust manager for the authorities that this Java runtime trusts. If the runtime has no trust store, as
     * in the Linux packages, it uses the system's CA bundle.
     */
    static X509ExtendedTrustManager ofThisJava() throws IOException {
        Optional<Path> ofSystem = javaHasList() ? Optional.empty() : systemFile();
        return ofSystem.isPresent() ? in(ofSystem.get()) : trusting(null);
    }

    private static boolean javaHasList() {
        Path security = Path.of(System.getProperty("java.home", ""), "lib", "security");
        return System.getProperty("javax.net.ssl.trustStore") != null
                || Stream.of("cacerts", "jssecacerts").map(security::resolve).anyMatch(Files::exists);
    }

    private static Optional<Path> systemFile() {
        String named = System.getenv().getOrDefault("SSL_CERT_FILE", "");
        return named.isEmpty()
                ? SYSTEM_FILES.stream().map(Path::of).filter(Files::exists).findFirst()
                : Optional.of(Path.of(named));
    }

    private static KeyStore storeOf(List<X509Certificate> authorities) throws IOException {
        try {
            KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
            store.load(null, null);
            for (int i = 0; i < authorities.size(); i++) {
                store.setCertificateEntry(String.valueOf(i), authorities.get(i));
            }
            return store;
        } catch (GeneralSecurityException unusable) {
            throw notSetUp(unusable);
        }
    }

    /**
     * Creates a trust manager.
     *
     * @param authorities the authorities to trust, or null for the defaults of this Java runtime
     */
    private static X509ExtendedTrustManager trusting(@Nullable KeyStore authorities) throws IOException {
        try {
            TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            factory.init(authorities);
            return Stream.of(factory.getTrustManagers())
                    .filter(X509ExtendedTrustManager.class::isInstance)
                    .map(X509ExtendedTrustManager.class::cast)
                    .findFirst()
                    .orElseThrow(() -> new ProblemException(Problem.of("tls.nocheck")));
        } catch (GeneralSecurityException unusable) {
            throw notSetUp(unusable);
        }
    }

    private static IOException notSetUp(GeneralSecurityException cannot) {
        return new ProblemException(Problem.of("tls.setup", Problem.from(cannot)), cannot);
    }
}
