package io.ticketing.app.system.interop;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.boot.Main;
import io.ticketing.app.drills.cluster.ClusterPlan;
import io.ticketing.app.drills.cluster.FreePorts;
import io.ticketing.app.drills.cluster.LocalCluster;
import io.ticketing.app.drills.cluster.NodeEvents;
import io.ticketing.observer.ObserverToken;
import io.ticketing.protocol.IdentityFingerprint;
import io.ticketing.protocol.WireVersion;
import io.ticketing.server.config.TlsFiles;
import io.ticketing.testing.ChildJvm;
import io.ticketing.tls.ClientTls;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks that each published client works over TLS with the certificates that the manual creates. */
final class TlsInteropTest {
    @TempDir
    private Path directory;

    enum Client {
        PYTHON_0_3,
        RUST_0_3,
        RUST_0_4;

        WireVersion wire() {
            return this == RUST_0_4 ? WireVersion.V0_4 : WireVersion.V0_3;
        }

        Run lockOnce(String address, Map<String, String> environment) throws Exception {
            if (this == PYTHON_0_3) {
                PythonClient.install();
                return Run.of(120, environment, PythonClient.PYTHON, PythonClient.ONCE, address);
            }
            RustClient.build();
            return Run.of(120, environment, RustClient.PROGRAM, this == RUST_0_3 ? "once-0.3" : "once", address);
        }
    }

    @ParameterizedTest
    @EnumSource
    @Tag("clients")
    void eachClientLocksWithTheTrialCertificate(Client client) throws Exception {
        TlsFiles files = ManualCertificates.makeIn(directory);
        try (SingleServer server = new SingleServer(client.wire(), Optional.of(files))) {
            assertLocked(client.lockOnce(server.address().toString(), Map.of("TLS_CA", file("cert.pem"))));
        }
    }

    @Test
    @Tag("failures")
    void allClientsFindTheLeaderOfAClusterAndTheOperatorIsAdmitted() throws Exception {
        ManualCertificates.makeIn(directory);
        ClusterPlan plan = FreePorts.planOn(List.of(WireVersion.values()), directory)
                .withTls(new ClientTls.CaFile(directory.resolve("nodes-ca.pem")), flagsOf("node"));
        Map<String, String> environment = Map.of(
                "TLS_CA",
                file("nodes-ca.pem"),
                IdentityFingerprint.VARIABLE,
                plan.fingerprint().toString());
        try (LocalCluster cluster = new LocalCluster(plan, new NodeEvents() {})) {
            cluster.start();
            cluster.awaitCaughtUp(ObserverToken.NONE, Duration.ofMinutes(2));
            for (Client client : Client.values()) {
                assertLocked(client.lockOnce(plan.addressList(client.wire()), environment));
            }

            List<String> arguments = ChildJvm.of(Main.class).command("members", "list");
            plan.peers().forEach(list -> arguments.addAll(List.of("--peers", list)));
            arguments.addAll(flagsOf("admin"));
            Run members = Run.of(120, environment, arguments.toArray(String[]::new));
            assertThat(members.exitCode()).as(members.output()).isZero();
        }
    }

    private List<String> flagsOf(String name) {
        return List.of(
                "--tls-certificate",
                file(name + ".pem"),
                "--tls-key",
                file(name + ".key"),
                "--raft-tls-ca",
                file("nodes-ca.pem"));
    }

    private String file(String name) {
        return directory.resolve(name).toString();
    }

    private static void assertLocked(Run run) {
        assertThat(run.output()).contains("granted and released");
    }
}
