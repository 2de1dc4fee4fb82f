package io.ticketing.app.system.agreement;

import static io.ticketing.app.console.testing.UiRobot.onFx;
import static io.ticketing.app.system.agreement.WaitingClients.seconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.console.testing.ConsoleFixture;
import io.ticketing.app.console.testing.ShownTexts;
import io.ticketing.app.console.testing.UiRobot;
import io.ticketing.app.operations.analysis.statistics.activity.Activity;
import io.ticketing.protocol.Key;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.TableCell;
import javafx.scene.input.KeyCode;

/** Reads the texts of the console's views, and compares them with what two waiting clients experience. */
record ShownWaits(ConsoleFixture console) {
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
        in("contention", () -> assertThat(rows("contention-table", "SUBJECT", truth))
                .singleElement()
                .satisfies(row -> {
                    assertThat(row).containsEntry("WAITING", "2");
                    truth.assertLongest(seconds(row.get("LONGEST")));
                }));
        in("waitgraph", () -> {
            List<Map<String, String>> links = rows("wait-table", "KEY", truth);
            truth.assertAges(links.stream().map(link -> link.get("SINCE")));
            assertThat(links).extracting(link -> link.get("HOLDER")).containsExactly(holder, holder);
            assertThat(links).extracting(link -> link.get("WAITER")).containsExactlyInAnyOrderElementsOf(waiters);
        });
        new UiRobot().interact(() -> console.window.show(Key.of(truth.key)));
        in("keys", () -> {
            truth.assertAges(texts(".waiter-times"));
            assertThat(texts(".waiter-row")).containsAll(waiters);
        });
        in(
                "events",
                () -> truth.assertAges(rows("events-table", "key", truth).stream()
                        .filter(row -> "waiting".equals(row.get("outcome")))
                        .map(row -> row.get("waited"))));
        in("overview", () -> {
            Activity charts = console.window.insights().newest().activity();
            truth.assertLongest(charts.waitSeconds().values().getLast());
            assertThat(charts.waiting().values()).endsWith(4.0).noneMatch(count -> count > 4.5);
        });
    }

    private void assertBlockers(WaitingClients truth, String holder) {
        console.open("blocking");
        UiRobot robot = new UiRobot();
        robot.clickOn("Blockers");
        in("blocking", () -> assertThat(rows("blockers-table", "KEYS", truth))
                .singleElement()
                .satisfies(row -> {
                    assertThat(row).containsEntry("WHO", holder).containsEntry("DIRECT", "2");
                    truth.assertTotal(seconds(row.get("CAUSED")));
                }));
        if (victims(truth).findAny().isEmpty()) {
            robot.clickOn(robot.lookup("#blockers-table").lookup(holder).<Node>query())
                    .type(KeyCode.RIGHT);
        }
        in("blocking", () -> truth.assertAges(victims(truth).map(row -> row.get("CAUSED"))));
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

    /** Returns the visible rows, each as its texts by the id of their column. */
    private List<Map<String, String>> rows(String table) {
        return onFx(() -> {
            Map<Integer, Map<String, String>> rows = new TreeMap<>();
            for (Node node : console.window.lookupAll("#" + table + " .table-cell")) {
                if (node instanceof TableCell<?, ?> cell
                        && !cell.isEmpty()
                        && cell.getParent().isVisible()) {
                    rows.computeIfAbsent(cell.getIndex(), _ -> new HashMap<>())
                            .put(cell.getTableColumn().getId(), cell.getText());
                }
            }
            return List.copyOf(rows.values());
        });
    }

    private Stream<String> texts(String selector) {
        return onFx(() -> console.window.lookupAll(selector).stream()
                        .flatMap(node -> ShownTexts.of(node).stream())
                        .toList())
                .stream();
    }
}
