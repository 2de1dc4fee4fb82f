package io.ticketing.server.clustering;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.netty.pkitesting.CertificateBuilder;
import io.ticketing.server.config.ClusterConfigs;
import io.ticketing.server.config.PeerTls;
import io.ticketing.server.config.TlsFiles;
import io.ticketing.server.endtoend.LogLines;
import io.ticketing.server.raft.ClusterAdmin;
import io.ticketing.server.raft.Member;
import io.ticketing.server.raft.MembershipOutcome;
import io.ticketing.server.raft.RaftStatus.Role;
import io.ticketing.server.tls.Pki;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests mutual TLS between nodes, including nodes with a missing or wrong certificate. */
@Tag("clusters")
final class PeerTlsTest {
    @TempDir
    private Path directory;

    private final LogLines log = new LogLines();
    private Pki pki;
    private Optional<PeerTls> good = Optional.empty();

    @BeforeEach
    void makeAnAuthority() throws Exception {
        pki = new Pki(Files.createDirectory(directory.resolve("pki")));
        good = Optional.of(of(pki, "node", Pki.ofLoopback()));
    }

    private static PeerTls of(Pki pki, String name, CertificateBuilder certificate) throws Exception {
        TlsFiles files = pki.write(name, pki.issue(certificate));
        return new PeerTls(pki.caFile(), files);
    }

    @AfterEach
    void stopListening() {
        log.close();
    }

    @Test
    void nodesWithCertificatesOfTheirAuthorityGrantAndAgree() throws Exception {
        try (TestCluster cluster = TestCluster.start(directory, List.of(good, good, good))) {
            int leader = cluster.awaitLeader();
            cluster.acquire("stock");
            cluster.awaitAgreement();

            try (ClusterAdmin members = ClusterAdmin.of(cluster.placeOf(0))) {
                assertThat(members.list().members()).extracting(Member::slot).containsExactly(0, 1, 2);
                int successor = (leader + 1) % TestCluster.SIZE;
                assertThat(members.transferTo(successor)).isEqualTo(new MembershipOutcome.Done());
                await().atMost(TestCluster.PATIENCE)
                        .until(() ->
                                members.list().members().get(successor).role().equals(Optional.of(Role.LEADER)));
            }
            assertThat(log.lines()).noneMatch(line -> line.contains("refused"));
        }
    }

    @Test
    void anAdminClientNeedsACertificateToo() throws Exception {
        try (TestCluster cluster = TestCluster.start(directory, List.of(good, good, good))) {
            cluster.awaitLeader();

            try (ClusterAdmin members =
                    ClusterAdmin.of(ClusterConfigs.withPeerTls(cluster.placeOf(0), Optional.empty()))) {
                assertThat(members.list().members()).isEmpty();
                assertThat(members.unreachableProblem().toString()).contains("--raft-tls-ca");
            }
            // A node closes the connection before it logs the reason.
            await().atMost(TestCluster.PATIENCE)
                    .untilAsserted(
                            () -> assertThat(refusals("does not use TLS")).hasSize(TestCluster.SIZE));
            try (ClusterAdmin members = ClusterAdmin.of(
                    ClusterConfigs.withPeerTls(cluster.placeOf(0), Optional.of(ofAnotherAuthority())))) {
                assertThat(members.list().members()).isEmpty();
                assertThat(members.unreachableProblem().toString())
                        .startsWith("The node at 127.0.0.1:")
                        .contains("an untrusted authority");
            }
        }
    }

    private PeerTls ofAnotherAuthority() throws Exception {
        Pki other = new Pki(Files.createDirectory(directory.resolve("other")));
        return of(other, "peer", Pki.ofLoopback());
    }

    @Test
    @Tag("long")
    void aNodeWithoutTlsTakesNoPartAndIsNamedOnceByEachOther() throws Exception {
        withUntrustedNode(Optional.empty(), "from 127.0.0.1 was refused: it does not use TLS");
    }

    @Test
    @Tag("long")
    void aNodeOfAnotherAuthorityTakesNoPartAndIsNamedOnceByEachOther() throws Exception {
        withUntrustedNode(Optional.of(ofAnotherAuthority()), "was refused: it rejected this node's certificate");
    }

    @Test
    void aNodeWithAnUntrustedCertificateIsExcluded() throws Exception {
        withUntrustedNode(
                Optional.of(new PeerTls(pki.caFile(), ofAnotherAuthority().own())),
                "from 127.0.0.1 was refused: it has a certificate from an untrusted authority");
    }

    private void withUntrustedNode(Optional<PeerTls> untrusted, String words) throws Exception {
        try (TestCluster cluster = TestCluster.start(directory, List.of(good, good, good))) {
            cluster.restartWith(2, untrusted);
            long applied = cluster.figures(2).getAppliedIndex();
            assertThat(cluster.awaitLeader()).isNotEqualTo(2);
            cluster.acquire("stock");
            awaitLine(words);
            cluster.acquire("more");

            assertThat(cluster.figures(2).getAppliedIndex()).isEqualTo(applied);
            assertThat(cluster.figures(2).getLeaderSlot()).isEqualTo(-1);
            assertThat(refusals(words)).hasSizeLessThanOrEqualTo(TestCluster.SIZE);
        }
    }

    @Test
    void theConnectingSideVerifiesTheHostName() throws Exception {
        PeerTls elsewhere = of(pki, "elsewhere", Pki.forHost("elsewhere.example"));
        try (TestCluster cluster = TestCluster.start(directory, List.of(good, good, good))) {
            cluster.restartWith(2, Optional.of(elsewhere));
            String words = "The node at " + cluster.raftAddress(2)
                    + " has a certificate for another host: it is for elsewhere.example, not for 127.0.0.1";
            awaitLine(words);
        }
    }

    private void awaitLine(String words) {
        await().atMost(TestCluster.PATIENCE)
                .untilAsserted(() -> assertThat(log.lines()).anyMatch(line -> line.contains(words)));
    }

    private List<String> refusals(String words) {
        return log.lines().stream().filter(line -> line.contains(words)).toList();
    }
}
