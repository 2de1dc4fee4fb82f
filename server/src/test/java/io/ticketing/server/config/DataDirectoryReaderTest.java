package io.ticketing.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ticketing.server.raft.DataDirectory;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DataDirectoryReaderTest {
    @TempDir
    private Path folder;

    @Test
    void aPlainServerKeepsItsLocksAndHistoryInAFolderOfItsPort() throws IOException {
        ServerConfig config = valid(read("listen: 0.3=127.0.0.1:6000", home()));

        assertThat(config.log()).hasValueSatisfying(log -> {
            assertThat(log.dataDirectory()).isEqualTo(state("single-6000"));
            assertThat(log.isPlainServer()).isTrue();
        });
        assertThat(config.historyDirectory()).contains(state("single-6000/history"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"keep-locks: on", "data-dir: locks", "data-dir: locks\nkeep-locks: off"})
    void withTheseSettingsEveryReplyWaitsForTheDisk(String yaml) throws IOException {
        assertThat(valid(read(yaml, home())).log().orElseThrow().isPlainServer())
                .isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"keep-locks: off", "listen: 0.3=127.0.0.1:0"})
    void withTheseSettingsAServerStaysInMemory(String yaml) throws IOException {
        ServerConfig config = valid(read(yaml, home()));

        assertThat(config.log()).isEmpty();
        assertThat(config.historyDirectory()).isEmpty();
    }

    @Test
    void theFlagForMemoryOverridesTheEnvironmentButContradictsAnotherFlag() {
        ServerFlags inMemory = ServerFlags.NONE.with(ServerSettings.IN_MEMORY, "on");
        Map<String, String> image = Map.of("TICKETING_KEEP_LOCKS", "on");

        assertThat(valid(ServerConfigReader.read(Optional.empty(), image, inMemory))
                        .log())
                .isEmpty();
        assertThat(problemOf(ServerConfigReader.read(
                        Optional.empty(), image, inMemory.with(ServerSettings.DATA_DIRECTORY, "locks"))))
                .contains("--in-memory", "contradicts");
    }

    @ParameterizedTest
    @ValueSource(strings = {"history: {dir: off}", "observer: off"})
    void aServerCanBeToldToStoreNoHistory(String yaml) throws IOException {
        assertThat(valid(read(yaml, home())).historyDirectory()).isEmpty();
    }

    @Test
    void addingOrDroppingKeepLocksKeepsTheDirectory() throws IOException {
        assertThat(run(6000, "")).isEqualTo(state("single-6000"));
        assertThat(run(6000, "keep-locks: on")).isEqualTo(state("single-6000"));
        assertThat(run(6000, "")).isEqualTo(state("single-6000"));
        assertThat(run(7000, "keep-locks: on")).isEqualTo(state("single"));
        assertThat(run(8000, "")).isEqualTo(state("single-8000"));
        assertThat(run(7000, "")).isEqualTo(state("single"));
        assertThat(run(6000, "")).isEqualTo(state("single-6000"));
    }

    @Test
    void aServerWithKeepLocksKeepsItsDirectoryOnANewPortButTakesNoneFromAPlainServer() throws IOException {
        assertThat(run(6000, "keep-locks: on")).isEqualTo(run(7000, "keep-locks: on"));
        assertThat(run(7000, "")).isEqualTo(state("single"));

        assertThat(problemOf(read("keep-locks: on", home()))).contains("[7000]", "--data-dir");
    }

    @Test
    void aPlainServerGoesOnWithTheDirectoryOfAnOlderReleaseOnceThatHasStopped() throws IOException {
        Path lock = Files.createDirectories(state("single")).resolve("node.lock");
        try (FileChannel stopping = FileChannel.open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                FileLock _ = stopping.lock()) {
            assertThatThrownBy(() -> run(6000, "")).hasMessageContaining("in use by another process");
        }

        assertThat(run(6000, "")).isEqualTo(state("single"));
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "A link needs special rights on Windows.")
    void aDirectoryWhoseVolumeIsMissingIsNotPassedOver() throws IOException {
        Files.createDirectory(folder.resolve("ticketing"));
        Files.createSymbolicLink(state("single"), folder.resolve("volume"));

        assertThatThrownBy(() -> run(6000, "")).hasMessageContaining("repair the link");
    }

    @Test
    void aServerThatHasGainedKeepLocksKeepsItsDirectoryOnANewPortAndBackAgain() throws IOException {
        Path first = run(6000, "");
        run(6000, "keep-locks: on");

        assertThat(run(7000, "keep-locks: on")).isEqualTo(first);
        assertThat(run(6000, "keep-locks: on")).isEqualTo(first);
    }

    @Test
    void aServerWithKeepLocksThatMovesToThePortOfAPlainOneDoesNotLoseItsDirectory() throws IOException {
        Path tried = run(5225, "");
        Path own = run(6000, "keep-locks: on");

        assertThat(problemOf(read("keep-locks: on", home()))).contains(own + " or in " + tried);
    }

    @Test
    void aPlainServerOnThePortThatAnotherHasLeftNeitherTakesItsDirectoryNorIgnoresIt() throws IOException {
        Path moved = run(6000, "keep-locks: on");
        run(7000, "keep-locks: on");

        assertThat(problemOf(read("listen: 0.3=127.0.0.1:6000", home())))
                .contains(moved + " may have", "[7000]", "create the empty directory " + state("single-6000"));

        Files.createDirectory(state("single-6000"));
        assertThat(run(6000, "")).isEqualTo(state("single-6000"));
        assertThat(run(7000, "keep-locks: on")).isEqualTo(moved);
    }

    @ParameterizedTest
    @ValueSource(strings = {"keep-locks: on", ""})
    void anEarlierPlainRunDoesNotHideTheDirectoryOfAnOlderRelease(String yaml) throws IOException {
        Path plain = run(5225, "");
        Path older = Files.createDirectory(state("single"));

        assertThat(problemOf(read(yaml, home()))).contains(older + " or in " + plain, "--data-dir");
    }

    @Test
    void aServerKeepsItsDirectoryWhileItsListenersChangeOneByOne() throws IOException {
        Path first = run(6000, "");

        assertThat(run("listen: [0.4=127.0.0.1:7000, 0.3=127.0.0.1:6000]")).isEqualTo(first);
        assertThat(run(7000, "")).isEqualTo(first);
    }

    @Test
    void aServerWithThePortsOfTwoOthersDoesNotChooseBetweenTheirLocks() throws IOException {
        Path one = run(6000, "");
        Path other = run(7000, "");

        assertThat(problemOf(read("listen: [0.4=127.0.0.1:7000, 0.3=127.0.0.1:6000]", home())))
                .contains(one.toString(), other.toString());
    }

    @Test
    void withoutAUsableDirectoryBothWaysOutAreNamed() throws IOException {
        Files.createFile(folder.resolve("ticketing"));
        ClusterConfig log = valid(read("", home())).log().orElseThrow();

        assertThatThrownBy(() -> DataDirectory.open(log)).hasMessageContainingAll("--data-dir", "--in-memory");
    }

    private Path run(int port, String yaml) throws IOException {
        return run("listen: 0.3=127.0.0.1:" + port + "\n" + yaml);
    }

    /** Claims the directory as a start does. */
    private Path run(String yaml) throws IOException {
        ClusterConfig log = valid(read(yaml, home())).log().orElseThrow();
        DataDirectory.open(log).close();
        return log.dataDirectory();
    }

    private Map<String, String> home() {
        return Map.of("XDG_STATE_HOME", folder.toString());
    }

    private Path state(String name) {
        return folder.resolve("ticketing").resolve(name);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"data-dir: locks\nconsecutive-tokens: on", "cluster: {data-dir: locks, consecutive-tokens: on}"})
    void theFileNamesItAtTheTopOrUnderItsOlderKey(String yaml) throws IOException {
        ServerConfig config = valid(read(yaml, Map.of()));

        assertThat(config.cluster()).isEmpty();
        assertThat(config.log()).hasValueSatisfying(log -> {
            assertThat(log.isSingleServer()).isTrue();
            assertThat(log.dataDirectory()).isEqualTo(folder.resolve("locks"));
            assertThat(log.consecutiveTokens()).isTrue();
        });
    }

    @Test
    void bothKeysAtOnceAreRefused() throws IOException {
        assertThat(problemOf(read("data-dir: a\ncluster: {data-dir: b}", Map.of())))
                .contains("server.yaml:2", "Keep only one");
    }

    @Test
    void theVariableNamesADirectoryThatServersShare() throws IOException {
        assertThat(valid(read("", Map.of("TICKETING_DATA_DIR", folder.toString())))
                        .log())
                .map(ClusterConfig::dataDirectory)
                .contains(folder.resolve("single"));
    }

    /**
     * The container image and the sample file turn keep-locks on for all their users, so it must not change an existing
     * data directory.
     */
    @Test
    void keepLocksGivesASingleServerADirectoryAndMovesNobodysData() throws IOException {
        Map<String, String> image = Map.of("TICKETING_KEEP_LOCKS", "on", "XDG_STATE_HOME", folder.toString());
        String node = "cluster: {self: '127.0.0.1:1', peers: '127.0.0.1:1,127.0.0.1:2,127.0.0.1:3'}";

        assertThat(directoryOf(read("", image))).isEqualTo(folder.resolve("ticketing/single"));
        assertThat(directoryOf(read("data-dir: locks", image))).isEqualTo(folder.resolve("locks"));
        assertThat(directoryOf(read(node, image))).isEqualTo(folder.resolve("ticketing/127.0.0.1-1"));
    }

    private static Path directoryOf(ConfigOutcome outcome) {
        return valid(outcome).log().orElseThrow().dataDirectory();
    }

    private ConfigOutcome read(String yaml, Map<String, String> environment) throws IOException {
        Path file = Files.writeString(folder.resolve("server.yaml"), yaml);
        return ServerConfigReader.read(Optional.of(file), environment, ServerFlags.NONE);
    }

    private static ServerConfig valid(ConfigOutcome outcome) {
        assertThat(outcome).isInstanceOf(ConfigOutcome.Valid.class);
        return ((ConfigOutcome.Valid) outcome).config();
    }

    private static String problemOf(ConfigOutcome outcome) {
        assertThat(outcome).isInstanceOf(ConfigOutcome.Invalid.class);
        return ((ConfigOutcome.Invalid) outcome).problems().toString();
    }
}
