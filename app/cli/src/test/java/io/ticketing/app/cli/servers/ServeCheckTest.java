package io.ticketing.app.cli.servers;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import io.ticketing.app.cli.CommandLines;
import io.ticketing.app.cli.base.ExitCode;
import io.ticketing.testing.TestPorts;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServeCheckTest {
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @TempDir
    private Path folder;

    private int check(String... arguments) {
        List<String> all = new ArrayList<>(List.of("serve", "--check"));
        all.addAll(List.of(arguments));
        return CommandLines.run(new PrintWriter(out, true), new PrintWriter(err, true), all.toArray(String[]::new));
    }

    private List<String> lines(String mark) {
        return out.toString()
                .lines()
                .filter(line -> line.startsWith(mark + " "))
                .toList();
    }

    @Test
    void aValidConfigurationIsConfirmedItemByItem() {
        int code = check(
                "--listen", "0.3=127.0.0.1:0", "--observer", "off", "--metrics", "0", "--limit", "CONNECTIONS=10");
        assertThat(code).isZero();
        assertThat(lines("ok")).hasSize(7).anyMatch(line -> line.contains("enough for 10 connections"));
        assertThat(out.toString())
                .endsWith("The server would start. Its stored locks, if it has any, were not checked.\n");
        assertThat(err.toString()).isEmpty();
    }

    @Test
    void everyInvalidSettingIsReportedOnItsOwnLine() {
        assertThat(check("--listen", "0.9=127.0.0.1:1", "--metrics", "x", "--observer", "127.0.0.1:70000"))
                .isEqualTo(ExitCode.USAGE.number());
        assertThat(lines("WRONG"))
                .hasSize(3)
                .allSatisfy(line -> assertThat(line).contains("settings", "--"));
        assertThat(out.toString()).endsWith("The server would not start: 3 errors.\n");
    }

    @Test
    void aTableOfNamesIsAnErrorIfItCannotBeReadAndAWarningIfARowIsSkipped() throws Exception {
        Path names = folder.resolve("names.yaml");
        String[] arguments = {"--listen=0.3=127.0.0.1:0", "--observer=off", "--names=" + names};

        assertThat(check(arguments)).isEqualTo(ExitCode.USAGE.number());
        assertThat(lines("WRONG")).singleElement().asString().contains("--names " + names);

        Files.writeString(names, "- {service: billing, prefix: pay}\n- {pattern: job, use: nonsense}\n");
        assertThat(check(arguments)).isZero();
        assertThat(lines("warn")).anyMatch(line -> line.contains("--names " + names));
    }

    @Test
    void aPortInUseIsNamedWithItsFlagAndTheOthersAreStillChecked() throws Exception {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String address = "127.0.0.1:" + taken.getLocalPort();
            assertThat(check("--listen", "0.3=" + address, "--observer", "127.0.0.1:0"))
                    .isEqualTo(ExitCode.USAGE.number());
            assertThat(lines("WRONG"))
                    .singleElement()
                    .asString()
                    .contains("the 0.3 listener on " + address, "the port is in use", "--listen 0.3=HOST:PORT");
            assertThat(lines("ok")).anyMatch(line -> line.contains("the observer port"));
        }
    }

    private String[] certificate(Instant end) throws Exception {
        X509Bundle bundle = new CertificateBuilder()
                .ecp256()
                .subject("CN=server")
                .notBefore(Instant.now().minus(100, ChronoUnit.DAYS))
                .notAfter(end)
                .setIsCertificateAuthority(true)
                .buildSelfSigned();
        Path certificate = Files.writeString(folder.resolve("server.pem"), bundle.getCertificatePathPEM());
        Path key = Files.writeString(folder.resolve("server.key"), bundle.getPrivateKeyPEM());
        return new String[] {
            "--listen",
            "0.3=127.0.0.1:0",
            "--observer",
            "off",
            "--tls-certificate",
            certificate.toString(),
            "--tls-key",
            key.toString()
        };
    }

    @Test
    void anExpiredCertificateIsAnErrorAndOneThatExpiresSoonIsAWarning() throws Exception {
        assertThat(check(certificate(Instant.now().minus(1, ChronoUnit.DAYS)))).isEqualTo(ExitCode.USAGE.number());
        assertThat(lines("WRONG")).singleElement().asString().contains("CN=server expired on ");
        assertThat(check(certificate(Instant.now().plus(5, ChronoUnit.DAYS)))).isZero();
        assertThat(lines("warn"))
                .filteredOn(line -> line.contains("CN=server expires on "))
                .hasSize(1);
    }

    private String[] node(Path data) throws Exception {
        int[] ports = IntStream.generate(() -> TestPorts.next().port()).limit(6).toArray();
        String peers = "127.0.0.1:" + ports[0] + ",127.0.0.1:" + ports[1] + ",127.0.0.1:" + ports[2];
        String raft = "127.0.0.1:" + ports[3] + ",127.0.0.1:" + ports[4] + ",127.0.0.1:" + ports[5];
        return new String[] {
            "--self",
            "127.0.0.1:" + ports[0],
            "--peers",
            peers,
            "--raft",
            raft,
            "--data-dir",
            data.toString(),
            "--observer",
            "off"
        };
    }

    @Test
    void aFirstNodePassesAlthoughNoPeerAnswersAndNothingIsCreated() throws Exception {
        Path data = folder.resolve("new");
        assertThat(check(node(data))).isZero();
        assertThat(lines("ok")).anyMatch(line -> line.contains("the raft port"));
        assertThat(lines("warn")).singleElement().asString().contains("no other node answers");
        assertThat(data).doesNotExist();
    }

    @Test
    void aDataDirectoryThatIsAFileOrAnotherNodesOrInUseIsAnError() throws Exception {
        assertThat(check(node(Files.writeString(folder.resolve("file"), "")))).isEqualTo(ExitCode.USAGE.number());
        assertThat(lines("WRONG").getFirst()).contains("data directory", "--data-dir");

        Path others = Files.createDirectory(folder.resolve("others"));
        Files.writeString(others.resolve("node.txt"), "slot 2 of cluster x\n");
        assertThat(check(node(others))).isEqualTo(ExitCode.USAGE.number());
        assertThat(out.toString()).contains("belongs to slot 2 of cluster x");

        Path used = Files.createDirectory(folder.resolve("used"));
        try (FileChannel channel = FileChannel.open(
                        used.resolve("node.lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                var _ = channel.lock()) {
            assertThat(check(node(used))).isEqualTo(ExitCode.USAGE.number());
            assertThat(out.toString()).contains("is in use by another process");
        }
    }

    @Test
    void theHistoryDirectoryIsCheckedButNotCreated() throws Exception {
        Path above = folder.resolve("above");
        String[] flags = {
            "--listen",
            "0.3=127.0.0.1:0",
            "--observer",
            "127.0.0.1:0",
            "--history",
            above.resolve("past").toString()
        };
        assertThat(check(flags)).isZero();
        assertThat(lines("ok")).anyMatch(line -> line.contains("past can be used"));
        assertThat(above).doesNotExist();

        Files.createFile(above);
        assertThat(check(flags)).isZero();
        assertThat(lines("warn"))
                .anyMatch(line ->
                        line.contains(above + " is not a writable directory; choose another one with --history."));
    }
}
