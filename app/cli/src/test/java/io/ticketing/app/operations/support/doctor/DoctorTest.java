package io.ticketing.app.operations.support.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import io.ticketing.app.drills.cluster.FreePorts;
import io.ticketing.app.operations.testing.Servers;
import io.ticketing.observer.ObserverToken;
import io.ticketing.protocol.ClientToken;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.WireVersion;
import io.ticketing.server.TicketingServer;
import io.ticketing.server.config.Listener;
import io.ticketing.server.config.LockLimits;
import io.ticketing.server.config.ServerConfig;
import io.ticketing.server.config.TlsFiles;
import io.ticketing.testing.TestPorts;
import io.ticketing.tls.ClientTls;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class DoctorTest {
    private static final String TOKEN = "a token of more than sixteen bytes";

    /** The timeout for tests in which the doctor waits for a server that never answers. */
    private static final Duration SHORT_PATIENCE = Duration.ofSeconds(2);

    @TempDir
    private Path folder;

    private final List<AutoCloseable> open = new ArrayList<>();
    private ClientToken clientToken = ClientToken.NONE;
    private ObserverToken observerToken = ObserverToken.NONE;
    private ClientTls tls = new ClientTls.Off();
    private Duration patience = Duration.ofMinutes(1);

    @AfterEach
    void closeAll() throws Exception {
        for (AutoCloseable one : open) {
            one.close();
        }
    }

    private TicketingServer serve(ServerConfig config) {
        TicketingServer server = Servers.start(config);
        open.add(server);
        return server;
    }

    private static ServerConfig on(WireVersion wire, ClientToken token) {
        HostPort free = new HostPort("127.0.0.1", 0);
        return new ServerConfig(List.of(new Listener(wire, free)), Optional.of(free), LockLimits.DEFAULT, token);
    }

    private static HostPort clientPort(TicketingServer server) {
        return server.addresses().getFirst().address();
    }

    private DoctorResult examine(TicketingServer server) throws Exception {
        return examine(clientPort(server).toString(), server.observerAddress().map(HostPort::toString));
    }

    private DoctorResult examine(String address, Optional<String> observer) throws Exception {
        DoctorRequest question = new DoctorRequest(
                List.of(address),
                observer.stream().toList(),
                clientToken,
                observerToken,
                Optional.empty(),
                tls,
                patience);
        return new Doctor(question, InstantSource.system()).examine().getFirst();
    }

    private static CheckResult step(DoctorResult findings, String name) {
        return findings.steps().stream()
                .filter(step -> step.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new AssertionError("No " + name + " in " + findings));
    }

    @ParameterizedTest
    @EnumSource(WireVersion.class)
    void aHealthyServerPassesEveryCheckButThoseOfItsJournalOnBothWires(WireVersion wire) throws Exception {
        TicketingServer server = serve(on(wire, ClientToken.NONE));

        DoctorResult findings = examine(server);

        assertThat(findings.steps())
                .extracting(CheckResult::name)
                .containsExactly(
                        "address",
                        "name",
                        "connection",
                        "TLS",
                        "wire",
                        "authentication",
                        "requests",
                        "observer",
                        "clock",
                        "ports",
                        "journal",
                        "monitor",
                        "resources");
        assertThat(step(findings, "resources").detail()).contains("Certificate: no TLS", "Keys: 0 of 1,000,000");
        assertThat(step(findings, "journal").detail()).contains("only in memory");
        assertThat(step(findings, "monitor").detail()).contains("no time at which a monitor watched");
        assertThat(findings.count(CheckStatus.PASSED)).isEqualTo(10);
        assertThat(step(findings, "wire").detail()).isEqualTo(wire.label());
        assertThat(step(findings, "requests").detail()).contains("5 requests");
        assertThat(step(findings, "observer").detail()).contains("single mode", "server version");
    }

    @Test
    @Tag("slow")
    void theObserverPortOfAnotherServerFails() throws Exception {
        TicketingServer one = serve(ServerConfig.sandbox());
        TicketingServer other = serve(ServerConfig.sandbox());

        DoctorResult findings =
                examine(clientPort(one).toString(), other.observerAddress().map(HostPort::toString));

        assertThat(step(findings, "ports").verdict()).isEqualTo(CheckStatus.FAILED);
        assertThat(step(findings, "ports").detail()).contains("belongs to another server");
    }

    @Test
    void theChecksChangeNothingOnTheServer() throws Exception {
        TicketingServer server = serve(ServerConfig.sandbox());
        examine(server);
        assertThat(server.loop().state().keyCount()).isZero();
    }

    @ParameterizedTest
    @CsvSource({
        "127.0.0.1:0, 1 to 65535",
        "127.0.0.1:70000, A port must be 0 to 65535",
        "127.0.0.1:http, A port must be a number",
        "[::1:5225, has no closing bracket",
        "[::1]5225, only a colon and a port",
        "127.0.0.1:0/keys, cannot contain a path",
        "' ', An address needs a host"
    })
    void anInvalidAddressIsReportedFirst(String text, String sentence) throws Exception {
        DoctorResult findings = examine(text, Optional.empty());
        assertThat(findings.hasInvalidAddress()).isTrue();
        assertThat(step(findings, "address").detail()).contains(sentence);
        assertThat(step(findings, "address").advice()).isNotEmpty();
    }

    @Test
    void anIpv6AddressMayHaveBracketsAndWithoutThemHasNoPort() throws Exception {
        int port = TestPorts.next().port();
        assertThat(step(examine("[::1]:" + port, Optional.empty()), "address"))
                .returns(CheckStatus.PASSED, CheckResult::verdict)
                .returns("host ::1, port " + port, CheckResult::detail);
        // Only parse the address, because the test must not depend on what listens on the default port.
        DoctorResultBuilder read = new DoctorResultBuilder("::1", (_, _) -> {});
        AddressCheck.read("::1", read);
        CheckResult bare = step(read.build(), "address");
        assertThat(bare.verdict()).isEqualTo(CheckStatus.WARNED);
        assertThat(bare.detail()).contains("IPv6 address ::1 and port 5225");
    }

    @Test
    void anUnresolvableHostFailsTheNameCheck() throws Exception {
        DoctorResult findings = examine("no-such-host.invalid:5225", Optional.empty());
        assertThat(step(findings, "name").detail()).isEqualTo("The host name no-such-host.invalid cannot be resolved.");
        assertThat(findings.steps().getLast().verdict()).isEqualTo(CheckStatus.SKIPPED);
    }

    @Test
    void aClosedPortFailsTheConnectionCheck() throws Exception {
        CheckResult connection = step(examine(TestPorts.next().toString(), Optional.empty()), "connection");
        assertThat(connection.detail()).startsWith("Nothing listens on ");
        assertThat(connection.advice()).contains("Start the server");
    }

    @Test
    @Tag("slow")
    void aWebServerIsRecognizedByItsReply() throws Exception {
        patience = SHORT_PATIENCE;
        HttpServer web = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        web.start();
        open.add(() -> web.stop(0));
        // Warm up the web server. Its first reply loads classes, which on a busy machine takes longer than the doctor's
        // timeout.
        try (Socket first =
                new Socket(InetAddress.getLoopbackAddress(), web.getAddress().getPort())) {
            first.getOutputStream().write("GET / HTTP/1.0\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            assertThat(first.getInputStream().read()).isEqualTo('H');
        }
        assertThat(step(examine("127.0.0.1:" + web.getAddress().getPort(), Optional.empty()), "wire")
                        .advice())
                .isEqualTo("This port belongs to a web server. Use the Ticketing server's client port.");
    }

    @Test
    @Tag("slow")
    void anObserverPortThatRequiresATokenIsAlsoRecognized() throws Exception {
        patience = SHORT_PATIENCE;
        TicketingServer server =
                serve(ServerConfig.sandbox().withObserverToken(ObserverToken.of("what observers know")));
        DoctorResult findings = examine(server.observerAddress().orElseThrow().toString(), Optional.empty());
        assertThat(step(findings, "wire").advice()).startsWith("This is an observer port.");
    }

    @Test
    @Tag("slow")
    void anObserverPortIsDistinguishedFromAClientPort() throws Exception {
        patience = SHORT_PATIENCE;
        TicketingServer server = serve(ServerConfig.sandbox());
        DoctorResult findings = examine(server.observerAddress().orElseThrow().toString(), Optional.empty());
        assertThat(step(findings, "wire").advice()).startsWith("This is an observer port.");
    }

    @Test
    @Tag("slow")
    void aServerThatNeverRepliesIsReportedAsSilent() throws Exception {
        patience = SHORT_PATIENCE;
        ServerSocket silent = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
        open.add(silent);
        CheckResult wire = step(examine("127.0.0.1:" + silent.getLocalPort(), Optional.empty()), "wire");
        assertThat(wire.verdict()).isEqualTo(CheckStatus.FAILED);
        assertThat(wire.detail()).contains("sent nothing for 2 s");
    }

    @ParameterizedTest
    @EnumSource(WireVersion.class)
    @Tag("slow")
    void aRefusedTokenFailsAuthenticationButTheObserverPortIsStillChecked(WireVersion wire) throws Exception {
        TicketingServer server = serve(on(wire, ClientToken.of(TOKEN)));

        assertThat(step(examine(server), "authentication").advice()).contains("TICKETING_CLIENT_TOKEN");
        clientToken = ClientToken.of("quite another one, and as long");
        DoctorResult findings = examine(server);
        assertThat(step(findings, "authentication").advice()).contains("Compare the token");
        assertThat(step(findings, "observer").verdict()).isEqualTo(CheckStatus.PASSED);
        assertThat(findings.toString()).contains("authentication").doesNotContain("quite another one");

        clientToken = ClientToken.of(TOKEN);
        assertThat(step(examine(server), "authentication").detail()).isEqualTo("the client token is accepted");
    }

    @Test
    void anObserverTokenThatIsRefusedFails() throws Exception {
        TicketingServer server =
                serve(ServerConfig.sandbox().withObserverToken(ObserverToken.of("what observers know")));
        observerToken = ObserverToken.of("something else");
        DoctorResult findings = examine(server);
        assertThat(step(findings, "observer").verdict()).isEqualTo(CheckStatus.FAILED);
        assertThat(step(findings, "requests").verdict()).isEqualTo(CheckStatus.PASSED);
    }

    @Test
    void aServerWithoutObserverPortIsFineForClients() throws Exception {
        HostPort client = FreePorts.planOn(WireVersion.V0_3, folder).client(0);
        TicketingServer server = serve(new ServerConfig(
                List.of(new Listener(WireVersion.V0_3, client)),
                Optional.empty(),
                LockLimits.DEFAULT,
                ClientToken.NONE));
        DoctorResult findings = examine(clientPort(server).toString(), Optional.empty());
        assertThat(step(findings, "observer").verdict()).isEqualTo(CheckStatus.WARNED);
        assertThat(findings.count(CheckStatus.FAILED)).isZero();
    }

    @Test
    void anExplicitObserverPortMustBeReachable() throws Exception {
        TicketingServer server = serve(ServerConfig.sandbox());
        DoctorResult findings = examine(
                clientPort(server).toString(), Optional.of(TestPorts.next().toString()));
        assertThat(step(findings, "observer").verdict()).isEqualTo(CheckStatus.FAILED);
    }

    private TlsFiles certificate(Instant notAfter) throws Exception {
        X509Bundle bundle = new CertificateBuilder()
                .ecp256()
                .subject("CN=server")
                .addSanIpAddress("127.0.0.1")
                .notBefore(Instant.now().minus(10, ChronoUnit.DAYS))
                .notAfter(notAfter)
                .setIsCertificateAuthority(true)
                .buildSelfSigned();
        return new TlsFiles(
                Files.writeString(folder.resolve("server.pem"), bundle.getCertificatePathPEM()),
                Files.writeString(folder.resolve("server.key"), bundle.getPrivateKeyPEM()));
    }

    @Test
    @Tag("slow")
    void aTlsPortIsReportedToAPlaintextClient() throws Exception {
        patience = SHORT_PATIENCE;
        TlsFiles files = certificate(Instant.now().plus(300, ChronoUnit.DAYS));
        TicketingServer server = serve(ServerConfig.sandbox().withTls(files));
        assertThat(step(examine(server), "wire").advice())
                .isEqualTo("This port uses TLS. Connect with --tls or --tls-ca FILE.");
    }

    @Test
    void showsTheCertificateChainAndWarnsOfImminentExpiry() throws Exception {
        TlsFiles files = certificate(Instant.now().plus(300, ChronoUnit.DAYS));
        TicketingServer server = serve(ServerConfig.sandbox().withTls(files));
        tls = new ClientTls.CaFile(files.certificate());
        DoctorResult findings = examine(server);
        assertThat(findings.count(CheckStatus.PASSED)).isEqualTo(11);
        assertThat(step(findings, "TLS").detail()).contains("TLSv1.3", "CN=server issued by CN=server, valid until 20");

        TlsFiles ending = certificate(Instant.now().plus(3, ChronoUnit.DAYS));
        TicketingServer soon = serve(ServerConfig.sandbox().withTls(ending));
        assertThat(step(examine(soon), "TLS").advice()).startsWith("The certificate of CN=server expires on ");
    }

    @Test
    @Tag("slow")
    void aCertificateThatIsNotTrustedFailsWithItsReason() throws Exception {
        TicketingServer server =
                serve(ServerConfig.sandbox().withTls(certificate(Instant.now().plus(300, ChronoUnit.DAYS))));
        tls = new ClientTls.SystemRoots();
        assertThat(step(examine(server), "TLS").detail()).contains("an untrusted authority");
    }

    @Test
    void aPlaintextPortIsReportedToATlsClient() throws Exception {
        TicketingServer server = serve(ServerConfig.sandbox());
        tls = new ClientTls.Insecure();
        assertThat(step(examine(server), "TLS").detail()).contains("without TLS");
    }
}
