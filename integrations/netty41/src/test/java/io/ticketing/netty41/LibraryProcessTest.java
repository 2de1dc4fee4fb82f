package io.ticketing.netty41;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import io.ticketing.protocol.ClientToken;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.WireVersion;
import io.ticketing.server.StartOutcome;
import io.ticketing.server.TicketingServer;
import io.ticketing.server.config.Listener;
import io.ticketing.server.config.LockLimits;
import io.ticketing.server.config.ServerConfig;
import io.ticketing.server.config.TlsFiles;
import io.ticketing.testing.ChildJvm;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Runs {@link Application} in a separate process. The server's host name has two addresses, and nothing listens on the
 * first.
 */
@Tag("slow")
class LibraryProcessTest {
    private static final String HOST = "locks.test";
    private static final HostPort FREE = new HostPort("127.0.0.1", 0);
    private static final ServerConfig PLAIN = new ServerConfig(
            List.of(new Listener(WireVersion.V0_3, FREE), new Listener(WireVersion.V0_4, FREE)),
            Optional.of(FREE),
            LockLimits.DEFAULT,
            ClientToken.NONE);

    @TempDir
    private Path folder;

    @Test
    void locksAndTheObserverWorkOnNetty41() throws Exception {
        assertWorks(NettyVersion.V4_1, PLAIN);
    }

    @Test
    void locksAndTheObserverWorkOnNetty42() throws Exception {
        assertWorks(NettyVersion.V4_2, PLAIN);
    }

    @ParameterizedTest
    @EnumSource
    void locksAndTheObserverWorkOverTls(NettyVersion netty) throws Exception {
        assertWorks(netty, PLAIN.withTls(certificateFor(HOST)));
    }

    /** Netty 4.1 does not check host names unless it is told to. */
    @ParameterizedTest
    @EnumSource
    void aCertificateForAnotherHostIsRefused(NettyVersion netty) throws Exception {
        List<String> lines = run(netty, PLAIN.withTls(certificateFor("other.test")));

        assertThat(lines.subList(1, lines.size()))
                .hasSize(4)
                .allMatch(line -> line.contains("it is for other.test, not for " + HOST));
    }

    private void assertWorks(NettyVersion netty, ServerConfig config) throws Exception {
        assertThat(run(netty, config))
                .containsExactly(
                        "Netty " + netty.label,
                        "holding order:2",
                        "observed 1 key",
                        "holding order:3",
                        "observed 1 key");
        // MacAddressUtil must not be loaded, because it logs a warning on a machine that has no hardware address.
        assertThat(Files.readAllLines(folder.resolve("classes.log")))
                .anyMatch(line -> line.contains("io.netty.channel.AbstractChannel "))
                .noneMatch(line -> line.contains("MacAddressUtil"));
    }

    private TlsFiles certificateFor(String host) throws Exception {
        X509Bundle bundle = new CertificateBuilder()
                .ecp256()
                .subject("CN=" + host)
                .addSanDnsName(host)
                .notBefore(Instant.now().minus(Duration.ofDays(1)))
                .notAfter(Instant.now().plus(Duration.ofDays(300)))
                .setIsCertificateAuthority(true)
                .buildSelfSigned();
        return new TlsFiles(
                Files.writeString(folder.resolve("server.pem"), bundle.getCertificatePEM()),
                Files.writeString(folder.resolve("server.key"), bundle.getPrivateKeyPEM()));
    }

    /** Returns what the application printed and logged. */
    private List<String> run(NettyVersion netty, ServerConfig config) throws Exception {
        try (TicketingServer server = ((StartOutcome.Started) TicketingServer.start(config)).server()) {
            List<String> command = java(netty);
            command.add(config.tls().map(tls -> tls.certificate().toString()).orElse("plain"));
            command.add(HOST + ":" + server.observerAddress().orElseThrow().port());
            server.addresses()
                    .forEach(listener ->
                            command.add(HOST + ":" + listener.address().port()));
            Path output = folder.resolve("output");
            Path errors = folder.resolve("errors");
            Process process = new ProcessBuilder(command)
                    .directory(folder.toFile())
                    .redirectOutput(output.toFile())
                    .redirectError(errors.toFile())
                    .start();
            try {
                assertThat(process.waitFor(3, TimeUnit.MINUTES)).isTrue();
                assertThat(process.exitValue()).as(Files.readString(errors)).isZero();
                // On a busy machine, the first handshake takes long enough to be logged as an outage.
                return Files.readAllLines(output).stream()
                        .filter(line -> !line.contains(" The lock service has been unavailable for about ")
                                && !line.contains(" The lock service is available again "))
                        .toList();
            } finally {
                process.destroyForcibly();
            }
        }
    }

    private List<String> java(NettyVersion netty) throws Exception {
        Files.writeString(folder.resolve("hosts"), "127.0.0.2 " + HOST + "\n127.0.0.1 " + HOST + "\n");
        return ChildJvm.of(Application.class)
                .withOptions(
                        "-XX:+UseSerialGC",
                        "-Xlog:class+load:file=classes.log",
                        "-Djdk.net.hosts.file=hosts",
                        "-Dlogback.configurationFile=" + System.getProperty("logback.configurationFile"))
                .withClassPath(netty.classPath())
                .command();
    }
}
