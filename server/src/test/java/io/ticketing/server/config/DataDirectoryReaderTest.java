package io.ticketing.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DataDirectoryReaderTest {
    @TempDir
    private Path folder;

    @Test
    void aSingleServerHasNoLogUnlessADirectoryIsNamed() throws IOException {
        assertThat(valid(read("", Map.of())).log()).isEmpty();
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
