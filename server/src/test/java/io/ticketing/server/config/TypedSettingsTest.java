package io.ticketing.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ticketing.file.UserFolders;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.WireVersion;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the various ways in which users type settings. Nothing is bound or connected. */
class TypedSettingsTest {
    private static final String NODE = "cluster:\n  self: 6831\n  peers: 6831,6832,6833\n";

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource({"1, true", "YES, true", "on, true", "true, true", "0, false", "no, false", "Off, false", "false, false"
    })
    void aSwitchReadsTheUsualWordsInTheFileAndInTheEnvironment(String word, boolean isOn) throws IOException {
        String key = NODE + "  consecutive-tokens: ";

        assertThat(cluster(key + word, Map.of()).consecutiveTokens()).isEqualTo(isOn);
        assertThat(cluster(key + !isOn, Map.of("TICKETING_CONSECUTIVE_TOKENS", word))
                        .consecutiveTokens())
                .isEqualTo(isOn);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"debug_mode", "TICKETING_CONSECUTIVE_TOKENS", "TICKETING_LOG_FORMAT", "TICKETING_LOG_LEVEL"})
    void aWordThatASettingDoesNotKnowIsReported(String variable) {
        var outcome = (ConfigOutcome.Invalid)
                ServerConfigReader.read(Optional.empty(), Map.of(variable, "maybe"), ServerFlags.NONE);

        assertThat(outcome.problems())
                .singleElement()
                .asString()
                .startsWith(variable + ": ")
                .endsWith("not \"maybe\".");
    }

    @Test
    void aTrailingCommaAfterAListenerIsIgnored() throws IOException {
        assertThat(read("listen:\n  - 0.3=6811,\n  - 0.4=6812", Map.of()).listeners())
                .extracting(listener -> listener.address().port())
                .containsExactly(6811, 6812);
    }

    @ParameterizedTest
    @ValueSource(strings = {"OFF", "Off", "false", "no", "' off '"})
    void offIsCaseInsensitiveForAPort(String off) throws IOException {
        ServerConfig config = read("observer: " + off + "\nmetrics: " + off, Map.of());
        assertThat(config.observer()).isEmpty();
        assertThat(config.metrics()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"6811", "http://127.0.0.1:6811/", "127.0.0.1 :6811"})
    void everySettingReadsTheSameAddresses(String typed) throws IOException {
        HostPort meant = new HostPort("127.0.0.1", 6811);
        assertThat(read("observer: " + typed, Map.of()).observer()).contains(meant);
        assertThat(read("metrics: " + typed, Map.of()).metrics()).contains(meant);
        assertThat(read("listen: 0.3=" + typed, Map.of()).listeners())
                .extracting(Listener::address)
                .containsExactly(meant);
        assertThat(read("", Map.of("socket_bind", typed)).listeners())
                .extracting(Listener::address)
                .containsExactly(meant);
        assertThat(cluster("", Map.of("cluster_self", typed, "cluster_peers", typed + ",6812,6813"))
                        .self()
                        .clients())
                .containsValue(meant);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "LocalHost:6831,127.1:6832,[0:0:0:0:0:0:0:1]:6833",
                "[LocalHost:6831, 127.1:6832, '[0:0:0:0:0:0:0:1]:6833']",
                "http://LocalHost:6831; 127.1:6832 [0:0:0:0:0:0:0:1]:6833,"
            })
    void storedDataAreFoundByTheSpellingOfThePeers(String peers) throws IOException {
        ClusterConfig cluster = cluster("cluster:\n  self: localhost:6831\n  peers: " + peers, Map.of());
        assertThat(cluster.dataDirectory()).hasFileName("LocalHost-6831");
        assertThat(cluster.fingerprint())
                .hasToString("fb74cd175b5a5dbeffbc98a993ec97ac5ba98076ad84fb4eaedc472e729b54cf");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "\n  - 127.0.0.1:6831\n  - 127.0.0.1:6832\n  - 127.0.0.1:6833",
                "\n  - 6831,\n  - 6832,\n  - 6833",
                "[6831, 6832, 6833]",
                "\n    0.3: [6831, 6832, 6833]",
                "\n  - 0.3=6831,6832,6833",
                ">\n    127.0.0.1:6831\n    127.0.0.1:6832\n    127.0.0.1:6833"
            })
    void peersMayBeAYamlList(String peers) throws IOException {
        assertThat(cluster("cluster:\n  self: 6831\n  peers: " + peers, Map.of()))
                .isEqualTo(cluster(NODE, Map.of()));
    }

    @Test
    void aPartialRaftAddressIsCompletedFromItsNode() throws IOException {
        assertThat(cluster("cluster: {self: 6831, peers: [6831, b:6832, c:6833], raft: [7000, 7000, inner]}", Map.of())
                        .nodes())
                .extracting(node -> node.raft().toString())
                .containsExactly("127.0.0.1:7000", "b:7000", "inner:7033");
    }

    @Test
    void aFilePastedWithNoBreakSpacesIsRead() throws IOException {
        assertThat(cluster(NODE.replace(' ', '\u00a0'), Map.of())).isEqualTo(cluster(NODE, Map.of()));
    }

    @Test
    void eachWireAndTheRaftAddressesMayBeAList() throws IOException {
        ClusterNode self = cluster(
                        "cluster: {self: 6832, peers: {0.3: [6831, 6832, 6833], 0.4: [6851, 6852, 6853]}, raft: [6841, 6842, 6843]}",
                        Map.of("TICKETING_IDENTITY_FINGERPRINT", "0".repeat(64)))
                .self();
        assertThat(self.clients()).containsEntry(WireVersion.V0_4, new HostPort("127.0.0.1", 6852));
        assertThat(self.raft()).hasToString("127.0.0.1:6842");
    }

    @ParameterizedTest
    @ValueSource(strings = {"1s..2s", "1..2s", "1000 - 2000 ms", "1 s"})
    void aClustersTimesMayHaveUnits(String range) throws IOException {
        assertThat(cluster(NODE + "  heartbeat-ms: 0,5s\n  election-timeout-ms: " + range, Map.of())
                        .timing())
                .isEqualTo(new ClusterTiming(500, 1_000, 2_000));
    }

    @Test
    void aTildeIsTheHomeFolderInTheFileAndInTheEnvironment() throws IOException {
        Path data = home().resolve("data");
        assertThat(cluster(NODE + "  data-dir: ~/data", Map.of()).dataDirectory())
                .isEqualTo(data);
        assertThat(cluster(NODE, Map.of("TICKETING_DATA_DIR", "~/data")).dataDirectory())
                .isEqualTo(data.resolve("127.0.0.1-6831"));
    }

    @Test
    void dataThatWereStoredInAFolderNamedTildeAreStillFound() throws IOException {
        Path stored = Files.createDirectories(folder.resolve("~/data"));
        assertThat(cluster(NODE + "  data-dir: ~/data", Map.of()).dataDirectory())
                .isEqualTo(stored);
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE"})
    void aFileThatWindowsSavedIsRead(Charset charset) throws IOException {
        Path file = Files.writeString(folder.resolve("windows.yaml"), "\uFEFFobserver: 6811\r\n", charset);
        assertThat(ServerConfigReader.read(Optional.of(file), Map.of(), ServerFlags.NONE))
                .isInstanceOfSatisfying(
                        ConfigOutcome.Valid.class,
                        valid -> assertThat(valid.config().observer()).contains(new HostPort("127.0.0.1", 6811)));
    }

    @Test
    void aPeerWhoseAddressLacksANumberIsNotTakenForAnotherHost() {
        assertThatThrownBy(() -> PeerList.parse("10.0.0.1,10.0.0.2,10.0.3")).hasMessageContaining("four numbers");
    }

    private static Path home() {
        return UserFolders.ofThisProcess().home().orElseGet(() -> Assumptions.abort("This user has no home folder."));
    }

    private ClusterConfig cluster(String yaml, Map<String, String> environment) throws IOException {
        return read(yaml, environment).cluster().orElseThrow();
    }

    private ServerConfig read(String yaml, Map<String, String> more) throws IOException {
        Map<String, String> environment = new HashMap<>(more);
        environment.put("HOME", folder.toString());
        Path file = Files.writeString(folder.resolve("server.yaml"), yaml);
        ConfigOutcome outcome = ServerConfigReader.read(Optional.of(file), environment, ServerFlags.NONE);
        assertThat(outcome).isInstanceOf(ConfigOutcome.Valid.class);
        return ((ConfigOutcome.Valid) outcome).config();
    }
}
