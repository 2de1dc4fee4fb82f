package io.ticketing.app.system.interop;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.server.config.TlsFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;

/** Creates certificates by running the commands in {@code docs/tls.md}. */
public final class ManualCertificates {
    private ManualCertificates() {}

    /**
     * Runs the commands in this directory, with loopback as the node's address, and returns the certificate for a
     * single server.
     */
    public static TlsFiles makeIn(Path directory) throws IOException, InterruptedException {
        Run.needs(Run.of(60, "sh", "-c", "openssl version | grep '^OpenSSL [3-9]'"), "OpenSSL 3");
        String commands = Files.readString(Path.of("../..", "docs", "tls.md"))
                .replace("\\\n", "")
                .replace("10.0.0.1", "127.0.0.1")
                .lines()
                .filter(line -> line.startsWith("openssl "))
                .collect(Collectors.joining("\n"));
        Run run = Run.of(60, "sh", "-ec", "cd \"$0\"\n" + commands, directory.toString());
        assertThat(run.exitCode()).as(run.output()).isZero();
        return new TlsFiles(directory.resolve("cert.pem"), directory.resolve("key.pem"));
    }
}
