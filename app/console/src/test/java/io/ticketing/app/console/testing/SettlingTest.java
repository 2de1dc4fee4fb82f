package io.ticketing.app.console.testing;

import static io.ticketing.app.console.testing.UiRobot.onFx;
import static io.ticketing.app.operations.testing.Observed.SECOND;
import static io.ticketing.app.operations.testing.Observed.held;
import static io.ticketing.app.operations.testing.Observed.waiter;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.operations.analysis.InsightSnapshot;
import io.ticketing.app.operations.settings.Settings.Theme;
import io.ticketing.observer.ReportedKey;
import io.ticketing.observer.proto.Welcome;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import javafx.scene.control.Labeled;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The first two tests wait for nothing, so each fails if a read can overtake a stimulus. */
@Tag("window")
class SettlingTest extends ConsoleTestBase {
    private final long leaseEndNanos = System.nanoTime() + 600 * SECOND;

    @Test
    void aReadSeesWhatHasToPassSlowThreadsPausesAndSeveralPulses() {
        openConsole(Theme.LIGHT, 1_024, 700);
        Welcome welcome = console.network.welcomes.apply(ConsoleFixture.TARGET.observer());
        console.network.welcomes = _ -> new CompletableFuture<Welcome>()
                .completeOnTimeout(welcome, 300, TimeUnit.MILLISECONDS)
                .join();

        console.connect();
        assertThat(console.network.subscriptions).isNotEmpty();

        console.network.snapshot(IntStream.range(1_000, 3_000)
                .mapToObj(id -> held("order:" + id, id, leaseEndNanos))
                .toArray(ReportedKey[]::new));
        assertThat(ShownRows.of(console.window, "keys-table")).hasSizeGreaterThan(15);

        for (String key : List.of("b", "a")) {
            console.network.change(held(key, 1, leaseEndNanos, List.of(waiter(8, System.nanoTime()))));
            long sentNanos = System.nanoTime();

            InsightSnapshot results = onFx(() -> console.window.insights().newest());
            assertThat(results.atNanos()).isGreaterThan(sentNanos);
            assertThat(results.findingsNanos()).isGreaterThan(sentNanos);
            assertThat(onFx(() -> console.window.keys().shown()))
                    .anyMatch(row -> row.key().text().equals(key));
        }
    }

    @Test
    void aWindowThatNeverRestsShowsWhatWasSentBeforeTheRead() {
        openConsole(Theme.LIGHT, 1_024, 700);
        console.connect();
        console.network.snapshot();
        robot.interact(() -> console.scene.addPostLayoutPulseListener(
                () -> console.network.change(held("busy", System.nanoTime(), leaseEndNanos))));

        for (String key : List.of("first", "second")) {
            console.network.change(held(key, 1, leaseEndNanos));

            assertThat(UiRobot.isShown(robot, key)).as(key).isTrue();
        }
    }

    /** Settling refreshes a window, so no other test would notice if the console stopped doing that. */
    @Test
    void aWindowAlsoBringsItselfUpToDate() {
        openConsole(Theme.LIGHT, 1_024, 700);
        console.connect();
        console.network.snapshot();
        assertThat(UiRobot.isShown(robot, "later")).isFalse();

        console.network.change(held("later", 1, leaseEndNanos));
        long sentNanos = System.nanoTime();

        await().until(() ->
                Settling.onFxAtOnce(() -> console.window.insights().newest().findingsNanos() > sentNanos
                        && console.window.lookupAll("*").stream()
                                .anyMatch(node -> node instanceof Labeled label && "later".equals(label.getText()))));
    }
}
