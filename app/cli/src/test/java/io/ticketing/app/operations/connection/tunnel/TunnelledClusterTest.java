package io.ticketing.app.operations.connection.tunnel;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import io.ticketing.app.cli.testing.TicketingProcess;
import io.ticketing.app.operations.platform.process.GuardedProcess;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the commands against a TLS cluster that only a jump host leads to. Its certificate has only names that this
 * machine cannot resolve, and its observer ports listen on the loopback of each node.
 */
@Tag("clusters")
@Tag("long")
@Timeout(600)
class TunnelledClusterTest {
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final ConditionFactory SOON = await().atMost(PATIENCE);
    private static final String PEERS = "node0.inner:5225,node1.inner:5225,node2.inner:5225";
    private static final Map<String, String> SECRETS = Map.of(
            "TICKETING_CLIENT_TOKEN", "a token for this test", "TICKETING_IDENTITY_FINGERPRINT", "5a".repeat(32));
    private static final List<String> THROUGH_SSH =
            List.of("--ssh=ops@bastion.inner", "--ssh-jump=ops@gate", "--ssh-each-node");
    /** Like {@code kubectl port-forward}, this command connects to the loopback of the node. */
    private static final List<String> THROUGH_A_COMMAND =
            List.of("--tunnel-command=ssh -N -L 127.0.0.1:{local}:localhost:{port} -J ops@gate ops@{name}.inner");

    private final List<GuardedProcess> nodes = new ArrayList<>();
    private final List<Process> commands = new ArrayList<>();
    private RemoteSite site;
    private Path ssh;

    @BeforeEach
    void startTheCluster(@TempDir Path directory) throws Exception {
        site = new RemoteSite(directory);
        ssh = site.ssh("");
        Files.createDirectory(site.file("runtime"));
        X509Bundle certificate = new CertificateBuilder()
                .ecp256()
                .subject("CN=nodes")
                .addSanDnsName("node0.inner")
                .addSanDnsName("node1.inner")
                .addSanDnsName("node2.inner")
                .setIsCertificateAuthority(true)
                .buildSelfSigned();
        Files.writeString(site.file("nodes.pem"), certificate.getCertificatePathPEM());
        Files.writeString(site.file("nodes.key"), certificate.getPrivateKeyPEM());
        for (int slot = 0; slot < 3; slot++) {
            nodes.add(startNode(slot));
        }
        SOON.untilAsserted(
                () -> assertThat(nodeLog(0) + nodeLog(1) + nodeLog(2)).contains("is now the leader"));
    }

    @AfterEach
    void stopEverything() {
        commands.forEach(Process::destroyForcibly);
        for (GuardedProcess node : nodes) {
            node.process().destroyForcibly().onExit().join();
            node.close();
        }
        if (site != null) {
            site.close();
        }
    }

    /** One story covers all of this, because starting the cluster takes most of the time. */
    @Test
    void aLockIsReleasedByForceAfterAFailoverWhileTheTunnelDiesAndReturns() throws Exception {
        int leader = leaderReportedByDoctor();
        int follower = (leader + 1) % 3;
        Command watch = start(THROUGH_SSH, follower, "watch", "--events");
        acquire(THROUGH_A_COMMAND, "stuck", 250);
        awaitEventsIn(watch, "before");

        assertThat(RemoteSite.loginsOf(watch.process().toHandle()))
                .hasSizeGreaterThan(1)
                .allMatch(ProcessHandle::destroyForcibly);
        nodes.get(leader).process().destroyForcibly().waitFor();
        awaitEventsIn(watch, "after");

        Command release = start(THROUGH_SSH, follower, "force-release", "stuck");
        try (OutputStream answer = release.process().getOutputStream()) {
            answer.write("yes\n".getBytes(UTF_8));
        }
        assertThat(release.awaitSuccess()).contains("released stuck");

        assertNothingOutlivesKill9(watch);
    }

