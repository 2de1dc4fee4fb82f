package io.ticketing.app.system.agreement;

import static io.ticketing.app.console.testing.ShownRows.seconds;
import static io.ticketing.app.console.testing.UiRobot.onFx;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.console.kit.Links;
import io.ticketing.app.console.testing.ConsoleFixture;
import io.ticketing.app.console.testing.ShownRows;
import io.ticketing.app.console.testing.ShownTexts;
import io.ticketing.app.console.testing.UiRobot;
import io.ticketing.app.console.views.timeline.TimelineView;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.statistics.activity.Activity;
import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.protocol.Key;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javafx.event.EventType;
import javafx.geometry.Point2D;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.input.KeyCode;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;

/** Reads the texts of the console's views, and compares them with what two waiting clients experience. */
record ShownWaits(ConsoleFixture console) {

    /** This height on the timeline of a key is within its chart of waiters, at the default text size. */
    private static final double WAITERS_CHART_Y = 85;

    /** Returns the address that Keys shows for the holder, once the key has this many waiters. */
    String awaitWaiters(WaitingClients truth, int count) {
        in("keys", () -> assertThat(keyRow(truth)).containsEntry("WAITERS", String.valueOf(count)));
        return keyRow(truth).get("ADDRESS");
    }

    void assertAllViews(WaitingClients truth, String holder) {
        in("keys", () -> {
            Map<String, String> row = keyRow(truth);
            assertThat(row).containsEntry("WAITERS", "2");
            assertThat(row.get("ADDRESS")).startsWith(holder);
            truth.assertLongest(seconds(row.get("LONGEST_WAIT")));
        });
        assertBlockers(truth, holder);
        List<String> waiters = victims(truth).map(row -> row.get("WHO")).toList();
        showPattern(truth);
        in(
                "patterns",
                () -> assertThat(rows("contention-table", "SUBJECT", truth))
                        .singleElement()
                        .satisfies(row -> {
                            assertThat(row).containsEntry("WAITING", "2");
                            truth.assertLongest(seconds(row.get("LONGEST")));
                        }));
        new UiRobot().interact(() -> console.select(Key.of(truth.key)));
        in("keys", () -> {
            truth.assertAges(texts(".queue-figure0"));
            assertThat(texts("#queue")).containsAll(waiters);
        });
        in(
                "events",
                () -> truth.assertAges(rows("events-table", "key", truth).stream()
                        .filter(row -> "waiting".equals(row.get("outcome")))
                        .map(row -> row.get("waited"))));
        showTimeline(truth);
        in("timeline", () -> {
            List<String> bars = ShownRows.openWaitsInTimeline(console.window);
            truth.assertAges(bars.stream());
            assertThat(bars)
                    .noneMatch(bar -> bar.contains("≥"))
                    .map(bar -> bar.substring(0, bar.indexOf(' ')))
                    .containsExactlyInAnyOrderElementsOf(waiters);
        });
        in("timeline", () -> assertThat(waiterCountsInTimeline()).endsWith(2).allMatch(count -> count <= 2));
        showPattern(truth);
        in(
                "patterns",
                () -> assertThat(patternFigures().get("Clients"))
                        .isEqualTo(String.valueOf(truth.clientsAfterOutage())));
        in(
                "overview",
                () -> assertThat(charts().waiting().values()).endsWith(4.0).noneMatch(count -> count > 4.5));
    }

    /** The chart leaves out waiters that could be a leader's standbys, so a request has to fail first. */
    void assertChartAfterAFailure(WaitingClients truth) throws InterruptedException {
        in("overview", () -> assertThat(charts().waitSeconds().values()).endsWith(0.0));
        truth.timeOut();
        in("overview", () -> truth.assertLongest(charts().waitSeconds().values().getLast()));
    }

    private Activity charts() {
        return console.window.insights().newest().activity();
    }

    /** Cluster shows waiters only for a single server. */
    void assertServerCounts() {
        in(
                "cluster",
                () -> assertThat(String.join("|", ShownTexts.of(console.window)))
                        .contains("Waiters|4 of ", "Waiters in the longest queue|2 of "));
    }

    /** Patterns counts a wait when it has ended. A percentile is accurate to a sixteenth, and is then rounded. */
    void assertEndedWait(WaitingClients truth, double waitedSeconds) {
        showPattern(truth);
        in(
                "patterns",
                () -> assertThat(seconds(patternFigures().getOrDefault("Wait p99", "")))
                        .isCloseTo(waitedSeconds, within(waitedSeconds / 16 + WaitingClients.TOLERANCE_SECONDS)));
    }

