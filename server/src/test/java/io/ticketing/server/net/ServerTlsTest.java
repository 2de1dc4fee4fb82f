package io.ticketing.server.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.server.config.TlsFiles;
import io.ticketing.server.endtoend.LogLines;
import io.ticketing.server.tls.Pki;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests, check by check, when a server reloads its certificate. */
class ServerTlsTest {
    private static final int MANY = 5;

    @TempDir
    private Path directory;

    private Pki pki;
    private TlsFiles files;
    private ServerTls tls;
    private LogLines log;

    @BeforeEach
    void open() throws Exception {
        pki = new Pki(directory);
        files = pki.write("server", pki.issue(Pki.ofLoopback()));
        tls = ServerTls.open(files);
        log = new LogLines();
    }

    @AfterEach
    void close() {
        log.close();
        tls.close();
    }

    @Test
    void nothingIsReadWhileNothingChanges() {
        look(MANY);
        assertThat(log.lines()).isEmpty();
    }

    @Test
    @Tag("slow")
    void aFailedCheckIsLoggedAndChecksContinue() {
        AtomicInteger looks = new AtomicInteger();
        tls.watch(() -> {
            if (looks.incrementAndGet() == 1) {
                throw new IllegalStateException("once");
            }
        });

        await().until(() -> looks.get() > 1);
        assertThat(log.lines()).singleElement().asString().contains("once");
    }

    @Test
    void aRenewedPairIsLoadedOnceAfterItStopsChanging() throws Exception {
        pki.write("server", pki.issue(Pki.ofLoopback()));
        look(1);
        assertThat(log.lines()).isEmpty();
        look(MANY);
        assertThat(log.lines()).singleElement().asString().contains("renewed certificate", "in use");
    }

    @Test
    void aHalfWrittenPairIsNotLoaded() throws Exception {
        TlsFiles next = pki.write("next", pki.issue(Pki.ofLoopback()));
        Files.move(next.certificate(), files.certificate(), StandardCopyOption.REPLACE_EXISTING);
        look(1);
        Files.move(next.key(), files.key(), StandardCopyOption.REPLACE_EXISTING);
        look(MANY);
        assertThat(log.lines()).singleElement().asString().contains("renewed certificate", "in use");
    }

    @Test
    void aMissingFileIsLoggedOnceAndTheCertificateStays() throws Exception {
        Files.delete(files.key());
        look(MANY);
        assertThat(log.lines())
                .singleElement()
                .asString()
                .contains("keeping the previous certificate", files.key() + " does not exist");
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "The test needs POSIX file permissions.")
    void aPermissionChangeTriggersAReload() throws Exception {
        Files.setPosixFilePermissions(files.key(), PosixFilePermissions.fromString("r--------"));
        look(MANY);
        assertThat(log.lines()).singleElement().asString().contains("renewed certificate", "in use");
    }

    private void look(int times) {
        for (int i = 0; i < times; i++) {
            tls.checkForRenewal();
        }
    }
}
