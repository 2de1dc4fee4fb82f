package io.ticketing.app.console.views.keys;

import static io.ticketing.app.console.testing.UiRobot.onFx;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.console.kit.Links;
import io.ticketing.app.console.testing.ConsoleFixture;
import io.ticketing.app.console.testing.ConsoleTestBase;
import io.ticketing.app.console.testing.ShownRows;
import io.ticketing.app.console.testing.ShownTexts;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.settings.Settings;
import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.app.operations.testing.Observed;
import io.ticketing.app.operations.testing.ScriptedLocks;
import io.ticketing.observer.Signal;
import io.ticketing.protocol.Key;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.ScrollPane;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that any key can be opened, and that its details say how it is. */
@Tag("window")
class KeyDetailsUiTest extends ConsoleTestBase {
    private static final String HANGING = "payment:settle";

    /** Scripts a key that is held for a second at a time, until a holder hangs and the requests of two hosts time out. */
    @BeforeEach
    void playAHang() {
        openConsole(Settings.Theme.LIGHT, 1_280, 720);
        console.connect();
        ScriptedLocks locks = new ScriptedLocks(System.nanoTime() - 240 * Observed.SECOND);
        locks.script.leaseSeconds = 900;
        locks.hold(4, "report:daily");
        for (int round = 0; round < 60; round++) {
            locks.hold(1 + round % 3, HANGING)
                    .queue(5, HANGING)
                    .hold(6, "stock:" + round % 3)
                    .after(1);
            locks.release(HANGING).release("stock:" + round % 3).after(1).release(HANGING);
        }
        locks.hold(1, HANGING);
        for (int round = 0; round < 12; round++) {
            locks.queue(2, HANGING).queue(3, HANGING).after(10).timeOut(HANGING).timeOut(HANGING);
        }
        locks.queue(2, HANGING).queue(3, HANGING).queue(5, HANGING);
        console.network.snapshot(locks.keys());
        console.network.send(new Signal.Events(locks.script.take(), 0));
    }

    @Test
    void aHangingKeyBeginsWithItsFindingAndGoesStaleWithTheServer() {
        show(HANGING);

        awaitTexts("#details-finding", "Hanging holder");
        awaitTexts("#details-figures", "Usual hold", "1 s", "Waiting", "3", "Failed", "24");
        assertThat(textsOf("#details-figures"))
                .as("the events reach back four minutes, and the time of this test")
                .anyMatch(text -> text.matches("last (4 min \\d\\d s|5 min( 00 s)?)"));
        awaitTexts("#ungranted", "10.0.3.2", "10.0.3.3");
        assertThat(textsOf("#ungranted")).contains("Failed", "12").doesNotContain("Refused tries");
        assertThat(textsOf("#queue")).containsSubsequence("Client", "Waited", "1", "2", "3");
        assertInSight(".holder-address", ".details-view .lease-bar", "#queue .link");
        assertThat(textsOf(".details-view")).noneMatch(text -> text.contains("are normal"));
        assertThat(onFx(() -> console.window.lookupAll("#keys-table .table-row-cell:troubled")))
                .hasSize(1);

        console.network.send(new Signal.Silent(System.nanoTime()));
        await().until(() -> onFx(() -> console.window.lookup(".details-view:stale") != null));
        assertThat(textsOf("#details-stale")).anyMatch(text -> text.startsWith("Not live."));
        await().untilAsserted(() ->
                assertThat(textsOf("#details-obstacle")).anyMatch(text -> text.contains("can be released again")));
        assertThat(textsOf("#details-finding")).noneMatch(text -> text.contains("lease ends"));

        await().until(() -> console.window.insights().newest().lastSeenNanos().isPresent());
        letTimePass();
        Map<String, String> before = hangingRow();
        List<String> waits = textsOf(".queue-figure0");
        letTimePass();
        assertThat(hangingRow())
                .containsEntry("REMAINING", before.get("REMAINING"))
                .containsEntry("SINCE", before.get("SINCE"))
                .containsEntry("LONGEST_WAIT", before.get("LONGEST_WAIT"));
        assertThat(textsOf(".queue-figure0")).isEqualTo(waits);
        assertThat(ShownRows.figures(console.window, "details-figures"))
                .containsEntry("Held for", before.get("SINCE"))
                .containsEntry("Waiting", "3");
        assertThat(textsOf(".holder-facts")).contains(before.get("REMAINING"));

        console.open("blockers");
        await().untilAsserted(() -> assertThat(
                        ShownRows.of(console.window, "blockers-table").getFirst())
                .containsEntry("HELD", before.get("SINCE"))
                .containsEntry("DIRECT", "3"));
    }

