package io.ticketing.app.console.views.timeline;

import static io.ticketing.app.console.testing.UiRobot.onFx;
import static io.ticketing.app.operations.testing.Observed.SECOND;
import static io.ticketing.app.operations.testing.Observed.granted;
import static io.ticketing.app.operations.testing.Observed.held;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.console.testing.ConsoleTestBase;
import io.ticketing.app.console.testing.Keystrokes;
import io.ticketing.app.operations.settings.Settings;
import io.ticketing.protocol.Key;
import javafx.scene.Node;
import javafx.scene.input.KeyCode;
import javafx.scene.input.ScrollEvent;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("window")
class TimelineZoomUiTest extends ConsoleTestBase {
    private Node canvas;

    @Test
    void aSwipeZoomsByItsDistanceAndNeitherInertiaNorAltGrZooms() {
        openConsole(Settings.Theme.LIGHT, 1_280, 800);
        console.connect();
        console.network.snapshot(held("order:1", 12, System.nanoTime() + 600 * SECOND));
        console.network.script(granted(1, "order:1", 12));
        robot.interact(() -> console.window.show(Key.of("order:1"))).type(KeyCode.T);
        canvas = await().until(() -> robot.lookup("#timeline-canvas").<Node>query(), Node::isVisible);
        await().until(() -> onFx(() -> canvas.getParent().isVisible()));
        String start = length();
        robot.interact(() -> scroll(40, 0, false));
        String afterOneNotch = length();
        robot.interact(() -> scroll(-40, 0, false));
        assertThat(length()).isEqualTo(start).isNotEqualTo(afterOneNotch);

        robot.interact(() -> {
            for (int event = 1; event <= 80; event++) {
                scroll(4, 4 * event, event > 40);
            }
            canvas.requestFocus();
            Keystrokes.typeWithAltGr(KeyCode.PLUS, "~");
        });

        assertThat(length()).isEqualTo(afterOneNotch);
    }

    private String length() {
        return robot.textOf(".timeline-length");
    }

    private void scroll(double pixels, double total, boolean isInertia) {
        canvas.fireEvent(new ScrollEvent(
                ScrollEvent.SCROLL,
                800,
                300,
                800,
                300,
                false,
                false,
                false,
                false,
                false,
                isInertia,
                0,
                pixels,
                0,
                total,
                ScrollEvent.HorizontalTextScrollUnits.NONE,
                0,
                ScrollEvent.VerticalTextScrollUnits.NONE,
                0,
                0,
                null));
    }
}
