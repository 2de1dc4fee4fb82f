package io.ticketing.app.console.views.events;

import static io.ticketing.app.operations.testing.Observed.granted;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.console.kit.Links;
import io.ticketing.app.console.testing.BusyServer;
import io.ticketing.app.console.testing.ConsoleTestBase;
import io.ticketing.app.console.testing.LayoutFaults;
import io.ticketing.app.console.testing.Screenshots;
import io.ticketing.app.console.testing.UiRobot;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.settings.Settings.Theme;
import io.ticketing.app.operations.testing.EventScript;
import io.ticketing.app.operations.testing.Observed;
import io.ticketing.client.AcquireOutcome;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.observer.Signal;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.MatrixRow;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.LongStream;
import javafx.scene.Node;
import javafx.scene.control.Labeled;
import javafx.scene.control.TableCell;
import javafx.scene.control.TableView;
import javafx.scene.control.TextInputControl;
import javafx.scene.control.skin.VirtualFlow;
import javafx.scene.input.Clipboard;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.Region;
import javafx.scene.text.Text;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests searching events, and exporting them to a file. */
@Tag("window")
class EventsUiTest extends ConsoleTestBase {

    @BeforeEach
    void start() {
        openConsole(Theme.LIGHT, 1240, 760);
    }

    private int rows(String table) {
        return robot.lookup(table).<TableView<?>>query().getItems().size();
    }

    @Test
    void theNewestOfManyEventsIsAlwaysInSight() {
        console.connect();
        console.open("events");
        console.network.script(LongStream.range(1, 1_280)
                .mapToObj(id -> granted(id, "order", id))
                .toArray(ReportedEvent[]::new));

        LongStream.rangeClosed(1_280, 1_305).forEach(id -> {
            console.network.script(granted(id, "order", id));
            await().until(() -> rows(".event-search .events-table") == id);
            VirtualFlow<?> flow =
                    robot.lookup(".event-search .events-table .virtual-flow").query();
            await().untilAsserted(() -> assertThat(
                            UiRobot.onFx(() -> flow.getLastVisibleCell().getIndex() + 1L))
                    .isEqualTo(id));
        });
    }

    @Test
    void eventsAreFoundAndExportedByKeys() throws Exception {
        console.connect();
        robot.clickOn("#rail-events");
        for (long i = 1; i <= 40; i++) {
            console.network.script(granted(i, i % 2 == 0 ? "order" : "stock", i));
        }
        await().until(() -> rows(".event-search .events-table") == 40);
        robot.clickOn("#events-fields");
        robot.clickOn("#event-key").write("stock");
        await().until(() -> rows(".event-search .events-table") == 20);
        robot.clickOn("#event-token").write("7");
        await().until(() -> rows(".event-search .events-table") == 1);
        Screenshots.take("history-light-1240", console.window);

        Path file = folder.resolve("found.csv");
        robot.push(KeyCode.CONTROL, KeyCode.E);
        TextInputControl name = robot.lookup("#export-file").query();
        robot.interact(() -> name.setText(file.toString()));
        assertThat(UiRobot.onFx(() -> LayoutFaults.in(name.getScene().getRoot())))
                .isEmpty();
        Screenshots.take("export-light-1240", name);
        robot.type(KeyCode.ENTER);
        await().until(() -> robot.textOf("#export-note").startsWith("1 row written"));
        assertThat(Files.readAllLines(file)).hasSize(2).last().asString().contains(",GRANTED,A1,,stock,7000,7,");
        robot.type(KeyCode.ESCAPE);
    }

    @Test
    void aKeyInACopiedEventCannotActAsASpreadsheetFormula() throws Exception {
        console.connect();
        robot.clickOn("#rail-events");
        console.network.script(granted(1, "=1;=2", 1));
        await().until(() -> rows(".event-search .events-table") == 1);
        TableView<?> table = robot.lookup(".event-search .events-table").query();
        robot.interact(() -> {
            table.requestFocus();
            table.getSelectionModel().selectFirst();
        });

        robot.push(KeyCode.CONTROL, KeyCode.C);

        await().untilAsserted(() -> assertThat(
                        UiRobot.onFx(() -> Clipboard.getSystemClipboard().getString()))
                .contains("\t'=1;'=2\t"));
    }

