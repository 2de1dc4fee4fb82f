package io.ticketing.app.console.design;

import static io.ticketing.app.console.testing.UiRobot.onFx;
import static io.ticketing.app.operations.testing.Observed.SECOND;
import static io.ticketing.app.operations.testing.Observed.held;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.console.testing.ConsoleTestBase;
import io.ticketing.app.console.testing.LayoutFaults;
import io.ticketing.app.console.testing.ShownTexts;
import io.ticketing.app.operations.settings.Settings;
import io.ticketing.app.operations.testing.EventScript;
import io.ticketing.app.operations.testing.ScriptedLocks;
import io.ticketing.client.AcquireOutcome;
import io.ticketing.observer.ReportedKey;
import io.ticketing.observer.Signal;
import io.ticketing.protocol.Key;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javafx.scene.text.Text;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that two long keys which differ only in the middle can be told apart in completions, bars and cards. */
@Tag("window")
class CutKeysUiTest extends ConsoleTestBase {
    private static final String KEY = "tenant:" + "w".repeat(55) + ":1041:" + "m".repeat(55);
    private static final String OTHER_KEY = KEY.replace("1041", "1042");

    @BeforeEach
    void connect() {
        openConsole(Settings.Theme.LIGHT, 1_024, 700);
        console.connect();
        long ends = System.nanoTime() + 600 * SECOND;
        console.network.snapshot(Stream.concat(
                        Stream.of(held(KEY, 1, ends), held(OTHER_KEY, 2, ends)),
                        IntStream.range(10, 70).mapToObj(n -> held("user:" + n, n, ends)))
                .toArray(ReportedKey[]::new));
    }

    @Test
    void completionsShowWhereTheKeysDiffer() {
        robot.clickOn("#keys-acquire").write("ten");

        awaitDistinctCuts("#key-suggestions");
    }

    @Test
    void theBarOfPinnedKeysShowsWhereTheyDiffer() {
        robot.interact(() -> console.window.keys().setPinnedKeys(List.of(Key.of(KEY), Key.of(OTHER_KEY))));
        robot.interact(() -> console.select(Key.of("user:69")));

        awaitDistinctCuts("#pinned-keys");
    }

    @Test
    void theBarAndTheTableOfOwnRequestsShowWhereTheKeysDiffer() {
        acquire(KEY, 1);
        acquire(OTHER_KEY, 2);
        awaitDistinctCuts("#own-requests");

        console.open("actions");
        awaitDistinctCuts("#actions-table");
    }

    @Test
    void theCardOfADeadlockShowsWhereItsKeysDiffer() {
        ScriptedLocks locks = new ScriptedLocks(System.nanoTime() - 10 * SECOND);
        locks.hold(3, KEY).hold(4, OTHER_KEY).queue(3, OTHER_KEY).queue(4, KEY);
        console.network.snapshot(locks.keys());
        console.network.send(new Signal.Events(locks.script.take(), 0));
        // The console searches for cycles only once the events have caught up with the present.
        console.network.send(new Signal.Events(
                new EventScript(System.nanoTime()).busy(6, "user:1").take(), 0));
        console.open("blockers");

        awaitDistinctCuts(".cycle-card");
    }

    private void acquire(String key, long token) {
        console.network.acquireOutcome = new AcquireOutcome.Granted(token);
        robot.clickOn("#keys-acquire");
        robot.interact(
                () -> robot.lookup("#acquire-key").queryTextInputControl().setText(key));
        robot.confirm();
        await().until(() -> onFx(() -> ShownTexts.of(console.window.lookup("#own-requests"))).stream()
                .anyMatch(text -> text.contains(key + ": Held")));
    }

    private void awaitDistinctCuts(String query) {
        await().untilAsserted(() -> assertThat(onFx(() -> robot.lookup(query).queryAll().stream()
                        .flatMap(LayoutFaults::visibleNodes)
                        .filter(Text.class::isInstance)
                        .map(drawn -> ((Text) drawn).getText())
                        .toList()))
                .anyMatch(cut -> cut.contains("…1041…"))
                .anyMatch(cut -> cut.contains("…1042…")));
    }
}
