package io.ticketing.app.console.views.keys.forcerelease;

import static io.ticketing.app.console.testing.UiRobot.onFx;
import static io.ticketing.app.operations.testing.Observed.SECOND;
import static io.ticketing.app.operations.testing.Observed.held;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.console.testing.ConsoleTestBase;
import io.ticketing.app.console.testing.Keystrokes;
import io.ticketing.app.console.testing.LayoutFaults;
import io.ticketing.app.console.testing.Screenshots;
import io.ticketing.app.operations.connection.Safeguards;
import io.ticketing.app.operations.settings.Settings;
import io.ticketing.observer.ReportedKey;
import io.ticketing.observer.Signal;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.input.KeyCode;
import javafx.scene.text.Text;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that an open force-release dialog keeps its controls in place, its reason, and its times running. */
@Tag("window")
class SteadyDialogUiTest extends ConsoleTestBase {
    private void open(Settings.Theme theme, boolean isList, int zoomSteps) {
        openConsole(theme, 1_280, 800);
        console.connect(new Safeguards(zoomSteps > 0, false));
        long leaseEnd = System.nanoTime() + 600 * SECOND;
        console.network.snapshot(IntStream.rangeClosed(1, 300)
                .mapToObj(id -> held("cart:" + id, 1_000 + id, leaseEnd))
                .toArray(ReportedKey[]::new));
        robot.clickOn("cart:1");
        for (int step = 0; step < zoomSteps; step++) {
            robot.push(KeyCode.CONTROL, KeyCode.EQUALS);
        }
        if (isList) {
            robot.push(KeyCode.CONTROL, KeyCode.A);
        }
        robot.type(KeyCode.F);
        await().until(() -> robot.lookup("#force-reason").tryQuery().isPresent());
    }

    private Node dialog() {
        return robot.lookup("#force-release-dialog").query();
    }

    private List<Bounds> places() {
        return onFx(() -> Stream.of("#force-release-dialog", "#force-reason", "#force-release", "#force-cancel")
                .map(id -> robot.lookup(id).<Node>query())
                .map(node -> node.localToScreen(node.getLayoutBounds()))
                .toList());
    }

    /** Reads what is drawn, because a label can have a new text that no layout has shown yet. */
    private String drawn(String query) {
        return onFx(() -> LayoutFaults.visibleNodes(robot.lookup(query).query())
                .filter(Text.class::isInstance)
                .map(node -> ((Text) node).getText())
                .toList()
                .toString());
    }

    @ParameterizedTest
    @CsvSource({"LIGHT, false, 0", "DARK, true, 0", "DARK, false, 5", "LIGHT, true, 1"})
    void noControlMovesWhenTheLocksChange(Settings.Theme theme, boolean isList, int zoomSteps) throws IOException {
        open(theme, isList, zoomSteps);
        String name = "force-steady-" + (isList ? "list-" : "single-") + theme;
        Screenshots.save(name + "-before", dialog());
        List<Bounds> before = places();

        console.network.change(held("cart:1", 99, System.nanoTime() + 600 * SECOND));
        await().until(() -> drawn("#force-release-dialog").matches("(?s).*(has changed|is not held).*"));
        Screenshots.save(name + "-after", dialog());
        assertThat(places()).isEqualTo(before);
        assertThat(LayoutFaults.in(dialog())).isEmpty();

        console.network.send(new Signal.Silent(System.nanoTime()));
        await().until(() -> drawn("#force-release-dialog").contains("not live"));
        assertThat(places()).isEqualTo(before);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theTimesRunOverAnyView(boolean isList) {
        open(Settings.Theme.LIGHT, isList, 0);
        console.open("overview");
        String query = isList ? "#force-locks" : "#force-lease";

        // The first change could also be a late row or a late answer of the analysis.
        for (int changes = 0; changes < 2; changes++) {
            String before = drawn(query);
            await().untilAsserted(() -> assertThat(drawn(query)).isNotEqualTo(before));
        }
    }

    @Test
    void typingStaysInTheReasonAndControlEnterReleases() throws IOException {
        open(Settings.Theme.LIGHT, false, 0);
        robot.interact(() -> Keystrokes.type("it hangs\n"));
        Screenshots.save("force-hint", robot.lookup("#typing-hint").query());
        robot.interact(() -> Keystrokes.type("\t \t \n\t "));

        assertThat(robot.textOf("#force-reason")).isEqualTo("it hangs");
        robot.clickOn("#force-reason").confirm();
        await().untilAsserted(() -> assertThat(
                        onFx(() -> console.window.keys().state().requests()))
                .singleElement()
                .matches(request -> request.reason().equals("it hangs")));
    }
}