    @Test
    void aRequestIsOneLineWhoseRawEventsAreInTheDetailsAndBehindAToggle() throws Exception {
        console.connect();
        robot.clickOn("#rail-events");
        EventScript script = new EventScript(System.nanoTime());
        console.network.send(new Signal.Events(script.queued(7, "order:1").take(), 0));
        await().until(() -> isInTable("waiting"));

        script.after(1_200_000_000L)
                .handed(MatrixRow.R1, 7, 17_982_345_600_001L, 17_982_345_600_000L, 1_200, "order:1");
        console.network.send(new Signal.Events(script.take(), 0));
        await().until(() -> isInTable("granted") && isInTable("1.2 s"));
        assertThat(rows(".event-search .events-table")).isOne();
        assertThat(isInTable("A4")).isFalse();

        script.busy(8, "order:1")
                .timedOut(9, 0, "order:1")
                .notCurrent(9, 4, "stock")
                .queued(6, "order:1", "stock");
        console.network.send(new Signal.Events(
                script.expired(7, 17_982_345_600_001L, 30_000, "order:1").take(), 17));
        await().until(() -> isInTable("17 events were missed here."));
        robot.clickOn("#events-fields").clickOn("granted");
        await().until(() -> robot.lookup("#event-details .rule").queryAll().size() == 2);
        assertFits("event-details-light-1240");

        robot.clickOn("#events-raw");
        await().until(() -> rows(".event-search .events-table") == 8 && isInTable("A4"));
        assertFits("raw-events-light-1240");
    }

    @Test
    void aSearchSaysInOneLineThatMatchesMayBeMissing() throws Exception {
        console.connect();
        robot.clickOn("#rail-events");
        EventScript script = new EventScript(System.nanoTime());
        console.network.send(new Signal.Events(script.granted(7, 1, "order:1").take(), 0));
        await().until(() -> isInTable("granted"));
        console.network.send(new Signal.Events(
                script.after(5_000_000_000L).granted(8, 2, "stock").take(), 17));
        await().until(() -> isInTable("17 events were missed here."));

        robot.clickOn("#events-fields").clickOn("#event-key").write("order");

        await().until(() -> rows(".event-search .events-table") == 1);
        assertThat(UiRobot.onFx(() -> robot.lookup(".event-search .event-gaps").queryAllAs(Labeled.class).stream()
                        .map(Labeled::getText)
                        .toList()))
                .anyMatch(text -> text.startsWith("Matches may be missing, because the events between "));
        assertFits("events-with-gap-light-1240");
    }

    @Test
    void aRequestFitsWithItsDetailsOpen() throws Exception {
        console.network.acquireOutcome = new AcquireOutcome.Granted(17_982_345_600_001L);
        console.connect();
        robot.clickOn("#rail-actions").clickOn("#actions-acquire");
        TextInputControl key = robot.lookup("#acquire-key").query();
        robot.interact(() -> key.setText(BusyServer.UUID_KEY));
        robot.clickOn("#acquire-button");
        robot.clickOn("#request-show-bytes");
        await().until(() -> robot.lookup(".request-bytes .label").tryQuery().isPresent());
        assertFits("request-light-1240");
    }

    @Test
    void aKeyAndAClientLeadToTheirDetailsByMouseAndByKeyboard() {
        console.connect();
        console.open("events");
        List<Subject> opened = new CopyOnWriteArrayList<>();
        robot.interact(() -> Links.follow(robot.lookup(".event-search").query(), opened::add));
        console.network.send(new Signal.Events(
                new EventScript(System.nanoTime())
                        .from("10.0.3.7:4000")
                        .granted(7, 1, "order:1")
                        .take(),
                0));
        await().until(() -> isInTable("granted"));
        Subject key = new Subject.OfKey(Key.of("order:1"));
        Subject client = new Subject.OfAddress("10.0.3.7");

        robot.clickOn("granted");
        assertThat(robot.isVisible("#event-details")).isTrue();
        assertThat(opened).isEmpty();

        robot.type(KeyCode.ENTER);
        robot.interact(robot.lookup(".event-facts .link").nth(1).query()::requestFocus)
                .type(KeyCode.SPACE);
        robot.clickOn(robot.lookup(".events-table .linked .text")
                .match(node -> ((Text) node).getText().equals("10.0.3.7:4000"))
                .<Node>query());

        assertThat(opened).containsExactly(key, client, client);
    }

