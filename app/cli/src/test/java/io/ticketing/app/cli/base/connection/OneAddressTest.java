package io.ticketing.app.cli.base.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.cli.base.ExitCode;
import io.ticketing.app.cli.testing.RunningCommand;
import io.ticketing.protocol.HostPort;
import io.ticketing.server.StartOutcome;
import io.ticketing.server.TicketingServer;
import io.ticketing.server.config.ConfigOutcome;
import io.ticketing.server.config.ServerConfigReader;
import io.ticketing.server.config.ServerFlags;
import io.ticketing.server.config.ServerSettings;
import io.ticketing.testing.TestPorts;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests commands that get the address of one node, in a cluster whose observer and raft ports follow no rule. */
@Tag("clusters")
class OneAddressTest {
    private final List<HostPort> clients = threePorts();
    private final List<HostPort> raft = threePorts();
    private final Map<Integer, TicketingServer> running = new HashMap<>();

    @TempDir
    private Path directory;

    @AfterEach
    void stopNodes() {
        running.values().forEach(TicketingServer::close);
    }

    @Test
    void aFollowersAddressIsEnoughForEveryCommand() {
        IntStream.range(0, 3).forEach(this::start);
        String follower = observer(0);
        lead(1, follower);
        String client = clients.getFirst().toString();

        String token = run("acquire", "a", "--wait", "20", "--lease", "200", "-s", client, "-o", follower)
                .strip();
        run("release", "a", token, "-s", client, "-o", follower);
        token = run("acquire", "a", "--lease", "200", "-o", follower).strip();
        assertThat(new RunningCommand("keys", "-o", follower).assertExitCode(0).err())
                .isEmpty();
        assertThat(run("keys", "-o", follower + "," + observer(2))).contains(token);
        assertThat(run("force-release", "a", "--yes", "--token", token, "-o", follower))
                .contains("released a");
        assertThat(run("doctor", "-o", follower)).contains(observer(1), observer(2), "cluster");
        assertThat(run("doctor", "-o", observer(2) + "," + follower)).contains(observer(1));

        String stopped = observer(2);
        running.remove(2).close();
        assertThat(run("members", "list", "-o", stopped + "," + follower)).contains("leader");
        assertThat(run("doctor", "-o", follower)).contains(clients.get(2).toString());

        // The node comes back at a port that nobody knew when the command connected.
        try (RunningCommand watch = new RunningCommand("watch", "--events", "-o", follower)) {
            awaitEvent("early", watch);
            start(2);
            lead(2, follower);
            awaitEvent("late", watch);
        }
    }

    @Test
    void aMonitorOfOneNodeLinksToAll() {
        IntStream.range(0, 3).forEach(this::start);
        lead(1, observer(0));

        try (RunningCommand monitor = new RunningCommand("monitor", "-o", observer(0))) {
            await().until(() -> monitor.err().contains("monitoring"));
            running.remove(2).close();

            await().untilAsserted(() -> assertThat(monitor.out()).contains("nodes=" + listOf(clients.subList(1, 3))));
        }
    }

    @Test
    void aDrillHandsOverThroughTheListedRaftPorts() {
        IntStream.range(0, 3).forEach(this::start);
        lead(1, observer(0));

        run("drill", "--attach", "" + clients.getFirst(), "-o", observer(0), "--fault", "transfer", "--yes");

        assertThat(run("members", "list", "-o", observer(0))).contains(raft.get(1) + "  follower");
    }

    private void awaitEvent(String key, RunningCommand watch) {
        await().untilAsserted(() -> {
            run("acquire", key, "--lease", "1", "--wait", "20", "-o", observer(0));
            assertThat(watch.out()).contains(key);
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"acquire a", "force-release a --yes --token 1", "console"})
    void noClientAddressIsGuessed(String command) {
        assertThat(new RunningCommand((command + " -o " + clients.getFirst()).split(" "))
                        .assertExitCode(ExitCode.NO_CONNECTION.number())
                        .err())
                .contains("Add --server");
    }

    /** Both servers have the same port number, as when only the observer port of the far one is forwarded. */
    @ParameterizedTest
    @ValueSource(strings = {"acquire a", "console"})
    void aLearnedClientAddressOfAnotherServerIsRefused(String command) {
        HostPort client = clients.getFirst();
        startSingle(0, "127.0.0.2:" + client.port());
        startSingle(1, client.toString());

        assertThat(new RunningCommand((command + " -o " + observer(0)).split(" "))
                        .assertExitCode(ExitCode.USAGE.number())
                        .err())
                .contains(client + " as its client port, but another server answers there");
        assertThat(run("acquire", "a", "-o", observer(1))).isNotBlank();
    }

    private static void lead(int slot, String observer) {
        await().untilAsserted(
                        () -> assertThat(run("members", "list", "-o", observer).lines())
                                .hasSize(3)
                                .allMatch(line -> line.matches(".*(leader|follower)"))
                                .anyMatch(line -> line.endsWith("leader")));
        run("members", "transfer", "" + slot, "-o", observer);
    }

    private static String run(String... arguments) {
        return new RunningCommand(arguments).assertExitCode(0).out();
    }

    private String observer(int slot) {
        return running.get(slot).observerAddress().orElseThrow().toString();
    }

    private void start(int slot) {
        ServerFlags flags = ServerFlags.NONE
                .with(ServerSettings.SELF, clients.get(slot).toString())
                .with(ServerSettings.PEERS, listOf(clients))
                .with(ServerSettings.RAFT, listOf(raft))
                .with(ServerSettings.ELECTION_TIMEOUT, "1000")
                .with(
                        ServerSettings.DATA_DIRECTORY,
                        directory.resolve("node-" + slot).toString());
        start(slot, flags);
    }

    private void startSingle(int slot, String client) {
        start(
                slot,
                ServerFlags.NONE.with(ServerSettings.LISTEN, "0.3=" + client).with(ServerSettings.KEEP_LOCKS, "false"));
    }

    private void start(int slot, ServerFlags flags) {
        var valid = (ConfigOutcome.Valid)
                ServerConfigReader.read(Optional.empty(), Map.of(), flags.with(ServerSettings.OBSERVER, "127.0.0.1:0"));
        running.put(slot, ((StartOutcome.Started) TicketingServer.start(valid.config())).server());
    }

    private static List<HostPort> threePorts() {
        return Stream.generate(TestPorts::next).limit(3).toList();
    }

    private static String listOf(List<HostPort> addresses) {
        return addresses.stream().map(HostPort::toString).collect(Collectors.joining(","));
    }
}
