package io.ticketing.app.system.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.cli.testing.Shell;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.platform.log.LogFile;
import io.ticketing.app.system.interop.Run;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs the examples that open the console. */
class ConsoleExamplesTest extends ExampleFixture {
    static Stream<Example> examples() throws IOException {
        return Example.runnable().filter(example -> example.command().equals("console") && !example.isLong());
    }

    static Stream<Example> furtherExamples() throws IOException {
        return Example.runnable().filter(example -> example.command().equals("console") && example.isLong());
    }

    @ParameterizedTest
    @MethodSource("examples")
    void eachExampleOpensAWindowOnItsTarget(Example example) throws Exception {
        shell.needs("xwininfo");
        try (ExampleNodes nodes = new ExampleNodes(directory);
                ExampleTunnels _ =
                        new ExampleTunnels(shell, nodes.plan.addresses().toList())) {
            example.arguments().stream().map(nodes::localized).forEach(arguments::add);
            Target target = new Target("prod-eu", nodes.plan.client(0), nodes.plan.observer(0));
            writeRecordings(target);
            if (arguments.contains("--client-token-file")) {
                nodes.requireTokens(writeToken("--client-token-file"), writeToken("--observer-token-file"));
            }
            if (line().contains(target.name())) {
                saveProfile(target);
            }
            if (line().contains(nodes.plan.addressList())) {
                nodes.plan.slots().forEach(slot -> nodes.startNode(slot, Optional.empty(), /* joins= */ false));
            } else {
                nodes.start(0, line().contains("tls=system") ? nodes.single(0).withTls(tls) : nodes.single(0));
            }
            String title = line().contains(".rec") ? arguments.getLast() : "Ticketing Console";
            await().untilAsserted(() -> assertThat(windows()).doesNotContain(title));

            Process console = shell.start(trustingTheCertificate() + "exec " + line());
            try {
                await().untilAsserted(
                                () -> assertThat(windows()).as(shell.output()).contains(title));
                if (line().contains(target.name()) || line().contains(target.clientText())) {
                    await().untilAsserted(() -> assertThat(log()).contains(target.clientText(), ": live"));
                }
                assertThat(log()).doesNotContain("ERROR");
            } finally {
                Shell.kill(console);
                console.waitFor();
            }
        }
    }

    @ParameterizedTest
    @MethodSource("furtherExamples")
    @Tag("long")
    void eachFurtherExampleOpensAWindowOnItsTarget(Example example) throws Exception {
        eachExampleOpensAWindowOnItsTarget(example);
    }

    private String writeToken(String flag) throws IOException {
        String token = "the-token-of" + flag;
        replace(
                flag,
                Files.writeString(Files.createTempFile(directory, "token", ""), token)
                        .toString());
        return token;
    }

    @Test
    void aMissingDisplayIsReported() throws Exception {
        assertThat(shell.run("unset DISPLAY; ticketing console"))
                .startsWith("ticketing: The console cannot open, because there is no display.");
    }

    /**
     * Returns the shell line that makes the test's certificate the only trusted authority for the processes that the
     * script starts.
     */
    private String trustingTheCertificate() throws Exception {
        KeyStore roots = KeyStore.getInstance("JKS");
        roots.load(null, null);
        try (InputStream pem = Files.newInputStream(tls.certificate());
                OutputStream file = Files.newOutputStream(directory.resolve("roots"))) {
            roots.setCertificateEntry(
                    "test", CertificateFactory.getInstance("X.509").generateCertificate(pem));
            roots.store(file, new char[0]);
        }
        return "export JAVA_TOOL_OPTIONS=-Djavax.net.ssl.trustStore=roots\n";
    }

    private static String windows() throws IOException, InterruptedException {
        return Run.of(60, "xwininfo", "-root", "-tree").output();
    }

    private String log() throws IOException {
        return Files.readString(directory.resolve("home/ticketing/log").resolve(LogFile.NAME));
    }
}
