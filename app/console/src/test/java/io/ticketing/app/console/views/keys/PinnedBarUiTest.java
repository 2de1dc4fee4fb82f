package io.ticketing.app.console.views.keys;

import static io.ticketing.app.console.testing.UiRobot.onFx;
import static io.ticketing.app.operations.testing.Observed.SECOND;
import static io.ticketing.app.operations.testing.Observed.held;
import static io.ticketing.app.operations.testing.Observed.waiter;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.console.testing.ConsoleTestBase;
import io.ticketing.app.console.testing.Screenshots;
import io.ticketing.app.operations.connection.Safeguards;
import io.ticketing.app.operations.settings.Settings;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;
import java.util.List;
import java.util.stream.IntStream;
import javafx.scene.control.Button;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("window")
class PinnedBarUiTest extends ConsoleTestBase {
    @Test
    void aPinnedKeyStaysInSightWhenTheTableScrolls() throws Exception {
        openConsole(Settings.Theme.DARK, 1_000, 700);
        console.connect(Safeguards.NONE);
        long now = System.nanoTime();
        console.network.snapshot(IntStream.range(10, 99)
                .mapToObj(n -> held("user:" + n, n, now + 300 * SECOND))
                .toArray(ReportedKey[]::new));
        robot.interact(() -> console.window.keys().setPinnedKeys(List.of(Key.of("user:20"), Key.of("nightly_report"))));
        assertThat(onFx(() -> console.window.keys().shown().size())).isEqualTo(90);
        robot.interact(() -> console.select(Key.of("user:80")));
        console.network.change(held("user:20", 20, now + 300 * SECOND, List.of(waiter(1, now))));
        await().untilAsserted(() ->
                assertThat(barTexts()).containsExactly("user:20 (held, 1 waiting)", "nightly_report (free)"));
        Screenshots.save("keys-pinned", console.window);

        robot.clickOn("nightly_report (free)");
        await().untilAsserted(() -> assertThat(barTexts()).isEmpty());
    }

    private List<String> barTexts() {
        return onFx(() -> ((PinnedBar) console.window.lookup("#pinned-keys"))
                .getChildren().stream()
                        .map(button -> ((Button) button).getText())
                        .toList());
    }
}
