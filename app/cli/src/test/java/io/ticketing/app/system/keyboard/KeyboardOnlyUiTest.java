package io.ticketing.app.system.keyboard;

import static io.ticketing.app.console.testing.UiRobot.onFx;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.cli.testing.RunningCommand;
import io.ticketing.app.console.shell.SecondWindowUiTest;
import io.ticketing.app.console.testing.ConsoleTestBase;
import io.ticketing.app.console.testing.ShownTexts;
import io.ticketing.app.drills.cluster.ClusterPlan;
import io.ticketing.app.drills.cluster.FreePorts;
import io.ticketing.app.drills.cluster.LocalCluster;
import io.ticketing.app.drills.cluster.NodeEvents;
import io.ticketing.app.operations.connection.Endpoint;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.connection.Tokens;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.settings.Settings;
import io.ticketing.app.operations.testing.Servers;
import io.ticketing.client.AcquireOutcome;
import io.ticketing.client.AcquireRequest;
import io.ticketing.client.NettyTicketingClient;
import io.ticketing.client.ReleaseRequest;
import io.ticketing.client.TicketingClient;
import io.ticketing.observer.ObserverToken;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.protocol.WireVersion;
import io.ticketing.server.TicketingServer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import javafx.scene.Node;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Goes from an empty filter to acquire, wait, cancel, release and force release on real servers, without the pointer. */
class KeyboardOnlyUiTest extends ConsoleTestBase {
    private static final KeySet KEYS = KeySet.of(Key.of("stock:sku-1042"));
    private static final int MAX_TABS = 60;

    @Test
    @Tag("window")
    void onASingleServer() throws Exception {
        try (TicketingServer server = Servers.start();
                TicketingClient client = Servers.client(server)) {
            operate(SecondWindowUiTest.targetOf("single", server), client);
        }
    }

    @Test
    @Tag("clusters")
    @Tag("long")
    void onACluster() throws Exception {
        ClusterPlan plan = FreePorts.planOn(List.of(WireVersion.V0_3), folder.resolve("cluster"));
        try (LocalCluster cluster = new LocalCluster(plan, new NodeEvents() {})) {
            cluster.start();
            cluster.awaitCaughtUp(ObserverToken.NONE, RunningCommand.TIMEOUT);
            try (TicketingClient client = NettyTicketingClient.open(plan.clientOptions())) {
                operate(
                        new Target(
                                "cluster",
                                plan.clients().stream().map(Endpoint::at).toList(),
                                Tokens.NONE),
                        client);
            }
        }
    }

    private void operate(Target target, TicketingClient client) throws Exception {
        long firstToken = tokenOf(acquire(client, 801));
        openConsole(Settings.Theme.LIGHT, 1_280, 800);
        console.connect(target);
        await().until(() -> onFx(() -> console.window.keys().shown().size()) == 1);

        robot.type(KeyCode.SLASH);
        assertThat(onFx(() -> ((TextField) console.scene.getFocusOwner()).getText()))
                .isEmpty();
        tabTo("#keys-acquire");
        robot.type(KeyCode.ENTER).write("1042");
        awaitText("#key-suggestions", "stock:sku-1042");
        robot.type(KeyCode.DOWN, KeyCode.ENTER);
        awaitText(".acquire-form", "nobody is waiting. You would be 1st.");
        robot.type(KeyCode.TAB).write("200").type(KeyCode.TAB).write("200").confirm();
        awaitText("#own-requests", "stock:sku-1042: Waiting, 1st");

        robot.push(KeyCode.CONTROL, KeyCode.SHIFT, KeyCode.W);
        awaitText("#own-requests", "Cancelled");
        awaitText(".details-view", "Nobody is waiting.");

        robot.push(KeyCode.CONTROL, KeyCode.N).confirm();
        awaitText("#own-requests", "stock:sku-1042: Waiting, 1st");

        CompletableFuture<AcquireOutcome> second = acquire(client, 802);
        CompletableFuture<AcquireOutcome> third = acquire(client, 803);
        client.release(new ReleaseRequest(KEYS, firstToken)).join();
        awaitText(".holder-facts", "you (");

        robot.push(KeyCode.CONTROL, KeyCode.DIGIT1);
        awaitText("#own-requests", "stock:sku-1042: Held, 2 waiting");
        tabTo("#own-requests .own-row:held .own-release");
        robot.confirm();
        long secondToken = tokenOf(second);
        awaitText("#own-requests", "stock:sku-1042: Released");

        robot.type(KeyCode.SLASH, KeyCode.ENTER);
        awaitText(".holder-facts", Formats.unsigned(secondToken));
        robot.type(KeyCode.F);
        tabTo("#force-release");
        assertThat(third).isNotDone();
        robot.confirm();
        awaitText(".holder-facts", Formats.unsigned(tokenOf(third)));
        closeConsole();
    }

    private static CompletableFuture<AcquireOutcome> acquire(TicketingClient client, long owner) {
        return client.acquire(new AcquireRequest(KEYS, 200, 200, owner));
    }

    private static long tokenOf(CompletableFuture<AcquireOutcome> acquire) {
        await().until(acquire::isDone);
        return ((AcquireOutcome.Granted) acquire.join()).fencingToken();
    }

    private void tabTo(String query) {
        Node wanted = await().until(() -> robot.lookup(query).<Node>query(), node -> !node.isDisabled());
        for (int tabs = 0; tabs < MAX_TABS && !onFx(wanted::isFocused); tabs++) {
            robot.type(KeyCode.TAB);
        }
        assertThat(onFx(wanted::isFocused)).as("Tab reaches %s", query).isTrue();
    }

    private void awaitText(String query, String part) {
        await().untilAsserted(() -> assertThat(onFx(
                        () -> robot.lookup(query).tryQuery().map(ShownTexts::of).orElse(List.of())))
                .anyMatch(text -> text.contains(part)));
    }
}
