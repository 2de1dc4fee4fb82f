package io.ticketing.server.certificate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.netty.pkitesting.X509Bundle;
import io.ticketing.observer.proto.CertificateUse;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.IdentityFingerprint;
import io.ticketing.protocol.WireVersion;
import io.ticketing.server.StartOutcome;
import io.ticketing.server.TicketingServer;
import io.ticketing.server.check.StartCheck;
import io.ticketing.server.check.StartFinding;
import io.ticketing.server.config.ClusterConfig;
import io.ticketing.server.config.ClusterConfigs;
import io.ticketing.server.config.ClusterNode;
import io.ticketing.server.config.PeerTls;
import io.ticketing.server.config.ServerConfig;
import io.ticketing.server.config.TlsFiles;
import io.ticketing.server.endtoend.LogLines;
import io.ticketing.server.loop.Clocks;
import io.ticketing.server.tls.Pki;
import io.ticketing.testing.TestPorts;
import java.math.BigInteger;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the warnings as certificates approach expiry. The server's certificate expires 20 days before its authority's.
 */
class CertificateExpiryTest {
    private final Instant end = Pki.daysFromNow(10).truncatedTo(ChronoUnit.SECONDS);
    private volatile Instant now = end.minus(Duration.ofDays(20));

    @TempDir
    private Path directory;

    private Pki pki;
    private X509Bundle own;
    private TlsFiles files;

    @BeforeEach
    void makeACertificate() throws Exception {
        pki = new Pki(directory);
        own = pki.issue(Pki.ofLoopback()
                .subject("CN=Locks\\, Inc")
                .serial(BigInteger.TEN)
                .notBefore(now)
                .notAfter(end));
        files = pki.write("server", own);
    }

    @Test
    void expiryIsLoggedDailyFromTwoWeeksAheadHourlyOnTheLastDayAndDailyAfterwards() {
        Clocks clocks = new Clocks(() -> Duration.between(end, now).toNanos(), () -> now);
        CertificateMonitor monitor = new CertificateMonitor(() -> List.of(own.getCertificate()), List.of(), clocks);
        try (LogLines log = new LogLines()) {
            for (int minutes = -20 * 24 * 60; minutes < 3 * 24 * 60; minutes += 20) {
                now = end.plus(Duration.ofMinutes(minutes));
                monitor.logDue();
            }
            assertThat(log.lines()).hasSize(13 + 24 + 3);
            assertThat(log.lines().getFirst()).contains("expires on " + end + ", in less than 14 days");
            assertThat(log.lines().get(13)).contains("in less than 24 hours");
            assertThat(log.lines().get(13 + 23)).contains("in less than an hour");
            assertThat(log.lines().get(13 + 24)).contains("expired on " + end);
        }
    }

    @Test
    @Tag("slow")
    void aSingleServerWarnsThenIsNotReadyAndRecoversAfterRenewal() throws Exception {
        now = end.minus(Duration.ofHours(60));
        try (LogLines log = new LogLines();
                TicketingServer server = start(single())) {
            eventually(() -> assertThat(get(server, "/health/ready"))
                    .startsWith("200")
                    .contains("\"warnings\":[\"The certificate CN=Locks\\\\", "in less than 3 days"));
            assertThat(metric(server, "serial=\"a\"")).isEqualTo((double) end.getEpochSecond());
            assertThat(metric(server, "ticketing_warnings ")).isOne();

            now = end.plusSeconds(1);
            assertThat(get(server, "/health/ready")).startsWith("503").contains("expired on " + end);
            assertThat(get(server, "/health/live")).startsWith("200");
            eventually(() -> assertThat(log.lines()).anyMatch(line -> line.contains("expired on " + end)));

            pki.write("server", pki.issue(Pki.ofLoopback()));
            eventually(() ->
                    assertThat(get(server, "/health/ready")).startsWith("200").contains("\"warnings\":[]"));
        }
    }

