package io.ticketing.app.console.views.cluster;

import static io.ticketing.app.console.testing.UiRobot.onFx;
import static io.ticketing.app.operations.state.ClusterObservations.client;
import static io.ticketing.app.operations.state.ClusterObservations.observer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.console.testing.ConsoleTestBase;
import io.ticketing.app.console.testing.LayoutFaults;
import io.ticketing.app.console.testing.Screenshots;
import io.ticketing.app.operations.connection.Endpoint;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.connection.Tokens;
import io.ticketing.app.operations.settings.Settings;
import io.ticketing.app.operations.state.ClusterObservations;
import io.ticketing.app.operations.state.HealthyNodes;
import io.ticketing.observer.Signal;
import io.ticketing.observer.proto.Listener;
import io.ticketing.observer.proto.NodeAddress;
import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.observer.proto.Welcome;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An operator opens the Cluster view to learn whether the nodes are well. */
@Tag("window")
class NodeHealthUiTest extends ConsoleTestBase {
    private List<Endpoint> nodes = List.of();

    @Test
    void aRollingUpgradeAndAnEndingCertificateShowWithoutScrolling() throws Exception {
        openConsole(Settings.Theme.LIGHT, 1_280, 800);
        connect(3);
        robot.awaitText("#cluster-health", "The nodes are well.");
        assertThat(marked()).isEmpty();
        check("well");
        assertThat(bottomOf("#nodes-health")).isLessThanOrEqualTo(bottomOf(".cluster-view"));

        console.network.send(observer(2), ClusterObservations.lost(2, System.nanoTime()));
        robot.awaitText("#cluster-health", "No current values from n2.");
        assertThat(robot.textOf("#cluster-health")).doesNotContain("The nodes are well.");
        check("away");

        upgradeTheThirdNode();
        assertThat(robot.textOf("#cluster-health"))
                .isEqualTo(
                        "This needs a look. Certificate of n2: ends in 3 d. The version differs on n2. The limits differ on n2.");
        assertThat(marked()).containsExactly("0.8.0", "ends in 3 d", "12,345 of 500,000");
        check("upgrade");
    }

    @ParameterizedTest
    @CsvSource({
        "5, 1280, 800, 100, ENGLISH, DARK",
        "7, 1024, 700, 100, GERMAN, LIGHT",
        "3, 1280, 800, 200, GERMAN, DARK"
    })
    @Tag("pictures")
    void manyNodesFit(int count, int width, int height, int percent, Settings.Language language, Settings.Theme theme)
            throws Exception {
        openConsole(theme, width, height);
        switchLanguage(language);
        setTextSize(percent);
        connect(count);
        upgradeTheThirdNode();
        ScrollPane page = robot.lookup(".cluster-view > .scroll-pane").query();
        robot.interact(() -> page.setVvalue(1));
        check(count + "-nodes");
    }

    private void connect(int count) {
        nodes = IntStream.range(0, count)
                .mapToObj(slot -> Endpoint.at(client(slot)))
                .toList();
        Target target = new Target("prod-eu", nodes, Tokens.NONE);
        console.network.welcomes =
                observer -> welcome(target.observers().indexOf(observer)).build();
        console.connectAtKeys(target);
        await().until(() -> console.network.asked.size() == count);
        IntStream.range(0, count).forEach(slot -> report(slot, figures(slot)));
        console.open("cluster");
    }

    private void upgradeTheThirdNode() {
        Welcome.Builder upgraded = welcome(2).setServerVersion("0.8.0");
        upgraded.getLimitsBuilder().setKeys(500_000);
        console.network.send(observer(2), new Signal.Connected(observer(2), upgraded.build()));
        report(2, figures(2).setUptimeMillis(12_000).setCertificate(HealthyNodes.endingIn(Duration.ofDays(3))));
        robot.awaitText("#cluster-health", "3 d");
    }

    private Welcome.Builder welcome(int slot) {
        Welcome.Builder welcome = ClusterObservations.welcome(slot).toBuilder().clearNodes();
        nodes.forEach(node -> welcome.addNodes(NodeAddress.newBuilder()
                .setObserverAddress(node.observer().toString())
                .addListeners(Listener.newBuilder()
                        .setWire("0.4")
                        .setAddress(node.client().toString()))));
        return HealthyNodes.welcome(welcome.build());
    }

    private static NodeFigures.Builder figures(int slot) {
        return HealthyNodes.figures(
                slot == 0 ? ClusterObservations.leads(0, 5, 10) : ClusterObservations.follows(0, 5, 10));
    }

    private void report(int slot, NodeFigures.Builder figures) {
        console.network.send(observer(slot), ClusterObservations.statisticsSignal(figures, System.nanoTime()));
    }

    private double bottomOf(String selector) {
        Node node = robot.lookup(selector).query();
        return onFx(() -> node.localToScene(node.getLayoutBounds()).getMaxY());
    }

    private List<String> marked() {
        return onFx(() -> LayoutFaults.visibleNodes(console.window.lookup("#nodes-health"))
                .filter(node -> node instanceof Label label && label.getGraphic() != null)
                .map(label -> ((Label) label).getText())
                .toList());
    }

    private void check(String name) throws IOException {
        Set<String> faults = LayoutFaults.in(robot.lookup(".cluster-view").query());
        Screenshots.save("health-" + name, console.window);
        assertThat(faults).isEmpty();
    }
}
