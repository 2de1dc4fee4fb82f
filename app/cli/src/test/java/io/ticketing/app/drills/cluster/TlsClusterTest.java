package io.ticketing.app.drills.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import io.ticketing.observer.ObserverToken;
import io.ticketing.protocol.IdentityFingerprint;
import io.ticketing.protocol.WireVersion;
import io.ticketing.tls.ClientTls;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests real node processes that authenticate each other with certificates, including one node with damaged data. */
@Tag("clusters")
final class TlsClusterTest {
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    @TempDir
    private Path directory;

    private List<String> flags = List.of();
    private ClusterPlan plan = FreePorts.planOn(WireVersion.V0_4, Path.of("."));

    @BeforeEach
    void makeACertificate() throws Exception {
        X509Bundle bundle = new CertificateBuilder()
                .ecp256()
                .subject("CN=node")
                .addSanIpAddress("127.0.0.1")
                .setIsCertificateAuthority(true)
                .buildSelfSigned();
        Path certificate = Files.writeString(directory.resolve("node.pem"), bundle.getCertificatePathPEM());
        Path key = Files.writeString(directory.resolve("node.key"), bundle.getPrivateKeyPEM());
        flags = List.of(
                "--tls-certificate",
                certificate.toString(),
                "--tls-key",
                key.toString(),
                "--raft-tls-ca",
                certificate.toString());
        plan = FreePorts.planOn(WireVersion.V0_4, directory).withTls(new ClientTls.CaFile(certificate), flags);
    }

    @Test
    void tlsNodesFormAClusterAndAdministrationRequiresACertificate() throws Exception {
        try (LocalCluster cluster = new LocalCluster(plan, new NodeEvents() {})) {
            cluster.start();
            cluster.awaitCaughtUp(ObserverToken.NONE, PATIENCE);

            Ended with = members(flags);
            assertThat(with.exitCode).isZero();
            assertThat(with.output.lines()).hasSize(3).anyMatch(line -> line.contains("leader"));
            Ended without = members(List.of());
            assertThat(without.exitCode).isEqualTo(6);
            assertThat(without.output.lines()).singleElement().asString().contains("No node of this cluster answers");
        }
        assertDamagedNodeReportsOneLine();
    }

    private void assertDamagedNodeReportsOneLine() throws Exception {
        Path log = logOf(0);
        byte[] bytes = Files.readAllBytes(log);
        bytes[20] ^= 1;
        Files.write(log, bytes);

        Ended node = run(plan.arguments(0));
        assertThat(node.exitCode).isEqualTo(2);
        // The node warns about its certificate, which is self-signed and expires tomorrow.
        assertThat(node.output.lines())
                .filteredOn(line -> !line.matches(".* WARN .*CN=node.*"))
                .singleElement()
                .asString()
                .contains(log + " is damaged: entry ", "data directory away");
    }

    private Path logOf(int slot) throws IOException {
        try (Stream<Path> files = Files.walk(directory.resolve("node-" + slot))) {
            return files.filter(file -> file.getFileName().toString().startsWith("log_"))
                    .findFirst()
                    .orElseThrow();
        }
    }

    private Ended members(List<String> more) throws Exception {
        List<String> arguments = new ArrayList<>(List.of("members", "list"));
        plan.peers().forEach(list -> arguments.addAll(List.of("--peers", list)));
        arguments.addAll(more);
        return run(arguments);
    }

    private record Ended(int exitCode, String output) {}

    private Ended run(List<String> arguments) throws Exception {
        ProcessBuilder builder = NodeProcessLauncher.with(arguments);
        builder.environment()
                .put(IdentityFingerprint.VARIABLE, plan.fingerprint().toString());
        Process process = builder.start();
        String words = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Ended(process.waitFor(), words);
    }
}
