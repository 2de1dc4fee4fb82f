package io.ticketing.app.console.shell;

import static io.ticketing.app.console.testing.UiRobot.onFx;
import static io.ticketing.app.operations.testing.Observed.held;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.console.testing.ConsoleFixture;
import io.ticketing.app.console.testing.ConsoleTestBase;
import io.ticketing.app.console.testing.Screenshots;
import io.ticketing.app.operations.settings.Profile;
import io.ticketing.app.operations.settings.ProfileMarks;
import io.ticketing.app.operations.settings.Profiles;
import io.ticketing.app.operations.settings.Settings;
import io.ticketing.app.operations.settings.TokenStorage;
import io.ticketing.observer.ReportedKey;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("window")
class PinActionUiTest extends ConsoleTestBase {
    private void connect(ReportedKey... keys) {
        console.connect();
        console.network.snapshot(keys);
    }

    private void awaitRows(String... keys) {
        await().untilAsserted(() -> assertThat(onFx(() -> console.window.keys().shown().stream()
                        .map(row -> row.key().text())
                        .toList()))
                .containsExactly(keys));
    }

    @Test
    void aSavedServerRemembersAPinThatTheMenuCanRemove() throws Exception {
        openConsole(Settings.Theme.LIGHT, 900, 560);
        Profile saved = Profile.of(ConsoleFixture.TARGET, "", ProfileMarks.NONE, TokenStorage.NONE);
        robot.interact(() -> console.keeper.change(settings -> settings.with(Profiles.NONE.with(saved))));
        connect(held("cart", 1, System.nanoTime()), held("stock", 2, System.nanoTime()));
        awaitRows("cart", "stock");
        robot.clickOn("stock").type(KeyCode.P);
        awaitRows("stock", "cart");
        robot.interact(console.window::saveLayout);
        closeConsole();

        openConsole(Settings.Theme.LIGHT, 900, 560);
        connect(held("cart", 1, System.nanoTime()));
        awaitRows("stock", "cart");
        Screenshots.save("pinned-free-key", console.window);
        robot.rightClickOn("stock").clickOn("Unpin key");
        awaitRows("cart");
    }
}