    /** Waits until the analysis has published two seconds more, which would have changed every age on the screen. */
    private void letTimePass() {
        long fromNanos = System.nanoTime();
        await().until(() -> console.window.insights().newest().atNanos() - fromNanos > 2 * Observed.SECOND);
    }

    private void assertInSight(String... queries) {
        double bottom = inScene(robot.lookup(".details-view").query()).getMaxY();
        for (String query : queries) {
            assertThat(robot.lookup(query).<Node>queryAll())
                    .as(query)
                    .isNotEmpty()
                    .allMatch(part -> inScene(part).getMaxY() <= bottom);
        }
    }

    @Test
    void anOpenedKeyHasTheWholeWidthWithItsWorstWaitAndDoesNotDefeatTheNextSearch() {
        robot.clickOn("#key-filter").write("stock");
        robot.push(KeyCode.CONTROL, KeyCode.K).write(HANGING);
        awaitTexts("#palette-found", HANGING);
        robot.type(KeyCode.ENTER);

        robot.awaitText("#opened-behind", "10.0.3.1");
        assertThat(robot.textOf("#opened-worst")).matches("\\d.* at \\d\\d:\\d\\d:\\d\\d, behind");
        assertThat(inScene(robot.lookup(".details-view").query()).getWidth()).isGreaterThan(1_150);
        awaitTexts("#ungranted", "10.0.3.2");
        assertInSight(".holder-address", ".details-view .lease-bar", "#queue .link", "#ungranted", "#opened-canvas");

        robot.push(KeyCode.CONTROL, KeyCode.F).write("report");
        await().untilAsserted(() -> assertThat(ShownRows.of(console.window, "keys-table"))
                .extracting(row -> row.get("KEY"))
                .containsExactly("report:daily"));
    }

    @Test
    void enterOpensTheSelectedKeyAndEscapeReturnsToItsRow() {
        robot.interact(() -> console.window.keys().reveal(Key.of(HANGING)));
        robot.type(KeyCode.ENTER);
        robot.awaitText("#opened-behind", "10.0.3.1");

        robot.type(KeyCode.ESCAPE);
        await().until(() -> onFx(() -> console.window.lookup("#keys-table").isFocused()));
        assertThat(onFx(() -> console.window.keys().selectedKeyProperty().get()))
                .isEqualTo(Key.of(HANGING));
        await().until(() ->
                console.window.insights().newest().timeline().subject().isEmpty());
    }

    private Map<String, String> hangingRow() {
        return assertThat(ShownRows.of(console.window, "keys-table"))
                .filteredOn(row -> HANGING.equals(row.get("KEY")))
                .singleElement()
                .actual();
    }

    @Test
    void theDetailsOfEachKeyBeginAtTheTopAndSayWhoUsesIt() {
        show(HANGING);
        awaitTexts("#details-users", "10.0.3.1", "10.0.3.2", "10.0.3.3", "10.0.3.5");
        assertThat(textsOf("#details-users")).doesNotContain("10.0.3.4", "10.0.3.6");
        ScrollPane scroll = robot.lookup(".details-view .scroll-pane").query();
        robot.interact(() -> scroll.setVvalue(0.5));

        show("stock:1");

        await().untilAsserted(() -> assertThat(textsOf("#details-users")).containsExactly("Used by", "10.0.3.6"));
        assertThat(onFx(scroll::getVvalue)).isZero();
    }

