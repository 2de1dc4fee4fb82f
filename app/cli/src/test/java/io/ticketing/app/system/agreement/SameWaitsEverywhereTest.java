package io.ticketing.app.system.agreement;

import static io.ticketing.app.console.testing.ShownRows.seconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.cli.inspect.WatchScreen;
import io.ticketing.app.cli.testing.RunningCommand;
import io.ticketing.app.cli.testing.TicketingProcess;
import io.ticketing.app.console.testing.ConsoleTestBase;
import io.ticketing.app.console.testing.UiRobot;
import io.ticketing.app.drills.cluster.ClusterPlan;
import io.ticketing.app.drills.cluster.FreePorts;
import io.ticketing.app.drills.cluster.LeadershipTransfers;
import io.ticketing.app.drills.cluster.LocalCluster;
import io.ticketing.app.drills.cluster.NodeEvents;
import io.ticketing.app.operations.analysis.serverstatus.ServerCheck;
import io.ticketing.app.operations.analysis.serverstatus.ServerStatus;
import io.ticketing.app.operations.connection.Endpoint;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.connection.Tokens;
import io.ticketing.app.operations.settings.Profile;
import io.ticketing.app.operations.settings.ProfileMarks;
import io.ticketing.app.operations.settings.Profiles;
import io.ticketing.app.operations.settings.Settings;
import io.ticketing.app.operations.settings.SettingsFile;
import io.ticketing.app.operations.settings.TokenStorage;
import io.ticketing.app.operations.settings.discovery.RememberedNodes;
import io.ticketing.app.operations.settings.keyring.TokenStore;
import io.ticketing.app.operations.settings.names.OwnNames;
import io.ticketing.client.ClientOptions;
import io.ticketing.observer.ObserverToken;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.WireVersion;
import io.ticketing.testing.TestPorts;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Clients of both wires wait through an outage. Every view and every command must tell what they experienced. */
@Tag("long")
class SameWaitsEverywhereTest extends ConsoleTestBase {
    private static final List<WireVersion> WIRES = List.of(WireVersion.V0_3, WireVersion.V0_4);
    private static final String LOWER_BOUND = "may be longer";

    private final Deque<AutoCloseable> started = new ArrayDeque<>();
    private final SequencedMap<WaitingClients, String> holders = new LinkedHashMap<>();
    private Target target;
    private ShownWaits views;
    private WatchScreen watch;

    @AfterEach
    void stop() throws Exception {
        closeConsole();
        while (!started.isEmpty()) {
            started.pop().close();
        }
    }

    @Test
    void afterARestart() throws Exception {
        Map<WireVersion, HostPort> ports =
                Map.of(WireVersion.V0_3, TestPorts.next(), WireVersion.V0_4, TestPorts.next());
        target = new Target("single", ports.get(WireVersion.V0_3), TestPorts.next());
        String[] serve = {
            "serve",
            "--listen=0.3=" + ports.get(WireVersion.V0_3),
            "--listen=0.4=" + ports.get(WireVersion.V0_4),
            "--observer=" + target.observer(),
            "--data-dir=" + folder.resolve("data")
        };
        Process first = start(serve);
        observeWaitingClients(wire -> ClientOptions.to(ports.get(wire)));

        long stoppedNanos = System.nanoTime();
        first.destroy();
        first.waitFor();
        start(serve);
        awaitOutage(stoppedNanos);

        assertThoseThatWatchedAgree();
        views.assertServerCounts();
        assertThoseThatComeLaterAgree();
    }

    @Test
    void afterAHandover() throws Exception {
        LocalCluster cluster = observeCluster();

        long askedNanos = System.nanoTime();
        LeadershipTransfers.forPlan(cluster.plan()).transferFrom(leader());
        awaitOutage(askedNanos);

        assertThoseThatWatchedAgree();
        assertThoseThatComeLaterAgree();
    }

    @Test
    void afterTheLeaderWasKilledWithItsHistory() throws Exception {
        LocalCluster cluster = observeCluster();

        long killedNanos = System.nanoTime();
        cluster.node(leader()).kill();
        awaitOutage(killedNanos);

        assertThoseThatWatchedAgree();
        RunningCommand keys = command("keys", "--json").assertExitCode(0);
        assertThat(keys.err()).contains(LOWER_BOUND);
        assertThat(json(keys.out()).findValuesAsString("waiters")).containsExactly("2", "2");
        views.assertChartAfterAFailure(holders.firstEntry().getKey());
        closeConsole();
        openViews();
        holders.keySet().forEach(truth -> views.awaitWaiters(truth, 2));
        holders.keySet().forEach(views::assertLowerBounds);
    }

