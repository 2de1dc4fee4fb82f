package io.ticketing.app.system.keyboard;

import static io.ticketing.app.console.testing.UiRobot.onFx;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.cli.testing.RunningCommand;
import io.ticketing.app.console.testing.ConsoleTestBase;
import io.ticketing.app.console.testing.ShownTexts;
import io.ticketing.app.drills.cluster.ClusterPlan;
import io.ticketing.app.drills.cluster.FreePorts;
import io.ticketing.app.drills.cluster.LocalCluster;
import io.ticketing.app.drills.cluster.LocalNode;
import io.ticketing.app.drills.cluster.NodeEvents;
import io.ticketing.app.operations.connection.Endpoint;
import io.ticketing.app.operations.connection.Safeguards;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.connection.Tokens;
import io.ticketing.app.operations.connection.tunnel.Tunnel;
import io.ticketing.app.operations.settings.Settings;
import io.ticketing.client.AcquireOutcome;
import io.ticketing.client.AcquireRequest;
import io.ticketing.client.ConnectionState;
import io.ticketing.client.NettyTicketingClient;
import io.ticketing.client.ReleaseRequest;
import io.ticketing.client.TicketingClient;
import io.ticketing.observer.ObserverToken;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.protocol.WireVersion;
import io.ticketing.tls.ClientTls;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Follows the operator's request through one failover while it waits, and another while it holds the key. */
@Tag("clusters")
class OwnLockFailoverUiTest extends ConsoleTestBase {
    private static final Key KEY = Key.of("stock:sku-1042");

    @ParameterizedTest
    @EnumSource(WireVersion.class)
    void theRequestStaysTheOperatorsOwn(WireVersion wire) throws Exception {
        ClusterPlan plan = FreePorts.planOn(List.of(wire), folder.resolve("cluster"));
        try (LocalCluster cluster = new LocalCluster(plan, new NodeEvents() {})) {
            cluster.start();
            cluster.awaitCaughtUp(ObserverToken.NONE, RunningCommand.TIMEOUT);
            try (TicketingClient other = NettyTicketingClient.open(plan.clientOptions())) {
                operate(cluster, other, wire);
            }
        }
    }

    private void operate(LocalCluster cluster, TicketingClient other, WireVersion wire) throws Exception {
        AcquireRequest request = new AcquireRequest(KeySet.of(KEY), 240, 240, 801);
        long token = ((AcquireOutcome.Granted) other.acquire(request).join()).fencingToken();
        List<HostPort> nodes = cluster.plan().clients();
        openConsole(Settings.Theme.LIGHT, 1_280, 800);
        console.connect(new Target(
                "cluster",
                nodes.stream().map(Endpoint::at).toList(),
                Tokens.NONE,
                new ClientTls.Off(),
                Optional.of(wire),
                Safeguards.NONE,
                Tunnel.NONE,
                Optional.of(cluster.plan().fingerprint())));
        await().until(() -> onFx(() -> console.window.keys().shown().size()) == 1);
        robot.interact(() -> console.window.show(KEY));
        robot.push(KeyCode.CONTROL, KeyCode.N);
        awaitText(".acquire-form", "You would be 1st.");
        robot.type(KeyCode.TAB).write("200").type(KeyCode.TAB).write("200").type(KeyCode.ENTER);
        awaitText(".queue", "you (");

        LocalNode first = killLeader(cluster, nodes, other);
        first.start();
        cluster.awaitCaughtUp(ObserverToken.NONE, RunningCommand.TIMEOUT);
        awaitText("#own-requests", "You are 1st");
        awaitText(".queue", "you (");
        other.release(new ReleaseRequest(KeySet.of(KEY), token)).join();
        awaitText(".holder-facts", "you (");

        killLeader(cluster, nodes, other);
        CompletableFuture<AcquireOutcome> next = other.acquire(request);
        awaitText("#own-requests", ", and 1 is waiting.");

        assertThat(textsOf(".queue")).noneMatch(text -> text.contains("you ("));
        await().untilAsserted(() -> assertThat(textsOf(".holder-facts")).anyMatch(text -> text.startsWith("you")));
        robot.clickOn("#own-requests .own-action");
        await().until(next::isDone);
        assertThat(next.join()).isInstanceOf(AcquireOutcome.Granted.class);
        awaitText("#own-requests", "You no longer hold");
        closeConsole();
    }

    private static LocalNode killLeader(LocalCluster cluster, List<HostPort> nodes, TicketingClient served) {
        LocalNode leader = cluster.node(nodes.indexOf(((ConnectionState.Connected) served.connection()).address()));
        leader.kill();
        await().until(() -> !leader.isRunning());
        return leader;
    }

    private List<String> textsOf(String query) {
        return onFx(() -> robot.lookup(query).tryQuery().map(ShownTexts::of).orElse(List.of()));
    }

    private void awaitText(String query, String part) {
        await().untilAsserted(() -> assertThat(textsOf(query)).anyMatch(text -> text.contains(part)));
    }
}