    @Test
    void thePatternOfAHangingKeyCallsNothingNormal() {
        console.open("patterns");

        awaitTexts("#pattern-finding", "Hanging holder");
        assertThat(textsOf("#pattern-use")).noneMatch(text -> text.contains("are normal"));

        robot.clickOn("stock:*");
        await().untilAsserted(() -> assertThat(textsOf("#pattern-use")).anyMatch(text -> text.contains("are normal")));
    }

    @Test
    void theHolderTheWaitersAndThePatternLeadToTheirDetails() {
        List<Subject> opened = new CopyOnWriteArrayList<>();
        show(HANGING);
        awaitTexts("#details-pattern", HANGING);
        robot.interact(() -> {
            Node details = console.window.lookup(".details-view");
            Links.follow(details, opened::add);
            Stream.of(".holder-address", "#queue .link", "#details-pattern")
                    .forEach(link -> ((Hyperlink) details.lookup(link)).fire());
        });

        assertThat(opened)
                .containsExactly(
                        new Subject.OfAddress("10.0.3.1"),
                        new Subject.OfAddress("10.0.3.2"),
                        new Subject.OfPattern(new KeyPattern(HANGING)));
    }

    @Test
    void aKeyThatWasNeverSeenCanBePinnedAndAcquired() {
        show("never:seen");
        awaitTexts(".details-head", "never:seen", "Free", "Timeline");

        robot.clickOn("#details-pin");
        assertThat(onFx(console.window.keys()::pinnedKeys)).containsExactly(Key.of("never:seen"));
        robot.clickOn("#details-acquire").confirm();
        await().until(() -> console.network.acquires.size() == 1);
        assertThat(console.network.acquires.getFirst().keys().first()).isEqualTo(Key.of("never:seen"));
        assertThat(onFx(() -> console.window.insights().newest().patterns()))
                .noneMatch(summary -> summary.pattern().matches("never:seen"));
    }

    @Test
    void theDetailsKeepStillWhenTheirKeyIsReleased() {
        show("report:daily");
        awaitTexts(".details-view", "Holder", "10.0.3.4:4000");
        Node below = robot.lookup("#queue-trend").query();
        double top = onFx(() -> below.localToScene(0, 0).getY());

        console.network.drop("report:daily");

        awaitTexts(".details-view", "Free", "Last holder seen", "no longer held");
        assertThat(onFx(() -> below.localToScene(0, 0).getY())).isEqualTo(top);
    }

    @Test
    void theSearchFindsAFreeKey() {
        robot.push(KeyCode.CONTROL, KeyCode.K).write("stock:1");
        awaitTexts("#palette-found", "stock:1", "free");

        robot.type(KeyCode.ENTER);
        awaitTexts(".details-head", "stock:1", "Free");
    }

    @Test
    void theEventsOpenOnRequestAndFollowTheFilterOnlyInThisView() {
        assertThat(robot.lookup(".events-table").tryQuery()).isEmpty();
        robot.clickOn("#keys-events").clickOn("#key-filter").write("stock:1");
        await().untilAsserted(() ->
                assertThat(textsOf(".events-table")).contains("stock:1").doesNotContain(HANGING));

        console.open("events");
        assertThat(robot.textOf("#event-filter")).isEmpty();

        robot.interact(console.window::saveLayout);
        assertThat(console.keeper.current().layoutOf(ConsoleFixture.TARGET).eventsOpen())
                .isTrue();
    }

    private static Bounds inScene(Node part) {
        return onFx(() -> part.localToScene(part.getLayoutBounds()));
    }

    private void show(String key) {
        robot.interact(() -> console.window.keys().reveal(Key.of(key)));
    }

    private void awaitTexts(String query, String... texts) {
        await().untilAsserted(() -> assertThat(textsOf(query)).contains(texts));
    }

    private List<String> textsOf(String query) {
        return onFx(() -> console.window.lookupAll(query).stream()
                .flatMap(node -> ShownTexts.of(node).stream())
                .toList());
    }
}
