package io.ticketing.app.drills.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ticketing.protocol.IdentityFingerprint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterIdentityTest {
    @TempDir
    private Path directory;

    @Test
    void aRestartedClusterKeepsItsFingerprint() throws IOException {
        IdentityFingerprint first = ClusterIdentity.loadOrCreate(directory);

        assertThat(ClusterIdentity.loadOrCreate(directory)).isEqualTo(first).isNotEqualTo(ClusterIdentity.random());
    }

    @Test
    void anUnreadableFingerprintFileIsReportedAndKept() throws IOException {
        Path file = Files.writeString(directory.resolve("identity-fingerprint.txt"), "half");

        assertThatThrownBy(() -> ClusterIdentity.loadOrCreate(directory))
                .isInstanceOf(IOException.class)
                .hasMessageContaining(file.toString())
                .hasMessageContaining("TICKETING_IDENTITY_FINGERPRINT");
        assertThat(file).hasContent("half");
    }
}
