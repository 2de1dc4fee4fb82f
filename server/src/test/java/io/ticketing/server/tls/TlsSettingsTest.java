package io.ticketing.server.tls;

import static io.ticketing.server.config.ServerSettings.TLS_CERTIFICATE;
import static io.ticketing.server.config.ServerSettings.TLS_KEY;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.server.config.ConfigOutcome;
import io.ticketing.server.config.ServerConfigReader;
import io.ticketing.server.config.ServerFlags;
import io.ticketing.server.config.TlsFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the certificate settings, and the errors for unusable certificates. */
final class TlsSettingsTest {
    @TempDir
    private Path directory;

    private Pki pki;
    private TlsFiles files;

    @BeforeEach
    void makeACertificate() throws Exception {
        pki = new Pki(directory);
        files = pki.write("server", pki.issue(Pki.ofLoopback()));
    }

    @Test
    void flagsEnvironmentAndFileNameIt() throws Exception {
        Path yaml =
                Files.writeString(directory.resolve("s.yaml"), "tls:\n  certificate: server.pem\n  key: server.key\n");

        assertThat(tlsOf(read(Optional.empty(), Map.of(), flags(files)))).contains(files);
        assertThat(tlsOf(read(Optional.empty(), environment(files), ServerFlags.NONE)))
                .contains(files);
        assertThat(tlsOf(read(Optional.of(yaml), Map.of(), ServerFlags.NONE))).contains(files);
    }

    @Test
    void theHighestSourceThatNamesEitherIsTakenWhole() throws Exception {
        TlsFiles other = pki.write("other", pki.issue(Pki.ofLoopback()));

        assertThat(tlsOf(read(Optional.empty(), environment(other), flags(files))))
                .contains(files);
    }

    @Test
    void aFileThatHoldsBothIsEnough() throws Exception {
        Path both = Files.writeString(
                directory.resolve("both.pem"), Files.readString(files.key()) + Files.readString(files.certificate()));
        ServerFlags one = ServerFlags.NONE.with(TLS_CERTIFICATE, both.toString());
        assertThat(tlsOf(read(Optional.empty(), Map.of(), one))).contains(new TlsFiles(both, both));
    }

    @Test
    void certificateAndKeyAreBothRequired() {
        ServerFlags half =
                ServerFlags.NONE.with(TLS_CERTIFICATE, files.certificate().toString());

        assertThat(problem(read(Optional.empty(), Map.of(), half)))
                .startsWith("--tls-certificate: ")
                .contains("Specify both files");
    }

    @Test
    void unusableFilesAreReportedBeforeAnyPortOpens() throws Exception {
        TlsFiles other = pki.write("other", pki.issue(Pki.ofLoopback()));
        Path missing = directory.resolve("missing.pem");

        assertThat(problem(read(Optional.empty(), Map.of(), flags(new TlsFiles(missing, files.key())))))
                .contains("does not exist");
        assertThat(problem(read(Optional.empty(), Map.of(), flags(new TlsFiles(files.certificate(), missing)))))
                .contains("missing.pem cannot be read");
        assertThat(problem(read(Optional.empty(), Map.of(), flags(new TlsFiles(files.key(), files.key())))))
                .contains("contains no certificates in PEM format");
        assertThat(problem(read(
                        Optional.empty(), Map.of(), flags(new TlsFiles(files.certificate(), files.certificate())))))
                .contains("contains no private key in PEM format");
        assertThat(problem(read(Optional.empty(), Map.of(), flags(new TlsFiles(files.certificate(), other.key())))))
                .contains("does not match the certificate");
    }

    private static ConfigOutcome read(Optional<Path> yaml, Map<String, String> environment, ServerFlags flags) {
        return ServerConfigReader.read(yaml, environment, flags);
    }

    private static ServerFlags flags(TlsFiles files) {
        return ServerFlags.NONE
                .with(TLS_CERTIFICATE, files.certificate().toString())
                .with(TLS_KEY, files.key().toString());
    }

    private static Map<String, String> environment(TlsFiles files) {
        return Map.of(
                "TICKETING_TLS_CERTIFICATE",
                files.certificate().toString(),
                "TICKETING_TLS_KEY",
                files.key().toString());
    }

    private static Optional<TlsFiles> tlsOf(ConfigOutcome outcome) {
        assertThat(outcome).isInstanceOf(ConfigOutcome.Valid.class);
        return ((ConfigOutcome.Valid) outcome).config().tls();
    }

    private static String problem(ConfigOutcome outcome) {
        assertThat(outcome).isInstanceOf(ConfigOutcome.Invalid.class);
        return ((ConfigOutcome.Invalid) outcome).problems().getFirst().toString();
    }
}
