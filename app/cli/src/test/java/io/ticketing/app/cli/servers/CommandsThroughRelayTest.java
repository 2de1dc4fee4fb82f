package io.ticketing.app.cli.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.cli.base.ExitCode;
import io.ticketing.app.cli.testing.RunningCommand;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.testing.Servers;
import io.ticketing.app.system.manual.ExampleFixture;
import io.ticketing.observer.ObserverToken;
import io.ticketing.protocol.HostPort;
import io.ticketing.server.TicketingServer;
import io.ticketing.server.auth.MonitorToken;
import io.ticketing.server.config.LockLimits;
import io.ticketing.server.config.ServerConfig;
import io.ticketing.server.loop.Clocks;
import io.ticketing.server.relay.Relay;
import io.ticketing.server.relay.RelayOptions;
import io.ticketing.server.relay.RelayRoute;
import io.ticketing.server.relay.table.RelayObserverPorts;
import io.ticketing.server.relay.table.RelayTable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the commands that read the observer port of a relay. */
class CommandsThroughRelayTest {
    private static final HostPort FREE = new HostPort("127.0.0.1", 0);
    private static final String NOTICE = "Only the traffic through this relay to ";

    private final Clocks clocks = Clocks.system();
    private final Relay relay = new Relay(clocks.nanoTime());
    private final TicketingServer server = Servers.start(withTwoKeysAtMost(ServerConfig.sandbox()));
    private final Target direct = ExampleFixture.targetOf(server);
    private RelayObserverPorts ports;
    private List<RelayRoute> routes;

    private static ServerConfig withTwoKeysAtMost(ServerConfig config) {
        return config.withLimits(new LockLimits(100, 100, 2, 100, 100));
    }

    @AfterEach
    void stop() {
        ports.close();
        relay.close();
        server.close();
    }

    private void openRelay(int nodes) throws IOException {
        List<RelayRoute> wanted = IntStream.range(0, nodes)
                .mapToObj(node -> new RelayRoute(node, FREE, direct.client()))
                .toList();
        RelayTable table = RelayTable.of(relay, wanted, clocks.nanoTime());
        routes = relay.open(RelayOptions.plain(wanted), table);
        ports = RelayObserverPorts.open(
                table,
                routes,
                new RelayObserverPorts.Settings(
                        Collections.nCopies(nodes, FREE),
                        ObserverToken.NONE,
                        MonitorToken.NONE,
                        Optional.empty(),
                        Optional.empty(),
                        clocks));
    }

    private RunningCommand relayed(String... words) {
        return run(
                routes.getFirst().listen().toString(),
                ports.addresses().getFirst().toString(),
                words);
    }

    private RunningCommand direct(String... words) {
        return run(direct.clientText(), direct.observerText(), words);
    }

    private static RunningCommand run(String client, String observer, String... words) {
        return new RunningCommand(Stream.concat(Stream.of(words), Stream.of("-s", client, "-o", observer))
                .toArray(String[]::new));
    }

    @Test
    void keysAndForceReleaseWorkOnWhatTheRelayHasSeenAndSaySo() throws IOException {
        openRelay(1);
        direct("acquire", "unseen", "--lease", "200").assertExitCode(0);
        String token = relayed("acquire", "seen", "--lease", "200")
                .assertExitCode(0)
                .out()
                .strip();

        RunningCommand keys = relayed("keys").assertExitCode(0);
        assertThat(keys.out()).containsPattern("seen +held .* " + token + " ").doesNotContain("unseen", NOTICE);
        assertThat(keys.err()).contains(NOTICE + direct.client(), "are estimates");

        RunningCommand unseen = relayed("force-release", "unseen", "--yes", "--token", "1")
                .assertExitCode(ExitCode.NOT_CURRENT.number());
        assertThat(unseen.out() + unseen.err()).contains("The relay has seen no holder of unseen.");
        assertThat(relayed("force-release", "seen", "--yes", "--token", token)
                        .assertExitCode(0)
                        .err())
                .contains(NOTICE);
        assertThat(direct("keys").assertExitCode(0).out().lines())
                .anyMatch(line -> line.startsWith("unseen"))
                .noneMatch(line -> line.startsWith("seen"));
    }

    @Test
    void aRelayIsNotAskedForTheKeysOfOneNode() throws IOException {
        openRelay(3);
        relayed("acquire", "seen", "--lease", "200").assertExitCode(0);

        RunningCommand keys = relayed("keys", "--node", "n1").assertExitCode(2);

        assertThat(keys.err()).contains("--node does not work with a relay");
        assertThat(keys.out()).isEmpty();
    }

    @Test
    @Tag("slow")
    void diagnoseBlamesNoLimitThatTheRelayCannotKnow() throws IOException {
        openRelay(1);
        relayed("acquire", "a", "--lease", "200").assertExitCode(0);
        relayed("acquire", "b", "--lease", "200").assertExitCode(0);
        relayed("acquire", "c", "--lease", "200", "--wait", "0").assertExitCode(ExitCode.BUSY.number());

        assertThat(direct("diagnose", "--json").assertExitCode(12).out()).contains("\"kind\":\"capacity\"");
        RunningCommand throughRelay = relayed("diagnose", "--json").assertExitCode(0);
        assertThat(throughRelay.out()).doesNotContain("capacity");
        assertThat(throughRelay.err()).contains(NOTICE);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    @Tag("slow")
    void everyCommandThatReadsARecordingSaysIfItWasMadeThroughARelay(int nodes, @TempDir Path folder)
            throws IOException {
        openRelay(nodes);
        String relayed = folder.resolve("relayed.rec").toString();
        String plain = folder.resolve("plain.rec").toString();
        try (RunningCommand _ = relayed("record", relayed);
                RunningCommand _ = direct("record", plain)) {
            await().untilAsserted(() -> {
                assertThat(errorsOf("replay", relayed)).contains(NOTICE);
                new RunningCommand("diagnose", plain).assertExitCode(0);
            });
        }

        String notice = relayed + " was recorded through a relay. " + NOTICE + direct.client();
        assertThat(errorsOf("diagnose", relayed)).containsOnlyOnce(notice);
        assertThat(errorsOf("diagnose", relayed, "--at", "+0s")).containsOnlyOnce(notice);
        assertThat(errorsOf("replay", plain, "--compare", relayed)).containsOnlyOnce(notice);
        assertThat(errorsOf("diagnose", plain)).doesNotContain(NOTICE);
    }

    private static String errorsOf(String... words) {
        return new RunningCommand(words).assertExitCode(0).err();
    }

    @Test
    void keysNeedsNoLeaderFromARelayThatHasHadNoTraffic() throws IOException {
        openRelay(3);

        assertThat(relayed("keys").assertExitCode(0).err()).contains(NOTICE).doesNotContain("follower");
    }
}