    private Process start(String... serve) throws IOException {
        Process server = TicketingProcess.of(serve)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        folder.resolve("server.log").toFile()))
                .start();
        started.addLast(() -> server.destroyForcibly().waitFor());
        return server;
    }

    private LocalCluster observeCluster() throws Exception {
        ClusterPlan plan = FreePorts.planOn(WIRES, folder.resolve("cluster"));
        LocalCluster cluster = new LocalCluster(plan, new NodeEvents() {});
        started.push(cluster);
        cluster.start();
        cluster.awaitCaughtUp(ObserverToken.NONE, RunningCommand.TIMEOUT);
        target = new Target("cluster", plan.clients().stream().map(Endpoint::at).toList(), Tokens.NONE);
        observeWaitingClients(wire -> plan.clientOptions()
                .withIdentity(Optional.of(plan.fingerprint()))
                .withAddresses(plan.clients(wire)));
        return cluster;
    }

    private void observeWaitingClients(Function<WireVersion, ClientOptions> options) throws Exception {
        for (WireVersion wire : WIRES) {
            WaitingClients truth = new WaitingClients(
                    wire == WireVersion.V0_3 ? "ledger" : "stock",
                    options.apply(wire).withWire(Optional.of(wire)));
            started.push(truth);
            holders.put(truth, "");
        }
        openViews();
        watch = new WatchScreen(target);
        started.push(watch::quit);
        started.push(command("record", recording()));
        for (int count = 1; count <= 2; count++) {
            for (WaitingClients truth : holders.keySet()) {
                truth.addWaiter();
            }
            for (WaitingClients truth : List.copyOf(holders.keySet())) {
                holders.put(truth, views.awaitWaiters(truth, count));
                await("an age that differs clearly from the next")
                        .until(() -> truth.ages().getLast() > 5);
            }
        }
    }

    private void openViews() {
        openConsole(Settings.Theme.LIGHT, 1_600, 900);
        console.connect(target);
        views = new ShownWaits(console);
    }

    /** Waits until the outage is over. Its length depends on the machine, and the views charge it to no holder. */
    private void awaitOutage(long beganNanos) {
        await("the outage")
                .until(() ->
                        !console.window.insights().newest().activity().markers().isEmpty());
        Duration outage = Duration.ofNanos(System.nanoTime() - beganNanos);
        holders.keySet().forEach(truth -> truth.excuse(outage));
    }

    private void assertThoseThatWatchedAgree() {
        await("the start page")
                .untilAsserted(() -> assertThat(startPage())
                        .isInstanceOfSatisfying(
                                ServerStatus.Answered.class,
                                status -> assertThat(status.waiters()).hasValue(4)));
        holders.forEach(views::assertAllViews);
        assertWatch(watch);
        holders.forEach(this::assertRecording);
    }

    private void assertThoseThatComeLaterAgree() throws Exception {
        await("keys").untilAsserted(() -> {
            RunningCommand keys = command("keys").assertExitCode(0);
            assertThat(keys.err()).doesNotContain(LOWER_BOUND);
            assertTable(keys.out());
        });
        WatchScreen later = new WatchScreen(target);
        started.push(later::quit);
        assertWatch(later);
        holders.keySet()
                .forEach(truth -> await("diagnose")
                        .untilAsserted(() -> truth.assertTotal(lostSeconds(command("diagnose", "--json"), truth))));
        closeConsole();
        openViews();
        holders.forEach(views::assertAllViews);
        views.assertChartAfterAFailure(holders.lastEntry().getKey());
        for (WaitingClients truth : holders.keySet()) {
            views.assertEndedWait(truth, truth.handOver());
        }
    }

    private void assertWatch(WatchScreen screen) {
        await("watch").untilAsserted(() -> {
            screen.redraw();
            await().until(() -> screen.written().contains("stock"));
            assertTable(screen.written());
        });
    }

    private void assertTable(String table) {
        holders.forEach((truth, holder) -> truth.assertLongest(longestWait(table, truth, holder)));
    }

    private static double longestWait(String table, WaitingClients truth, String holder) {
        Matcher row = Pattern.compile(truth.key + " +held .*? s +2 +(.*? s) +\\d+ +" + holder)
                .matcher(table);
        assertThat(row.find())
                .as("%s with two waiters, held by %s, in%n%s", truth.key, holder, table)
                .isTrue();
        return seconds(row.group(1));
    }

    private void assertRecording(WaitingClients truth, String holder) {
        await("an age at which a holder counts as hanging")
                .until(() -> truth.ages().getFirst() > 23);
        String at = "--at=" + Instant.now();
        List<Double> ages = truth.ages();
        await("replay").untilAsserted(() -> {
            String table = new RunningCommand("replay", recording(), at)
                    .assertExitCode(0)
                    .out();
            assertThat(longestWait(table, truth, holder)).isCloseTo(ages.getFirst(), within(1.9));
        });
        truth.assertTotal(lostSeconds(new RunningCommand("diagnose", recording(), at, "--json"), truth), ages);
    }

    /** A first long hold with two patient waiters is only a notice, and an outage must not turn it into a warning. */
    private static double lostSeconds(RunningCommand diagnose, WaitingClients truth) {
        JsonNode evidence = assertThat(diagnose.assertExitCode(0).out().lines())
                .filteredOn(line -> line.contains("hanging-holder") && line.contains(truth.key))
                .map(line -> json(line).get("evidence"))
                .singleElement()
                .actual();
        assertThat(evidence.get("blockedClients").asInt()).isEqualTo(2);
        assertThat(evidence.get("waiting").asInt()).isEqualTo(2);
        return evidence.get("lostSeconds").asDouble();
    }

    private ServerStatus startPage() throws InterruptedException {
        RememberedNodes nodes = new RememberedNodes(new SettingsFile(settings()), () -> Profiles.NONE);
        return new ServerCheck(_ -> new TokenStore.Lookup.Found(Tokens.NONE), nodes, _ -> OwnNames.NONE)
                .of(Profile.of(target, "", ProfileMarks.NONE, TokenStorage.FILE));
    }

    private int leader() {
        return UiRobot.onFx(() ->
                console.window.keys().state().nodes().leader().orElseThrow().slot());
    }

    private RunningCommand command(String... arguments) {
        Stream<String> server = target.endpoints().size() == 1
                ? Stream.of("--server=" + target.client(), "--observer=" + target.observer())
                : Stream.of("--server="
                        + target.clients().stream().map(HostPort::toString).collect(Collectors.joining(",")));
        return new RunningCommand(Stream.concat(Stream.of(arguments), server).toArray(String[]::new));
    }

    private String recording() {
        return folder.resolve("outage.rec").toString();
    }

    private static JsonNode json(String text) {
        return JsonMapper.shared().readTree(text);
    }
}
