package io.ticketing.app.console.shell;

import static io.ticketing.app.console.testing.UiRobot.onFx;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.console.testing.ConsoleTestBase;
import io.ticketing.app.console.testing.UiRobot;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.settings.Profile;
import io.ticketing.app.operations.settings.ProfileMarks;
import io.ticketing.app.operations.settings.Profiles;
import io.ticketing.app.operations.settings.Settings;
import io.ticketing.app.operations.settings.SettingsFile;
import io.ticketing.app.operations.settings.SettingsStore;
import io.ticketing.app.operations.settings.TokenStorage;
import io.ticketing.app.operations.testing.Servers;
import io.ticketing.client.AcquireRequest;
import io.ticketing.client.NettyTicketingClient;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.server.TicketingServer;
import java.nio.file.Path;
import java.util.List;
import javafx.stage.Stage;
import javafx.stage.Window;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the real application against a real server. */
@Tag("window")
public class SecondWindowUiTest extends ConsoleTestBase {

    /** Writes a settings file that has these saved servers. */
    public static void save(Path file, List<Profile> servers) {
        try (SettingsStore settings = new SettingsStore(new SettingsFile(file), Settings.DEFAULT, _ -> {})) {
            settings.change(now -> now.with(new Profiles(servers)));
        }
    }

    public static Target targetOf(String name, TicketingServer server) {
        return new Target(
                name,
                server.addresses().getFirst().address(),
                server.observerAddress().orElseThrow());
    }

    private static List<String> titles() {
        return onFx(() -> Window.getWindows().stream()
                .filter(window -> window.getScene().getRoot() instanceof ConsoleWindow)
                .map(window -> ((Stage) window).getTitle())
                .toList());
    }

    @Test
    void aSecondWindowIsNamedAfterItsServerAndOutlivesTheFirst() throws Exception {
        try (TicketingServer server = Servers.start()) {
            save(settings(), List.of(Profile.of(targetOf("orders", server), "", ProfileMarks.NONE, TokenStorage.NONE)));
            Stage first = launchApplication();
            await().until(() -> UiRobot.isShown(robot, "Quick check found nothing"));

            robot.clickOn("#start-new-window");
            await().untilAsserted(() ->
                    assertThat(titles()).containsExactly("Ticketing Console", "orders - Ticketing Console"));

            robot.interact(first::close);
            assertThat(titles()).containsExactly("orders - Ticketing Console");
            ConsoleWindow second = robot.lookup(".console-window").query();
            robot.interact(() -> second.open("keys"));
            try (NettyTicketingClient client = Servers.client(server)) {
                var _ = client.acquire(new AcquireRequest(KeySet.of(Key.of("order:1")), 10, 600, 1))
                        .join();
                await().until(() -> UiRobot.isShown(robot, "order:1"));
            }
        }
    }
}