    /** Checks the marks of two keys with two waiters each, whose first requests the console has not seen. */
    void assertLowerBounds(WaitingClients truth) {
        in("keys", () -> assertMarks("keys-table", 2));
        in("blockers", () -> assertMarks("blockers-table", 2));
        showPattern(truth);
        in("patterns", () -> assertMarks("contention-table", 1));
        in("events", () -> assertMarks("events-table", 4));
        new UiRobot().interact(() -> console.select(Key.of(truth.key)));
        in("keys", () -> assertThat(texts(".queue-figure0")).hasSize(2).allMatch(text -> text.contains("≥")));
        showTimeline(truth);
        in(
                "timeline",
                () -> assertThat(ShownRows.openWaitsInTimeline(console.window))
                        .hasSize(2)
                        .allMatch(bar -> bar.contains("≥")));
    }

    private void assertMarks(String table, int count) {
        assertThat(texts("#" + table + " .table-cell"))
                .filteredOn(text -> text.contains("may have waited before"))
                .hasSizeGreaterThanOrEqualTo(count);
    }

    private void showPattern(WaitingClients truth) {
        new UiRobot().interact(() -> Links.open(console.window, new Subject.OfPattern(new KeyPattern(truth.key))));
    }

    private Map<String, String> patternFigures() {
        return ShownRows.figures(console.window, "pattern-figures");
    }

    private void showTimeline(WaitingClients truth) {
        console.open("timeline");
        new UiRobot()
                .interact(() -> ((TimelineView) console.window.lookup(".timeline-view"))
                        .show(new Subject.OfKey(Key.of(truth.key))));
    }

    /** Moves the pointer along the chart of waiters from left to right, and reads the line below the timeline. */
    private List<Integer> waiterCountsInTimeline() {
        return onFx(() -> {
            Node canvas = console.window.lookup("#timeline-canvas");
            List<Integer> counts = new ArrayList<>();
            for (int x = 0; x < canvas.getLayoutBounds().getWidth(); x++) {
                point(canvas, MouseEvent.MOUSE_MOVED, x);
                String line = timelineSummary();
                if (line.contains(" waiting at ")) {
                    counts.add(Integer.valueOf(line.substring(0, line.indexOf(' '))));
                }
            }
            point(canvas, MouseEvent.MOUSE_EXITED, 0);
            return counts;
        });
    }

    private static void point(Node canvas, EventType<MouseEvent> type, double x) {
        Point2D at = canvas.localToScene(x, WAITERS_CHART_Y);
        canvas.fireEvent(new MouseEvent(
                type,
                at.getX(),
                at.getY(),
                0,
                0,
                MouseButton.NONE,
                0,
                false,
                false,
                false,
                false,
                false,
                false,
                false,
                false,
                false,
                false,
                null));
    }

    private String timelineSummary() {
        return ((Label) console.window.lookup("#timeline-summary")).getText();
    }

    private void assertBlockers(WaitingClients truth, String holder) {
        console.open("blockers");
        UiRobot robot = new UiRobot();
        in(
                "blockers",
                () -> assertThat(rows("blockers-table", "KEYS", truth))
                        .singleElement()
                        .satisfies(row -> {
                            assertThat(row).containsEntry("WHO", holder).containsEntry("DIRECT", "2");
                            truth.assertTotal(seconds(row.get("CAUSED")));
                        }));
        if (victims(truth).findAny().isEmpty()) {
            robot.clickOn(holder).type(KeyCode.RIGHT);
        }
        in("blockers", () -> truth.assertAges(victims(truth).map(row -> row.get("CAUSED"))));
    }

    private Stream<Map<String, String>> victims(WaitingClients truth) {
        return rows("blockers-table").stream()
                .dropWhile(row -> !truth.key.equals(row.get("WHO")))
                .skip(1)
                .limit(2);
    }

    private void in(String view, Runnable assertion) {
        console.open(view);
        await(view).untilAsserted(assertion::run);
    }

    private Map<String, String> keyRow(WaitingClients truth) {
        return assertThat(rows("keys-table", "KEY", truth)).singleElement().actual();
    }

    private List<Map<String, String>> rows(String table, String keyColumn, WaitingClients truth) {
        return rows(table).stream()
                .filter(row -> truth.key.equals(row.get(keyColumn)))
                .toList();
    }

    private List<Map<String, String>> rows(String table) {
        return ShownRows.of(console.window, table);
    }

    private Stream<String> texts(String selector) {
        return onFx(() -> console.window.lookupAll(selector).stream()
                        .flatMap(node -> ShownTexts.of(node).stream())
                        .toList())
                .stream();
    }
}