    private int leaderReportedByDoctor() throws Exception {
        Pattern agreement = Pattern.compile("all 3 nodes report that slot (\\d) is the leader");
        List<String> reports = new ArrayList<>();
        SOON.untilAsserted(() -> {
            Command doctor = start(THROUGH_SSH, List.of("doctor", PEERS));
            doctor.process().waitFor();
            reports.add(doctor.output());
            assertThat(reports.getLast()).containsPattern(agreement).contains("SSH ops@bastion.inner via ops@gate");
        });
        Matcher found = agreement.matcher(reports.getLast());
        assertThat(found.find()).isTrue();
        return Integer.parseInt(found.group(1));
    }

    /** Repeats a request until it is seen, because events from before the observer has connected are not shown. */
    private void awaitEventsIn(Command watch, String key) {
        SOON.untilAsserted(() -> {
            acquire(THROUGH_SSH, key, 1);
            assertThat(watch.output()).contains("\t" + key + "\t");
        });
    }

    /** On wire 0.4, a redirect names only the leader's slot, so a client needs the addresses of all nodes. */
    private void acquire(List<String> tunnel, String key, int leaseSeconds) throws Exception {
        start(tunnel, List.of("acquire", key, "--lease=" + leaseSeconds, "--wait=60", "--server=" + PEERS))
                .awaitSuccess();
    }

    private void assertNothingOutlivesKill9(Command watch) {
        List<ProcessHandle> tunnel = watch.process().descendants().toList();
        assertThat(RemoteSite.loginsOf(watch.process().toHandle())).isNotEmpty();
        assertThat(site.file("runtime")).isNotEmptyDirectory();

        watch.process().destroyForcibly();

        SOON.until(() -> tunnel.stream().noneMatch(RemoteSite::isRunning));
        SOON.untilAsserted(() -> assertThat(site.file("runtime")).isEmptyDirectory());
    }

    private GuardedProcess startNode(int slot) throws IOException {
        List<String> serve = TicketingProcess.of(
                        "serve",
                        "--self=node" + slot + ".inner:5225",
                        "--peers=0.4=" + PEERS,
                        "--listen=0.4=0.0.0.0:5225",
                        "--data-dir=" + site.file("data" + slot),
                        "--tls-certificate=" + site.file("nodes.pem"),
                        "--tls-key=" + site.file("nodes.key"))
                .command();
        Path log = Files.createFile(site.file("server" + slot + ".log"));
        List<String> logged = new ArrayList<>(List.of("sh", "-c", "exec \"$@\" >\"$0\" 2>&1", log.toString()));
        logged.addAll(site.onNode(slot, serve));
        return GuardedProcess.start(logged, SECRETS, Optional.empty());
    }

    private String nodeLog(int slot) throws IOException {
        return Files.readString(site.file("server" + slot + ".log"));
    }

    /** Starts a command that is given the address of only one node, so that it has to find the others. */
    private Command start(List<String> tunnel, int node, String... words) throws IOException {
        return start(
                tunnel,
                Stream.concat(Stream.of(words), Stream.of("--server=node" + node + ".inner:5225"))
                        .toList());
    }

    private Command start(List<String> tunnel, List<String> words) throws IOException {
        ProcessBuilder builder = TicketingProcess.of(words.toArray(String[]::new));
        builder.command().addAll(tunnel);
        builder.command().add("--tls-ca=" + site.file("nodes.pem"));
        builder.environment().putAll(SECRETS);
        builder.environment().put("PATH", ssh.getParent() + ":" + System.getenv("PATH"));
        builder.environment().put("XDG_RUNTIME_DIR", site.file("runtime").toString());
        Path output = site.file("command" + commands.size() + ".log");
        Process process = builder.redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        commands.add(process);
        return new Command(process, output);
    }

    private record Command(Process process, Path log) {
        String output() throws IOException {
            return new String(Files.readAllBytes(log), UTF_8);
        }

        String awaitSuccess() throws IOException, InterruptedException {
            assertThat(process.waitFor(PATIENCE)).as(output()).isTrue();
            assertThat(process.exitValue()).as(output()).isZero();
            return output();
        }
    }
}
