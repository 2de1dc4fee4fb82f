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

/** Those who vouch for certificates. */
public final class Authorities {
    /** Where Debian and Alpine, Fedora and SUSE keep the system's. */
    private static final List<String> SYSTEM_FILES = List.of(
            "/etc/ssl/certs/ca-certificates.crt",
            "/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem",
            "/etc/ssl/ca-bundle.pem");

    private Authorities() {}

    /**
     * Those in a file alone.
     *
     * @param file certificates in PEM form, at least one
     * @throws IOException with a sentence for people
     */
    public static X509ExtendedTrustManager in(Path file) throws IOException {
        return trusting(storeOf(PemFile.read(file).certificates()));
    }

    /** Those that this Java trusts; if it has no list, as in the packages for Linux, those of the system. */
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

    /** @param authorities those that are trusted, or null for those that this Java trusts */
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
