package io.ticketing.app.console.views.cluster;

import static io.ticketing.app.console.testing.UiRobot.isShown;
import static io.ticketing.app.console.testing.UiRobot.onFx;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.console.testing.ConsoleTestBase;
import io.ticketing.app.console.testing.LayoutFaults;
import io.ticketing.app.console.testing.Screenshots;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.settings.Settings;
import io.ticketing.app.operations.testing.Servers;
import io.ticketing.client.AcquireRequest;
import io.ticketing.client.NettyTicketingClient;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.server.TicketingServer;
import io.ticketing.server.config.LockLimits;
import io.ticketing.server.config.ServerConfig;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the Cluster view against a real single server. */
@Tag("window")
class SingleServerUiTest extends ConsoleTestBase {
    private final TicketingServer server =
            Servers.start(ServerConfig.sandbox().withLimits(new LockLimits(10, 500, 2_000, 40, 64)));

    @BeforeEach
    void connect() {
        openConsole(Settings.Theme.LIGHT, 1_024, 700);
        console.connect(new Target(
                "staging",
                server.addresses().getFirst().address(),
                server.observerAddress().orElseThrow()));
        await().until(() -> {
            console.open("cluster");
            return isShown(robot, "0 of 2,000");
        });
    }

    @AfterEach
    void stop() throws Exception {
        closeConsole();
        server.close();
    }

    @Test
    void theLimitsFollowTheClientsAndTurnStaleWhenTheServerStops() throws Exception {
        try (NettyTicketingClient client = Servers.client(server)) {
            for (int owner = 1; owner <= 10; owner++) {
                var _ = client.acquire(new AcquireRequest(KeySet.of(Key.of("report")), 600, 600, owner));
            }
            await().until(() -> isShown(robot, "9 of 10")
                    && isShown(robot, "9 of 64")
                    && isShown(robot, "This needs a look. Longest queue: 9 of 10."));
            assertThat(isShown(robot, "unknown")).isFalse();
            Screenshots.save("server", console.window);
            assertThat(onFx(() -> LayoutFaults.in(console.window.getCenter()))).isEmpty();
        }

        server.close();

        await().untilAsserted(() -> assertThat(robot.textOf("#server-status"))
                .startsWith("No current data from the server. These values are from"));
    }

    @Test
    void aLocalClusterCanBeStartedFromTheToolbarAndFromTheDrills() {
        MenuButton menu = robot.lookup("#lab-start").query();
        assertThat(menu.isVisible()).isTrue();
        assertThat(menu.getItems())
                .extracting(MenuItem::getText)
                .containsExactly("Start three nodes", "Start five nodes");

        robot.clickOn("#cluster-drills");
        assertThat(isShown(robot, "Drills need a cluster")).isTrue();
        console.network.real = null;
        robot.clickOn("#lab-start-3");

        await().until(() -> console.network.asked.size() == 3);
    }
}