    @Test
    @Tag("slow")
    void aNodeWarnsOfAnExpiringCaAlthoughItsOwnCertificateIsValid() throws Exception {
        pki.write("server", pki.issue(Pki.ofLoopback().notAfter(Pki.daysFromNow(99))));
        now = Pki.daysFromNow(25);
        String words = "The nodes' CA certificate CN=Test authority expires on ";
        ServerConfig config = node();
        try (TicketingServer server = start(config)) {
            assertThat(get(server, "/health/ready")).contains(words);
            assertThat(metric(server, "use=\"authority\"")).isEqualTo((double) own.getCertificatePathWithRoot()[1]
                    .getNotAfter()
                    .toInstant()
                    .getEpochSecond());
        }
        assertThat(checked(config, StartFinding.Status.WARNING)).contains(words);
    }

    @Test
    void observersLearnOfTheFirstEndInUseUnlessTheOwnCertificateIsInvalid() throws Exception {
        AtomicReference<X509Bundle> inUse = new AtomicReference<>(own);
        CertificateMonitor monitor = new CertificateMonitor(
                () -> List.of(inUse.get().getCertificate()),
                CertificateDates.ofAuthorities(node()),
                new Clocks(() -> 0, () -> now));
        assertThat(monitor.mostUrgent().orElseThrow().getEndWallMillis()).isEqualTo(end.toEpochMilli());

        inUse.set(pki.issue(Pki.ofLoopback().notAfter(Pki.daysFromNow(99))));
        now = Pki.daysFromNow(1);
        assertThat(monitor.mostUrgent().orElseThrow().getUse()).isEqualTo(CertificateUse.CERTIFICATE_USE_AUTHORITY);

        now = Pki.daysFromNow(100);
        assertThat(monitor.mostUrgent().orElseThrow().getUse()).isEqualTo(CertificateUse.CERTIFICATE_USE_SERVER);
    }

    @Test
    void anIssuerThatHasExpiredIsAWarningOfTheCheck() throws Exception {
        X509Bundle issuer =
                pki.issue(Pki.forHost("issuer").setIsCertificateAuthority(true).notAfter(end));
        pki.write("server", Pki.ofLoopback().buildIssuedBy(issuer));
        now = end.plusSeconds(1);
        assertThat(checked(single(), StartFinding.Status.WARNING)).contains("CN=issuer expired on " + end);
    }

    @Test
    void aCertificateThatIsNotValidYetIsWrong() {
        now = end.minus(Duration.ofDays(21));
        assertThat(checked(single(), StartFinding.Status.WRONG)).contains("Inc is not valid until ");
    }

    private String checked(ServerConfig config, StartFinding.Status status) {
        return new StartCheck(config, () -> now)
                .check().stream()
                        .filter(one -> one.status() == status)
                        .map(StartFinding::sentence)
                        .collect(Collectors.joining("\n"));
    }

    private ServerConfig single() {
        return ServerConfig.sandbox().withTls(files).withMetrics(new HostPort("127.0.0.1", 0));
    }

    private ServerConfig node() {
        List<ClusterNode> nodes = Stream.generate(() ->
                        new ClusterNode(Map.of(WireVersion.V0_3, TestPorts.next()), TestPorts.next(), TestPorts.next()))
                .limit(3)
                .toList();
        ClusterConfig place =
                ClusterConfigs.plain(0, nodes, directory.resolve("data"), IdentityFingerprint.parse("ab".repeat(32)));
        return single().withCluster(ClusterConfigs.withPeerTls(place, Optional.of(new PeerTls(pki.caFile(), files))));
    }

    private TicketingServer start(ServerConfig config) {
        Clocks clocks = new Clocks(Clocks.system().nanoTime(), () -> now);
        return ((StartOutcome.Started) TicketingServer.start(config, clocks, new SecureRandom())).server();
    }

    private static void eventually(ThrowingRunnable assertion) {
        await().untilAsserted(assertion);
    }

    private static double metric(TicketingServer server, String part) throws Exception {
        String line = get(server, "/metrics")
                .lines()
                .filter(one -> one.startsWith("ticketing_") && one.contains(part))
                .findFirst()
                .orElseThrow();
        return Double.parseDouble(line.substring(line.lastIndexOf(' ')));
    }

    /** Returns the response's status and body. */
    private static String get(TicketingServer server, String path) throws Exception {
        URI page = URI.create("http://" + server.metricsAddress().orElseThrow() + path);
        try (HttpClient http = HttpClient.newHttpClient()) {
            HttpResponse<String> answer = http.send(HttpRequest.newBuilder(page).build(), BodyHandlers.ofString());
            return answer.statusCode() + "\n" + answer.body();
        }
    }
}
