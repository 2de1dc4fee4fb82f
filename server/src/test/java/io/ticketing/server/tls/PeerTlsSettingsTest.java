package io.ticketing.server.tls;

import static io.ticketing.server.config.ServerSettings.RAFT_TLS_CA;
import static io.ticketing.server.config.ServerSettings.TLS_CERTIFICATE;
import static io.ticketing.server.config.ServerSettings.TLS_KEY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ticketing.server.config.ClusterConfigReader;
import io.ticketing.server.config.ConfigOutcome;
import io.ticketing.server.config.ConfigProblem;
import io.ticketing.server.config.PeerTls;
import io.ticketing.server.config.ServerConfigReader;
import io.ticketing.server.config.ServerFlags;
import io.ticketing.server.config.ServerSettings;
import io.ticketing.server.config.TlsFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the settings for TLS between nodes, and the errors for a certificate that the peers would reject. */
final class PeerTlsSettingsTest {
    private static final String PEERS = "127.0.0.1:5225,127.0.0.1:5226,127.0.0.1:5227";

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
    void flagsEnvironmentAndFileNameTheAuthorities() throws Exception {
        Path yaml = Files.writeString(
                directory.resolve("s.yaml"),
                "tls:\n  certificate: server.pem\n  key: server.key\ncluster:\n  self: 127.0.0.1:5225\n  peers: "
                        + PEERS + "\n  raft-tls-ca: ca.pem\n");
        Map<String, String> environment = environment();
        environment.put("TICKETING_RAFT_TLS_CA", pki.caFile().toString());
        PeerTls expected = new PeerTls(pki.caFile(), files);

        assertThat(tlsOf(read(Optional.of(yaml), Map.of(), ServerFlags.NONE))).contains(expected);
        assertThat(tlsOf(read(Optional.empty(), environment, ServerFlags.NONE))).contains(expected);
        assertThat(tlsOf(read(Optional.empty(), environment(), flags(pki.caFile(), ServerFlags.NONE))))
                .contains(expected);
        assertThat(tlsOf(read(Optional.empty(), environment(), ServerFlags.NONE)))
                .isEmpty();
    }

    @Test
    void withoutAnOwnCertificateItIsAProblemOfTheOption() {
        Map<String, String> environment = Map.of("cluster_self", "127.0.0.1:5225", "cluster_peers", PEERS);

        assertThat(problem(read(Optional.empty(), environment, flags(pki.caFile(), ServerFlags.NONE))))
                .startsWith("--raft-tls-ca: ")
                .contains("needs a certificate for this node", "--tls-certificate", "remove this setting on all nodes");
    }

    @Test
    void aCertificateThatPeersWouldRejectIsReportedBeforeAnyPortOpens() throws Exception {
        Pki other = new Pki(Files.createDirectory(directory.resolve("other")));
        TlsFiles expired = pki.write(
                "expired",
                pki.issue(Pki.ofLoopback().notBefore(Pki.daysFromNow(-9)).notAfter(Pki.daysFromNow(-2))));

        assertThat(problem(read(Optional.empty(), environment(), flags(other.caFile(), ServerFlags.NONE))))
                .startsWith(
                        "--raft-tls-ca: The other nodes would refuse this node's certificate: " + files.certificate())
                .contains("an untrusted authority, CN=Test authority");
        assertThat(problem(read(Optional.empty(), environment(), flags(pki.caFile(), flagsOf(expired)))))
                .contains("would refuse this node's certificate", "has expired");
    }

    @Test
    void anInvalidCaFileIsReported() {
        Path missing = directory.resolve("missing.pem");

        assertThat(problem(read(Optional.empty(), environment(), flags(missing, ServerFlags.NONE))))
                .startsWith("--raft-tls-ca: ")
                .contains("missing.pem does not exist");
        assertThat(problem(read(Optional.empty(), environment(), flags(files.key(), ServerFlags.NONE))))
                .contains("contains no certificates in PEM format");
    }

    @Test
    void peerTlsIsRefusedForASingleServer() {
        ServerFlags flags = flags(pki.caFile(), flagsOf(files));

        assertThat(problem(read(Optional.empty(), Map.of(), flags)))
                .startsWith("--raft-tls-ca: ")
                .contains("applies only to a cluster node");
    }

    @Test
    void adminCommandsReadTheSameTlsSettings() throws IOException {
        ServerFlags flags = ServerFlags.NONE
                .with(ServerSettings.PEERS, List.of(PEERS))
                .with(RAFT_TLS_CA, pki.caFile().toString());

        ServerFlags withOwn = flags.with(TLS_CERTIFICATE, files.certificate().toString())
                .with(TLS_KEY, files.key().toString());
        assertThat(ClusterConfigReader.read(Map.of(), withOwn).peerTls()).contains(new PeerTls(pki.caFile(), files));
        assertThatThrownBy(() -> ClusterConfigReader.read(Map.of(), flags))
                .hasMessageMatching("--raft-tls-ca: .*needs a certificate for this node.*");
    }

    private static ConfigOutcome read(Optional<Path> yaml, Map<String, String> environment, ServerFlags flags) {
        return ServerConfigReader.read(yaml, environment, flags);
    }

    private Map<String, String> environment() {
        Map<String, String> environment = new HashMap<>();
        environment.put("cluster_self", "127.0.0.1:5225");
        environment.put("cluster_peers", PEERS);
        environment.put("TICKETING_TLS_CERTIFICATE", files.certificate().toString());
        environment.put("TICKETING_TLS_KEY", files.key().toString());
        return environment;
    }

    private static ServerFlags flags(Path authorities, ServerFlags tls) {
        return tls.with(RAFT_TLS_CA, authorities.toString());
    }

    private static ServerFlags flagsOf(TlsFiles files) {
        return ServerFlags.NONE
                .with(TLS_CERTIFICATE, files.certificate().toString())
                .with(TLS_KEY, files.key().toString());
    }

    private static Optional<PeerTls> tlsOf(ConfigOutcome outcome) {
        assertThat(outcome).isInstanceOf(ConfigOutcome.Valid.class);
        return ((ConfigOutcome.Valid) outcome).config().cluster().orElseThrow().peerTls();
    }

    private static String problem(ConfigOutcome outcome) {
        assertThat(outcome).isInstanceOf(ConfigOutcome.Invalid.class);
        List<ConfigProblem> problems = ((ConfigOutcome.Invalid) outcome).problems();
        assertThat(problems).hasSize(1);
        return problems.getFirst().toString();
    }
}
