package io.ticketing.app.cli.base.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import io.ticketing.app.cli.CommandLines;
import io.ticketing.app.cli.base.ExitCode;
import io.ticketing.app.cli.testing.RunningCommand;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.settings.Profile;
import io.ticketing.app.operations.settings.ProfileMarks;
import io.ticketing.app.operations.settings.Profiles;
import io.ticketing.app.operations.settings.Settings;
import io.ticketing.app.operations.settings.SettingsFile;
import io.ticketing.app.operations.settings.TokenStorage;
import io.ticketing.app.operations.testing.Servers;
import io.ticketing.server.TicketingServer;
import io.ticketing.server.config.ServerConfig;
import io.ticketing.server.config.TlsFiles;
import io.ticketing.tls.ClientTls;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the client commands against a server that uses TLS. */
class TlsCommandsTest {
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    private final SettingsFile settings = SettingsFile.ofCurrentUser().orElseThrow();

    @TempDir
    private Path folder;

    private TlsFiles files;
    private TicketingServer server;

    @BeforeEach
    void start() throws Exception {
        files = write("server");
        server = Servers.start(ServerConfig.sandbox().withTls(files));
    }

    /** Writes a self-signed certificate like those that {@code openssl req -x509} creates. */
    private TlsFiles write(String name) throws Exception {
        X509Bundle bundle = new CertificateBuilder()
                .ecp256()
                .subject("CN=" + name)
                .addSanIpAddress("127.0.0.1")
                .setIsCertificateAuthority(true)
                .buildSelfSigned();
        return new TlsFiles(
                Files.writeString(folder.resolve(name + ".pem"), bundle.getCertificatePathPEM()),
                Files.writeString(folder.resolve(name + ".key"), bundle.getPrivateKeyPEM()));
    }

    @AfterEach
    void stop() {
        settings.save(Settings.DEFAULT);
        server.close();
    }

    @Test
    @Tag("slow")
    void allCommandsThatConnectTrustTheCaFile() {
        String ca = files.certificate().toString();
        assertThat(run("acquire", "k", "--lease", "600", "--tls-ca", ca)).isZero();
        assertThat(run("keys", "--tls-ca", ca)).isZero();
        assertThat(out.toString()).contains("k");
        assertThat(run("force-release", "k", "--yes", "--token", "1", "--tls-ca", ca))
                .isZero();
        assertThat(run("acquire", "k", "--lease", "600", "--tls-ca", ca)).isZero();
        assertThat(run("release", "k", "2", "--tls-ca", ca)).isZero();
        try (RunningCommand watch = new RunningCommand(
                "watch",
                "--events",
                "--tls-ca=" + ca,
                "--server=" + server.addresses().getFirst().address(),
                "--observer=" + server.observerAddress().orElseThrow())) {
            await().until(() -> run("acquire", "seen:" + UUID.randomUUID(), "--tls-ca", ca) == 0
                    && watch.out().contains("seen"));
        }
        assertThat(err.toString()).isEmpty();
    }

    @Test
    void aServerSavedWithTlsUsesTlsWhenNamedByItsAddressToo() {
        Target target = new Target(
                        "saved",
                        server.addresses().getFirst().address(),
                        server.observerAddress().orElseThrow())
                .with(new ClientTls.CaFile(files.certificate()));
        Profile profile = Profile.of(target, "", ProfileMarks.NONE, TokenStorage.NONE);
        assertThat(settings.save(Settings.DEFAULT.with(new Profiles(List.of(profile)))))
                .isEmpty();

        assertThat(run("acquire", "k", "--lease", "600")).isZero();
        assertThat(run("keys")).isZero();
        assertThat(out.toString()).contains("k");
        assertThat(run("acquire", "k", "--tls")).isEqualTo(ExitCode.NO_CONNECTION.number());
    }

    @ParameterizedTest
    @ValueSource(strings = {"acquire k --wait 60", "keys", "force-release k --yes --token 1"})
    void trustingAnyCertificateWarnsOnce(String line) {
        run((line + " --tls-insecure").split(" "));
        assertThat(err.toString().lines().filter(one -> one.contains("warning")))
                .singleElement()
                .asString()
                .contains("--tls-insecure", "anybody can pretend");
    }

    @ParameterizedTest
    @ValueSource(strings = {"acquire k --wait 60", "keys", "force-release k --yes --token 1"})
    void aCertificateThatTheSystemDoesNotTrustIsReportedAtOnce(String line) {
        assertThat(run((line + " --tls").split(" "))).isEqualTo(ExitCode.NO_CONNECTION.number());
        assertThat(err.toString().lines())
                .singleElement()
                .asString()
                .contains("127.0.0.1:", "an untrusted authority, CN=server", "CA file");
    }

    @ParameterizedTest
    @ValueSource(strings = {"acquire k --wait 0", "keys"})
    @Tag("slow")
    void connectingWithoutTlsFailsWithAHintToUseTls(String line) {
        assertThat(run(line.split(" "))).isEqualTo(ExitCode.NO_CONNECTION.number());
        assertThat(err.toString().lines())
                .singleElement()
                .asString()
                .contains("127.0.0.1:")
                .containsIgnoringCase("connect with TLS");
    }

    @Test
    void anInvalidCaFileIsRejected() {
        assertThat(run("acquire", "k", "--tls-ca", folder.resolve("missing.pem").toString()))
                .isEqualTo(ExitCode.USAGE.number());
        assertThat(err.toString().lines()).singleElement().asString().contains("missing.pem does not exist");
    }

    @Test
    void theTlsOptionsAreMutuallyExclusive() {
        assertThat(run("acquire", "k", "--tls", "--tls-insecure")).isEqualTo(ExitCode.USAGE.number());
    }

    private int run(String... arguments) {
        List<String> all = new ArrayList<>(List.of(arguments));
        all.addAll(List.of("--server", server.addresses().getFirst().address().toString()));
        if (!arguments[0].equals("acquire") && !arguments[0].equals("release")) {
            all.addAll(
                    List.of("--observer", server.observerAddress().orElseThrow().toString()));
        }
        return CommandLines.run(new PrintWriter(out, true), new PrintWriter(err, true), all.toArray(String[]::new));
    }
}