    @Test
    void onlyTheGrantWhoseHolderHasTheKeyNowIsMarkedAsStillHeld() throws Exception {
        console.connect();
        console.open("events");
        console.network.script(granted(1, "pay", 41), granted(2, "pay", 42));
        console.network.snapshot(Observed.held("pay", 42, System.nanoTime() + 30 * Observed.SECOND));

        await().until(() -> isInTable("still held"));
        assertThat(isInTable("Requested")).isTrue();
        assertThat(UiRobot.onFx(() -> robot.lookup(".event-search .table-cell:still-held").queryAll().stream()
                        .map(cell -> ((TableCell<?, ?>) cell).getIndex())
                        .distinct()
                        .toList()))
                .containsExactly(1);
        assertFits("events-still-held-light-1240");

        console.network.drop("pay");
        await().until(() -> !isInTable("still held"));
    }

    @Test
    void aSelectedForceReleaseShowsItsReasonAndTheListOffersToFollowAgain() throws Exception {
        console.connect();
        console.network.snapshot(Observed.held("order:1", 12, System.nanoTime() + 600 * Observed.SECOND));
        robot.interact(() -> console.select(Key.of("order:1")));
        robot.clickOn("#action-force").clickOn("#force-reason").write("Hangs.").clickOn("#force-release");
        await().until(() -> !console.network.releases.isEmpty());
        console.open("events");
        EventScript script = new EventScript(System.nanoTime()).released(MatrixRow.R2, 7, 12, 900, "order:1");
        console.network.send(new Signal.Events(script.take(), 0));
        await().until(() -> isInTable("force release"));
        Labeled follow = robot.lookup(".event-search #events-held-back").query();
        assertThat(follow.isVisible()).isFalse();

        robot.clickOn("force release");
        assertThat(robot.textOf(".event-search #event-note")).isEqualTo("Reason: Hangs.");
        assertThat(follow.getText()).isEqualTo("Follow again");
        assertFits("events-reason-light-1240");

        robot.clickOn(follow);
        assertThat(robot.isVisible(".event-search #event-details")).isFalse();
        assertThat(follow.isVisible()).isFalse();
    }

    private void assertFits(String picture) throws Exception {
        Screenshots.save(picture, console.window);
        assertThat(UiRobot.onFx(() -> LayoutFaults.in(console.window.getCenter())))
                .isEmpty();
    }

    private boolean isInTable(String text) {
        return UiRobot.onFx(() -> LayoutFaults.visibleNodes(
                        robot.lookup(".event-search .events-table").query())
                .anyMatch(node -> node instanceof Labeled label && text.equals(label.getText())));
    }

    @Test
    void theDetailsKnowTheirHeightBeforeTheyGetAnotherWidth() {
        console.connect();
        console.open("events");
        console.network.script(granted(1, BusyServer.UUID_KEY, 12));
        await().until(() -> isInTable("granted"));
        robot.clickOn("granted");
        Region details = robot.lookup("#event-details").query();
        Region facts = robot.lookup(".event-facts").query();

        robot.interact(() -> {
            for (int width : List.of(300, 1_400, 300)) {
                double height = details.prefHeight(width);
                details.resize(width, height);
                details.layout();
                details.requestLayout();
                assertThat(details.prefHeight(width)).isEqualTo(height);
                assertThat(facts.getChildrenUnmodifiable())
                        .allMatch(fact -> fact.getBoundsInParent().getMaxX() <= facts.getWidth() + 1
                                && fact.getLayoutY() + fact.getLayoutBounds().getHeight() <= facts.getHeight());
            }
        });
    }
}
