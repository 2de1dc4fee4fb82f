package io.ticketing.server.config;

import static io.ticketing.server.config.ServerSettings.DATA_DIRECTORY;
import static io.ticketing.server.config.ServerSettings.ELECTION_TIMEOUT;
import static io.ticketing.server.config.ServerSettings.HEARTBEAT;
import static io.ticketing.server.config.ServerSettings.LISTEN;
import static io.ticketing.server.config.ServerSettings.OBSERVER;
import static io.ticketing.server.config.ServerSettings.RAFT;
import static io.ticketing.server.config.ServerSettings.SELF;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.IdentityFingerprint;
import io.ticketing.protocol.WireVersion;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ClusterConfigReaderTest {
    private static final String PEERS = "127.0.0.1:5225,127.0.0.1:5226,127.0.0.1:5227";
    private static final String PEERS_04 = "0.4=127.0.0.1:5235,127.0.0.1:5236,127.0.0.1:5237";
    private static final String FINGERPRINT = "0123456789abcdef".repeat(4);
    private static final Map<String, String> IDENTIFIED =
            Map.of("TICKETING_IDENTITY_FINGERPRINT", FINGERPRINT, "HOME", "/home/ada");

    @TempDir
    Path folder;

    @Test
    void withoutSelfAndPeersAServerIsInSingleMode() {
        assertThat(valid(read(Map.of(), ServerFlags.NONE)).cluster()).isEmpty();
    }

    @Test
    void raftViaOverridesTheAddressesThatANodeDials() {
        ClusterConfig cluster = valid(read(detoured("127.0.0.1:1,127.0.0.1:2,127.0.0.1:3"), ServerFlags.NONE))
                .cluster()
                .orElseThrow();

        assertThat(cluster.self().raft()).isEqualTo(local(5426));
        assertThat(cluster.raftAddressToDial(0)).isEqualTo(local(1));
        assertThat(cluster.raftAddressToDial(1)).isEqualTo(local(5426));
        assertThat(cluster.raftAddressToDial(2)).isEqualTo(local(3));
    }

    @Test
    void raftViaAddressesThatDoNotMatchThePeersAreReported() {
        assertThat(onlyProblem(read(detoured("127.0.0.1:1"), ServerFlags.NONE)))
                .startsWith("TICKETING_RAFT_VIA: ")
                .contains("1 addresses for 3 nodes");
    }

    private static Map<String, String> detoured(String addresses) {
        return Map.of(
                "cluster_self",
                "127.0.0.1:5226",
                "cluster_peers",
                PEERS,
                "TICKETING_RAFT_VIA",
                addresses,
                "HOME",
                "/home/ada");
    }

    @Test
    void theEnvironmentOfADeployedClusterAloneMakesANodeOfIt() {
        ServerConfig config = valid(read(
                Map.of(
                        "cluster_self", "127.0.0.1:5226",
                        "cluster_peers", PEERS,
                        "cluster_heartbeat_ms", "500",
                        "cluster_election_timeout_ms", "2000",
                        "debug_mode", "1",
                        "HOME", "/home/ada"),
                ServerFlags.NONE));

        ClusterConfig cluster = config.cluster().orElseThrow();
        assertThat(config.listeners()).containsExactly(listener("0.3", 5226));
        assertThat(config.observer()).contains(local(5326));
        assertThat(cluster.slot()).isEqualTo(1);
        assertThat(cluster.nodes())
                .containsExactly(node03(5225, 5425, 5325), node03(5226, 5426, 5326), node03(5227, 5427, 5327));
        assertThat(cluster.dataDirectory()).isEqualTo(Path.of("/home/ada/.local/state/ticketing/127.0.0.1-5226"));
        assertThat(cluster.timing()).isEqualTo(new ClusterTiming(500, 2000, 4000));
    }

    @Test
    void socketBindAndServerPortMoveWhereANodeListensAndNotWhereItIsReached() {
        Map<String, String> deployed = with(
                Map.of("cluster_self", "10.0.0.1:5225", "cluster_peers", "10.0.0.1:5225,10.0.0.2:5225,10.0.0.3:5225"),
                "socket_bind",
                "0.0.0.0",
                "TICKETING_CLIENT_TOKEN",
                "secret");

        ServerConfig bound = valid(read(deployed, ServerFlags.NONE));
        ServerConfig boundAndMoved = valid(read(with(deployed, "server_port", "6000"), ServerFlags.NONE));

        assertThat(bound.listeners()).containsExactly(new Listener(WireVersion.V0_3, new HostPort("0.0.0.0", 5225)));
        assertThat(bound.observer()).contains(local(5325));
        assertThat(boundAndMoved.listeners())
                .containsExactly(new Listener(WireVersion.V0_3, new HostPort("0.0.0.0", 6000)));
        assertThat(boundAndMoved.cluster().orElseThrow().self().clients())
                .containsEntry(WireVersion.V0_3, new HostPort("10.0.0.1", 5225));
    }

    @Test
    void flagsMakeANodeOfBothWiresWithTheStandardTimes() {
        ServerConfig config = valid(read(IDENTIFIED, node("127.0.0.1:5227", PEERS, PEERS_04)));

        ClusterConfig cluster = config.cluster().orElseThrow();
        assertThat(config.listeners()).containsExactly(listener("0.3", 5227), listener("0.4", 5237));
        assertThat(cluster.slot()).isEqualTo(2);
        assertThat(cluster.self())
                .isEqualTo(new ClusterNode(
                        Map.of(WireVersion.V0_3, local(5227), WireVersion.V0_4, local(5237)),
                        local(5427),
                        local(5327)));
        assertThat(cluster.fingerprint()).isEqualTo(IdentityFingerprint.parse(FINGERPRINT));
        assertThat(cluster.timing()).isEqualTo(new ClusterTiming(100, 300, 600));
    }

    @Test
    void aNodeMayNameItselfByItsAddressOnEitherWire() {
        assertThat(valid(read(IDENTIFIED, node("127.0.0.1:5236", PEERS, PEERS_04)))
                        .cluster()
                        .orElseThrow()
                        .slot())
                .isEqualTo(1);
    }

    @Test
    void fiveNodesAreAClusterToo() {
        ServerConfig config =
                valid(read(IDENTIFIED, node("127.0.0.1:5229", "0.4=" + PEERS + ",127.0.0.1:5228,127.0.0.1:5229")));

        assertThat(config.cluster().orElseThrow().slot()).isEqualTo(4);
        assertThat(config.listeners()).containsExactly(listener("0.4", 5229));
    }

    @Test
    void theFileNamesAClusterInASectionOfItsOwn() {
        ServerConfig config = valid(read("""
                cluster:
                  self: 127.0.0.1:5225
                  peers:
                    - %s
                    - %s
                  raft: 127.0.0.1:1,127.0.0.1:2,127.0.0.1:3
                  data-dir: data
                  heartbeat-ms: 50
                  election-timeout-ms: 200..500
                """.formatted(PEERS, PEERS_04), IDENTIFIED, ServerFlags.NONE));

        ClusterConfig cluster = config.cluster().orElseThrow();
        assertThat(config.listeners()).hasSize(2);
        assertThat(cluster.nodes().stream().map(ClusterNode::raft)).containsExactly(local(1), local(2), local(3));
        assertThat(cluster.dataDirectory()).isEqualTo(folder.resolve("data"));
        assertThat(cluster.timing()).isEqualTo(new ClusterTiming(50, 200, 500));
    }

    @Test
    void eachSettingOfAClusterIsTakenFromTheHighestSource() {
        String file = "cluster:\n  self: 127.0.0.1:5225\n  peers: " + PEERS + "\n  data-dir: /file\n"
                + "  heartbeat-ms: 10\n  election-timeout-ms: 100";
        Map<String, String> environment = Map.of(
                "cluster_self", "127.0.0.1:5226", "TICKETING_DATA_DIR", "/environment", "cluster_heartbeat_ms", "20");
        ServerFlags flags = ServerFlags.NONE.with(SELF, "127.0.0.1:5227").with(DATA_DIRECTORY, "/flag");

        ClusterConfig fromFlags = cluster(read(file, environment, flags));
        ClusterConfig fromEnvironment = cluster(read(file, environment, ServerFlags.NONE));

        assertThat(fromFlags.slot()).isEqualTo(2);
        assertThat(fromFlags.dataDirectory()).isEqualTo(Path.of("/flag"));
        assertThat(fromFlags.timing()).isEqualTo(new ClusterTiming(20, 100, 200));
        assertThat(fromEnvironment.slot()).isEqualTo(1);
        assertThat(fromEnvironment.dataDirectory()).isEqualTo(Path.of("/environment/127.0.0.1-5226"));
    }

    @Test
    void aListenerReplacesTheOwnAddressOfItsWireOnly() {
        ServerFlags flags = ServerFlags.NONE
                .with(LISTEN, List.of("0.3=127.0.0.1:7000,wait-zero=forever,retry=reclaim"))
                .with(SELF, "127.0.0.1:5225")
                .with(ServerSettings.PEERS, List.of(PEERS, PEERS_04));

        assertThat(valid(read(IDENTIFIED, flags)).listeners())
                .containsExactly(
                        new Listener(
                                WireVersion.V0_3,
                                local(7000),
                                new Listener.Options(Listener.WaitZero.FOREVER, Listener.Retry.RECLAIM)),
                        listener("0.4", 5235));
    }

    @Test
    void aListenerOnAWireWithoutPeersIsReported() {
        ServerFlags flags = ServerFlags.NONE
                .with(LISTEN, List.of("0.4=127.0.0.1:7000"))
                .with(SELF, "127.0.0.1:5225")
                .with(ServerSettings.PEERS, List.of(PEERS));

        assertThat(onlyProblem(read(IDENTIFIED, flags)))
                .startsWith("--listen: ")
                .contains("--peers 0.4=");
    }

    @Test
    void theObserverPortThatWasNamedIsWhereTheNodeIsObserved() {
        ServerFlags flags = ServerFlags.NONE
                .with(OBSERVER, "127.0.0.1:7100")
                .with(SELF, "127.0.0.1:5225")
                .with(ServerSettings.PEERS, List.of(PEERS));

        ServerConfig config = valid(read(IDENTIFIED, flags));

        assertThat(config.observer()).contains(local(7100));
    }

    @Test
    void theStateDirectoryOfTheUserHoldsTheDataOfEachNodeApart() {
        Map<String, String> environment = Map.of("XDG_STATE_HOME", "/state", "HOME", "/home/ada");
        String peers = "[::1]:5225,[::1]:5226,[::1]:5227";

        assertThat(cluster(read(environment, node("[::1]:5226", peers))).dataDirectory())
                .isEqualTo(Path.of("/state/ticketing/__1-5226"));
    }

    @Test
    void nodesWithOneEnvironmentKeepTheirDataApart() {
        Map<String, String> environment = Map.of("TICKETING_DATA_DIR", "/data");

        assertThat(List.of("127.0.0.1:5225", "127.0.0.1:5227"))
                .map(self -> cluster(read(environment, node(self, PEERS))).dataDirectory())
                .containsExactly(Path.of("/data/127.0.0.1-5225"), Path.of("/data/127.0.0.1-5227"));
    }

    @Test
    void withoutAHomeFolderANodeAsksForItsDataDirectory() {
        String home = System.setProperty("user.home", "?");
        try {
            assertThat(onlyProblem(read(Map.of(), node("127.0.0.1:5225", PEERS))))
                    .startsWith("--data-dir: This user has no home folder");
        } finally {
            System.setProperty("user.home", home);
        }
    }

    @Test
    void aStateDirectoryThatIsNotAbsoluteDoesNotCount() {
        Map<String, String> environment = Map.of("XDG_STATE_HOME", "state", "HOME", "/home/ada");

        assertThat(cluster(read(environment, node("127.0.0.1:5225", PEERS))).dataDirectory())
                .isEqualTo(Path.of("/home/ada/.local/state/ticketing/127.0.0.1-5225"));
    }

    @Test
    void clustersWithoutAFingerprintAreIdentifiedByTheirAddresses() {
        String others = "127.0.0.1:5225,127.0.0.1:5226,127.0.0.1:5228";
        ClusterConfig one = cluster(read(Map.of(), node("127.0.0.1:5225", PEERS)));
        ClusterConfig sameClustersNode = cluster(read(Map.of(), node("127.0.0.1:5227", PEERS)));
        ClusterConfig another = cluster(read(Map.of(), node("127.0.0.1:5225", others)));

        assertThat(sameClustersNode.fingerprint()).isEqualTo(one.fingerprint());
        assertThat(another.fingerprint()).isNotEqualTo(one.fingerprint());
    }

    @Test
    void wire04NeedsAFingerprintAndTheErrorExplainsHowToCreateOne() {
        assertThat(onlyProblem(read(Map.of(), node("127.0.0.1:5235", PEERS_04))))
                .startsWith("TICKETING_IDENTITY_FINGERPRINT: ")
                .contains("openssl rand -hex 32");
    }

    @Test
    void aFingerprintThatCannotBeReadIsTheOnlyProblemOfIts04Cluster() {
        assertThat(onlyProblem(
                        read(Map.of("TICKETING_IDENTITY_FINGERPRINT", "short"), node("127.0.0.1:5235", PEERS_04))))
                .startsWith("TICKETING_IDENTITY_FINGERPRINT: ")
                .contains("short");
    }

    @Test
    void selfWithoutPeersIsReportedAndSoIsTheReverse() {
        assertThat(onlyProblem(read(Map.of("cluster_self", "127.0.0.1:5225"), ServerFlags.NONE)))
                .startsWith("cluster_self: ")
                .contains("--peers", "cluster_peers");
        assertThat(onlyProblem(read(Map.of("cluster_peers", PEERS), ServerFlags.NONE)))
                .startsWith("cluster_peers: ")
                .contains("--self", "cluster_self");
    }

    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.1:5228", "localhost:5225"})
    void selfIsOneOfThePeers(String self) {
        assertThat(onlyProblem(read(Map.of(), node(self, PEERS))))
                .startsWith("--self: The address " + self + " is not among the peers")
                .contains("127.0.0.1:5225", "exactly as it appears in that list");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "127.0.0.1:5225",
                "127.0.0.1:5225,127.0.0.1:5226",
                PEERS + ",127.0.0.1:5228",
                PEERS + ",127.0.0.1:5228,127.0.0.1:5229,127.0.0.1:5230"
            })
    void anyOtherNumberOfNodesThanThreeOrFiveIsReported(String peers) {
        assertThat(onlyProblem(read(Map.of(), node("127.0.0.1:5225", peers))))
                .startsWith("--peers: ")
                .contains("3 or 5 nodes, not " + peers.split(",").length);
    }

    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.1:0", "127.0.0.1:x", "127.0.0.1:70000", "", "[::1"})
    void anAddressWhereNobodyCanBeReachedIsReported(String address) {
        assertThat(onlyProblem(read(Map.of(), node("b:5225", address + ",b:5225,c:5225"))))
                .startsWith("--peers: ");
    }

    @Test
    void anAddressThatIsNamedTwiceIsReportedAcrossTheWires() {
        assertThat(onlyProblem(
                        read(IDENTIFIED, node("127.0.0.1:5225", PEERS, "0.4=127.0.0.1:5235,127.0.0.1:5226,a:1"))))
                .startsWith("--peers: The address 127.0.0.1:5226 is listed twice");
    }

    @Test
    void listsOfUnequalLengthAreReported() {
        assertThat(onlyProblem(
                        read(IDENTIFIED, node("127.0.0.1:5225", PEERS, PEERS_04 + ",127.0.0.1:5238,127.0.0.1:5239"))))
                .contains("This list has 5 nodes, but there are 3 on wire 0.3");
    }

    @Test
    void twoListsOfOneWireAreReported() {
        assertThat(onlyProblem(read(Map.of(), node("127.0.0.1:5225", PEERS, "0.3=a:1,b:1,c:1"))))
                .contains("The peers of wire 0.3 are listed twice");
    }

    @Test
    void anUnknownWireIsReported() {
        assertThat(onlyProblem(read(Map.of(), node("a:1", "0.5=a:1,b:1,c:1")))).contains("There is no wire \"0.5\"");
    }

    @Test
    void portsAbove65535AreReportedWithTheHighestUsablePort() {
        String high = "127.0.0.1:65400,127.0.0.1:65401,127.0.0.1:65402";
        String higher = "127.0.0.1:65500,127.0.0.1:65501,127.0.0.1:65502";

        assertThat(onlyProblem(read(Map.of(), node("127.0.0.1:65400", high))))
                .contains("127.0.0.1:65400", "+ 200", "65335", "--raft");
        assertThat(problems(read(Map.of(), node("127.0.0.1:65500", higher))))
                .hasSize(2)
                .first()
                .asString()
                .contains("observer port", "65435");
    }

    @Test
    void explicitRaftAddressesAllowHighClientPorts() {
        String high = "127.0.0.1:65400,127.0.0.1:65401,127.0.0.1:65402";

        assertThat(cluster(read(Map.of(), withRaft("127.0.0.1:65400", high, "127.0.0.1:1,127.0.0.1:2,127.0.0.1:3")))
                        .self()
                        .raft())
                .isEqualTo(local(1));
    }

    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.1:1,127.0.0.1:2", "127.0.0.1:1,127.0.0.1:2,x:y", "127.0.0.1:1,127.0.0.1:2,c:x"})
    void raftAddressesThatDoNotMatchThePeersAreReported(String raft) {
        assertThat(onlyProblem(read(Map.of(), withRaft("127.0.0.1:5225", PEERS, raft))))
                .startsWith("--raft: ");
    }

    @Test
    void collidingDefaultPortsAreReportedWithBothUses() {
        List<String> problems =
                problems(read(Map.of(), node("127.0.0.1:5225", "127.0.0.1:5225,127.0.0.1:5325,127.0.0.1:6000")));

        assertThat(problems).hasSize(2);
        assertThat(problems.getFirst())
                .startsWith(
                        "--peers: The address 127.0.0.1:5325 is both the observer port of node 0 and the client port of"
                                + " node 1");
        assertThat(problems.getLast()).contains("127.0.0.1:5425 is both the raft port of node 0 and the observer port");
    }

    @ParameterizedTest
    @CsvSource({", 1000, 100, 1000, 2000", ", 90, 30, 90, 180", "500, , 500, 1500, 3000", "50, , 50, 300, 600"})
    void theUnsetHeartbeatOrElectionTimeoutAdjustsToTheOther(
            String heartbeat, String election, int heartbeatMillis, int minMillis, int maxMillis) {
        assertThat(cluster(read(Map.of(), withTimes(heartbeat, election))).timing())
                .isEqualTo(new ClusterTiming(heartbeatMillis, minMillis, maxMillis));
    }

    @ParameterizedTest
    @CsvSource({"151, 300", "500, 600..2000", "300, 300"})
    void aHeartbeatThatIsNotWellBelowTheElectionTimeoutIsReportedWithBothWaysOut(String heartbeat, String election) {
        assertThat(onlyProblem(read(Map.of(), withTimes(heartbeat, election))))
                .startsWith("--heartbeat-ms: A heartbeat every " + heartbeat + " ms")
                .contains("at most", "at least");
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "-1", "600001", "1.5", "fast"})
    void aHeartbeatOutOfRangeIsReported(String value) {
        assertThat(onlyProblem(read(Map.of(), withTimes(value, null)))).startsWith("--heartbeat-ms: ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "300..", "..600", "600..300", "300..300", "300/600", "300..700000"})
    void anElectionTimeoutThatIsNoRangeIsReported(String value) {
        assertThat(onlyProblem(read(Map.of(), withTimes(null, value))))
                .startsWith("--election-timeout-ms: ")
                .contains("300..600");
    }

    @Test
    void withoutAClientTokenEveryAddressOfTheNodeIsOnLoopback() {
        String open = "10.0.0.1:5225,10.0.0.2:5225,10.0.0.3:5225";
        ServerFlags openPeers = node("10.0.0.1:5225", open);
        ServerFlags openLog = withRaft("127.0.0.1:5225", PEERS, "10.0.0.1:1,10.0.0.1:2,10.0.0.1:3");
        ServerFlags openListener = ServerFlags.NONE
                .with(LISTEN, List.of("0.3=0.0.0.0:5225"))
                .with(SELF, "127.0.0.1:5225")
                .with(ServerSettings.PEERS, List.of(PEERS));

        assertThat(onlyProblem(read(Map.of(), openPeers))).contains("10.0.0.1:5225", "TICKETING_CLIENT_TOKEN");
        assertThat(onlyProblem(read(Map.of(), openLog))).contains("10.0.0.1:1", "TICKETING_CLIENT_TOKEN");
        assertThat(onlyProblem(read(Map.of(), openListener))).contains("0.0.0.0:5225", "TICKETING_CLIENT_TOKEN");
        assertThat(cluster(read(Map.of("TICKETING_CLIENT_TOKEN", "secret"), openPeers))
                        .slot())
                .isZero();
    }

    @Test
    void aClientTokenThatClientsOfWire04RefuseIsReportedForTheirPeers() {
        assertThat(onlyProblem(
                        read(with(IDENTIFIED, "TICKETING_CLIENT_TOKEN", "short"), node("127.0.0.1:5235", PEERS_04))))
                .startsWith("--peers: ")
                .contains("16 bytes");
    }

    @Test
    void clusterSettingsOfASingleServerAreReportedUnlessFromTheEnvironment() {
        ServerFlags flags =
                ServerFlags.NONE.with(ServerSettings.RAFT_LISTEN, "0.0.0.0").with(HEARTBEAT, "100");

        assertThat(problems(read(Map.of(), flags)))
                .hasSize(2)
                .allSatisfy(problem -> assertThat(problem).contains("--self", "--peers"));
        assertThat(valid(read(Map.of("TICKETING_RAFT_LISTEN", "0", "cluster_heartbeat_ms", "500"), ServerFlags.NONE))
                        .cluster())
                .isEmpty();
    }

    @Test
    void aMisspeltNameOfTheClusterIsReportedWithItsLine() {
        assertThat(problems(read("cluster:\n  self: a:1\n  peer: a:1", Map.of(), ServerFlags.NONE)))
                .first()
                .asString()
                .contains(":3: ", "did you mean \"peers\"?");
    }

    @Test
    void allProblemsOfAClusterAreReportedAtOnce() {
        ServerFlags flags = ServerFlags.NONE
                .with(SELF, "127.0.0.1:1")
                .with(ServerSettings.PEERS, List.of(PEERS, PEERS_04 + ",a:1"))
                .with(HEARTBEAT, "x")
                .with(ELECTION_TIMEOUT, "y");

        assertThat(problems(read(Map.of(), flags))).hasSize(3);
    }

    private static ServerFlags node(String self, String... peers) {
        return ServerFlags.NONE.with(SELF, self).with(ServerSettings.PEERS, Arrays.asList(peers));
    }

    private static ServerFlags withRaft(String self, String peers, String raft) {
        return ServerFlags.NONE
                .with(SELF, self)
                .with(ServerSettings.PEERS, List.of(peers))
                .with(RAFT, raft);
    }

    private static ServerFlags withTimes(@Nullable String heartbeat, @Nullable String election) {
        return ServerFlags.NONE
                .with(SELF, "127.0.0.1:5225")
                .with(ServerSettings.PEERS, List.of(PEERS))
                .with(HEARTBEAT, heartbeat)
                .with(ELECTION_TIMEOUT, election);
    }

    private static Map<String, String> with(Map<String, String> environment, String... namesAndValues) {
        Map<String, String> more = new HashMap<>(environment);
        for (int i = 0; i < namesAndValues.length; i += 2) {
            more.put(namesAndValues[i], namesAndValues[i + 1]);
        }
        return more;
    }

    private static ClusterNode node03(int client, int raft, int observer) {
        return new ClusterNode(Map.of(WireVersion.V0_3, local(client)), local(raft), local(observer));
    }

    private static Listener listener(String wire, int port) {
        return new Listener(wire.equals("0.3") ? WireVersion.V0_3 : WireVersion.V0_4, local(port));
    }

    private static HostPort local(int port) {
        return new HostPort("127.0.0.1", port);
    }

    private ConfigOutcome read(Map<String, String> environment, ServerFlags flags) {
        return read("", environment, flags);
    }

    private ConfigOutcome read(String yaml, Map<String, String> environment, ServerFlags flags) {
        try {
            Path file = Files.writeString(folder.resolve("server.yaml"), yaml);
            return ServerConfigReader.read(Optional.of(file), environment, flags);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private static ClusterConfig cluster(ConfigOutcome outcome) {
        return valid(outcome).cluster().orElseThrow();
    }

    private static ServerConfig valid(ConfigOutcome outcome) {
        assertThat(outcome).isInstanceOf(ConfigOutcome.Valid.class);
        return ((ConfigOutcome.Valid) outcome).config();
    }

    private static String onlyProblem(ConfigOutcome outcome) {
        assertThat(problems(outcome)).hasSize(1);
        return problems(outcome).getFirst();
    }

    private static List<String> problems(ConfigOutcome outcome) {
        assertThat(outcome).isInstanceOf(ConfigOutcome.Invalid.class);
        return ((ConfigOutcome.Invalid) outcome)
                .problems().stream().map(ConfigProblem::toString).toList();
    }
}
