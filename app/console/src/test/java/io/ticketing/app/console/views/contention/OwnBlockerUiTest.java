package io.ticketing.app.console.views.contention;

import static io.ticketing.app.console.testing.UiRobot.isShown;
import static io.ticketing.app.console.testing.UiRobot.onFx;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.console.testing.ConsoleTestBase;
import io.ticketing.app.console.testing.Screenshots;
import io.ticketing.app.operations.settings.Settings;
import io.ticketing.app.operations.state.RequestEntry;
import io.ticketing.app.operations.testing.Observed;
import io.ticketing.app.operations.testing.ScriptedLocks;
import io.ticketing.client.AcquireOutcome;
import io.ticketing.observer.ReportedKey;
import io.ticketing.observer.Signal;
import java.io.IOException;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the details of a blocker that is the console itself. */
@Tag("window")
class OwnBlockerUiTest extends ConsoleTestBase {
    private void acquire(ReportedKey key) {
        long token = key.holder().fencingToken();
        console.network.acquireOutcome = new AcquireOutcome.Granted(token);
        robot.push(KeyCode.CONTROL, KeyCode.N).write(key.key().text()).confirm();
        await().until(() -> onFx(() -> console.window.keys().state().requests()).stream()
                .filter(RequestEntry::isHeld)
                .anyMatch(entry -> entry.fencingToken() == token));
    }

    @Test
    void theNextLockTakesNeitherThePlaceNorTheFocusOfAReleasedOne() throws IOException {
        openConsole(Settings.Theme.LIGHT, 1_280, 800);
        console.connect();
        ScriptedLocks locks = new ScriptedLocks(System.nanoTime() - 20 * Observed.SECOND);
        locks.hold(1, "a").hold(1, "b").queue(2, "a").after(5).queue(3, "b");
        console.network.snapshot(locks.keys());
        console.network.send(new Signal.Events(locks.script.take(), 0));
        for (ReportedKey key : locks.keys()) {
            acquire(key);
        }
        console.open("blockers");
        await().until(() -> onFx(() ->
                !robot.lookup("#blockers-table").queryTableView().getItems().isEmpty()));
        robot.interact(() -> robot.lookup("#blockers-table")
                .queryTableView()
                .getSelectionModel()
                .selectFirst());
        await().until(() -> isShown(robot, "Release a") && isShown(robot, "Release b"));
        Node first = robot.lookup("Release a").queryButton();
        Node second = robot.lookup("Release b").queryButton();
        Bounds place = onFx(second::getBoundsInParent);

        robot.clickOn(first);
        await().until(() -> console.network.releases.size() == 1);
        console.network.snapshot(locks.release("a").keys());
        console.network.send(new Signal.Events(locks.script.take(), 0));
        await().until(() -> onFx(first::isDisabled));

        assertThat(onFx(second::getBoundsInParent)).isEqualTo(place);
        assertThat(onFx(console.scene::getFocusOwner)).isNotSameAs(second);
        Screenshots.take("blocker-own", console.window);
        robot.clickOn(second);
        await().untilAsserted(() -> assertThat(console.network.releases)
                .extracting(release -> release.keys().first().text())
                .containsExactly("a", "b"));
    }
}
