package io.ticketing.server.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.IdentityFingerprint;
import io.ticketing.protocol.WireVersion;
import io.ticketing.server.config.ClusterConfig;
import io.ticketing.server.config.ClusterConfigs;
import io.ticketing.server.config.ClusterNode;
import io.ticketing.server.net.TransientStartException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DataDirectoryTest {
    @TempDir
    private Path directory;

    private ClusterConfig node(int slot) {
        HostPort port = new HostPort("127.0.0.1", 1);
        ClusterNode node = new ClusterNode(Map.of(WireVersion.V0_4, port), port, port);
        return ClusterConfigs.plain(
                slot, List.of(node, node, node), directory, IdentityFingerprint.parse("ef".repeat(32)));
    }

    @Test
    void theDirectoryBelongsToTheNodeThatFirstOpenedIt() throws IOException {
        DataDirectory.open(node(0)).close();
        DataDirectory.open(node(0)).close();

        assertThatThrownBy(() -> DataDirectory.open(node(1)))
                .isInstanceOf(IOException.class)
                .hasMessageContainingAll("belongs to slot 0 of cluster", "Do not delete it", "--peers")
                .hasMessageNotContaining("away");
    }

    @Test
    void aDirectoryThatCannotBeCreatedIsATransientFailure() throws IOException {
        directory = Files.createFile(directory.resolve("no-mount-yet")).resolve("data");

        assertThatThrownBy(() -> DataDirectory.open(node(0)))
                .isInstanceOf(TransientStartException.class)
                .hasMessageContaining("it needs that directory");
    }

    @Test
    void anOwnerFileEmptiedByAPowerFailureIsRewritten() throws IOException {
        DataDirectory.open(node(0)).close();
        Path name = directory.resolve("node.txt");
        String written = Files.readString(name);
        Files.writeString(name, "");

        assertThat(DataDirectory.problemOf(node(0))).isEmpty();
        DataDirectory.open(node(0)).close();
        assertThat(name).hasContent(written);
    }

    @Test
    void anOwnerFileSavedByAnEditorStillMatches() throws IOException {
        DataDirectory.open(node(0)).close();
        Path name = directory.resolve("node.txt");
        Files.writeString(name, "\uFEFF" + Files.readString(name).replace("\n", "\r\n"));

        assertThat(DataDirectory.problemOf(node(0))).isEmpty();
    }

    @Test
    void aDamagedOwnerFileIsReportedWithItsPath() throws IOException {
        Path name = Files.write(directory.resolve("node.txt"), new byte[] {'s', (byte) 0xFF});

        assertThat(DataDirectory.problemOf(node(0))).get().asString().contains(name.toString(), "delete that file");
    }

    @Test
    void aNodeWhoseAddressHasChangedDoesNotStartEmptyBesideItsData() throws IOException {
        DataDirectory.open(namedAfter(5225)).close();
        ClusterConfig moved = namedAfter(6225);
        assertThat(DataDirectory.problemOf(moved)).as("while there are none").isEmpty();
        run(namedAfter(5225));

        assertThat(DataDirectory.problemOf(moved))
                .get()
                .asString()
                .contains("data is in " + directory.resolve("db7-5225"));
        assertThatThrownBy(() -> DataDirectory.open(moved)).hasMessageContaining("Rename");
        assertThat(DataDirectory.problemOf(ClusterConfigs.joining(moved))).isEmpty();
        Files.move(directory.resolve("db7-5225"), moved.dataDirectory());
        DataDirectory.open(moved).close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"db7-5225.old", "db7-5225-2", "db7-5225.2026-03-02", "db7-5225_bak-2026", "old-db7-5225"})
    void aBackupDirectoryDoesNotPreventTheStart(String name) throws IOException {
        run(namedAfter(5225));
        Files.move(directory.resolve("db7-5225"), directory.resolve(name));

        assertThat(DataDirectory.problemOf(namedAfter(5225))).isEmpty();
    }

    private static void run(ClusterConfig node) throws IOException {
        DataDirectory.open(node).close();
        Files.createFile(Files.createDirectories(NodeFiles.of(node).log()).resolve("log_inprogress_0"));
    }

    private ClusterConfig namedAfter(int port) {
        HostPort address = new HostPort("db7", port);
        ClusterNode node = new ClusterNode(Map.of(WireVersion.V0_4, address), address, address);
        return ClusterConfigs.plain(
                0, List.of(node, node, node), directory.resolve("db7-" + port), node(0).fingerprint());
    }
}
