package io.ticketing.app.cli.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import io.ticketing.app.cli.testing.TicketingProcess;
import io.ticketing.app.operations.state.session.JournalLink;
import io.ticketing.observer.ObserverClient;
import io.ticketing.observer.ObserverOptions;
import io.ticketing.observer.ObserverSession;
import io.ticketing.observer.ObserverSubscription;
import io.ticketing.observer.ObserverToken;
import io.ticketing.observer.proto.JournalDepth;
import io.ticketing.protocol.HostPort;
import io.ticketing.testing.TestPorts;
import io.ticketing.tls.ClientTls;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@Tag("clusters")
@EnabledOnOs(OS.LINUX)
class BuiltInMonitorTest {
    private static final String OBSERVER_TOKEN = "the observer token";

    private final HostPort client = TestPorts.next();
    private final HostPort observer = TestPorts.next();

    @TempDir
    private Path folder;

    /** Writes a new certificate, which names no address of this machine. */
    private void renewCertificate() throws Exception {
        X509Bundle bundle = new CertificateBuilder()
                .ecp256()
                .subject("CN=locks.example.org")
                .setIsCertificateAuthority(true)
                .buildSelfSigned();
        Files.writeString(folder.resolve("server.pem"), bundle.getCertificatePathPEM() + bundle.getPrivateKeyPEM());
    }

    private Process serve() throws Exception {
        renewCertificate();
        ProcessBuilder serve = TicketingProcess.of(
                "serve",
                "--in-memory",
                "--monitor=on",
                "--listen=0.3=" + client,
                "--observer=" + observer,
                "--tls-certificate=" + folder.resolve("server.pem"));
        serve.environment().put("TICKETING_CLIENT_TOKEN", "the client token");
        serve.environment().put("TICKETING_OBSERVER_TOKEN", OBSERVER_TOKEN);
        serve.environment().put("JAVA_TOOL_OPTIONS", "-Dof.the.server=1");
        return serve.redirectError(folder.resolve("log").toFile()).start();
    }

    private void awaitDiagnosis() {
        JournalLink link = new JournalLink(JournalDepth.JOURNAL_DEPTH_RECENT, () -> new byte[0]);
        ObserverOptions options = ObserverOptions.to(observer, "test")
                .withObserverToken(ObserverToken.of(OBSERVER_TOKEN))
                .withTls(new ClientTls.Insecure());
        try (ObserverSession _ = link.attach(
                observer, ObserverClient.start(options, ObserverSubscription.figuresOnly(1_000), _ -> {}))) {
            await().until(() -> link.journal()
                    .judge()
                    .filter(judge -> judge.getBuiltIn() && judge.getDiagnosing())
                    .isPresent());
        }
    }

    private static String procFile(ProcessHandle process, String name) throws IOException {
        return Files.readString(Path.of("/proc", Long.toString(process.pid()), name), StandardCharsets.ISO_8859_1);
    }

    /** Where nothing collects an orphan, it stays in the list of processes. */
    private static boolean hasEnded(ProcessHandle process) {
        return process.info().command().isEmpty();
    }

    @Test
    void itWritesWithTokensAndTlsYieldsAndEndsWithAKilledServer() throws Exception {
        Process server = serve();
        try {
            assertThat(server.inputReader().readLine()).startsWith("serving");
            renewCertificate();
            awaitDiagnosis();
            ProcessHandle monitor = server.children().findFirst().orElseThrow();

            assertThat(procFile(monitor, "cmdline") + procFile(monitor, "environ"))
                    .doesNotContain(OBSERVER_TOKEN, "the client token", "of.the.server");
            assertThat(procFile(monitor, "oom_score_adj")).startsWith("1000");
            String[] stat = procFile(monitor, "stat").split(" ", -1);
            assertThat(stat[18]).as("nice").isEqualTo("19");

            server.toHandle().destroyForcibly();
            await().until(() -> hasEnded(monitor));
            assertThat(server.inputReader().lines()).noneMatch(line -> line.contains("monitor"));
            assertThat(Files.readString(folder.resolve("log"))).doesNotContain("built-in monitor:");
        } finally {
            server.destroyForcibly();
        }
    }
}
