package io.ticketing.app.console.pages.recordings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.console.kit.Theming;
import io.ticketing.app.console.shell.ConsoleWindow;
import io.ticketing.app.console.testing.ConsoleTestBase;
import io.ticketing.app.console.testing.Screenshots;
import io.ticketing.app.console.testing.ShownTexts;
import io.ticketing.app.console.testing.TestHistoryDirectory;
import io.ticketing.app.console.testing.UiRobot;
import io.ticketing.app.console.views.events.EventRow;
import io.ticketing.app.operations.columns.events.EventLine;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.recording.Recording;
import io.ticketing.app.operations.recording.history.HistoryRecordings;
import io.ticketing.app.operations.recording.history.HistoryReplay;
import io.ticketing.app.operations.recording.replay.StoreSeeker;
import io.ticketing.app.operations.settings.LinkedPlace;
import io.ticketing.app.operations.settings.ProfileLink;
import io.ticketing.app.operations.settings.Settings;
import io.ticketing.app.operations.testing.Servers;
import io.ticketing.client.AcquireRequest;
import io.ticketing.client.NettyTicketingClient;
import io.ticketing.client.ReleaseRequest;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.server.TicketingServer;
import io.ticketing.server.loop.Clocks;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.Slider;
import javafx.scene.control.TableView;
import javafx.scene.control.ToggleButton;
import javafx.scene.input.Clipboard;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests going back in time against a real server that was restarted, so that everything from its first run can only
 * come from its stored history.
 */
@Tag("window")
class GoingBackUiTest extends ConsoleTestBase {
    private static final Key KEY = Key.of("payment:settle");

    private TicketingServer server;
    private Target target;
    private Instant whileHeld;

    /**
     * Runs the server and restarts it. The first run starts 100 s ago, and its clock jumps forward so that the test
     * need not wait.
     */
    @BeforeEach
    void liveAndRestart() {

        openConsole(Settings.Theme.LIGHT, 1_024, 700);
        TestHistoryDirectory history = new TestHistoryDirectory(folder.resolve("history"));
        AtomicLong skipped = new AtomicLong();
        Clocks real = Clocks.system();
        Clocks earlier = new Clocks(
                () -> real.nanoTime().getAsLong() + skipped.get(),
                () -> Instant.now().minusSeconds(100).plusNanos(skipped.get()));
        try (TicketingServer first = history.serve(earlier);
                NettyTicketingClient client = Servers.client(first)) {
            client.acquire(new AcquireRequest(KeySet.of(KEY), 0, 200, 1)).join();
            for (int sample = 0; sample < 12; sample++) {
                history.awaitWrittenAfter(() -> skipped.addAndGet(1_000_000_000L));
            }
            whileHeld = earlier.wall().instant().minusSeconds(2);
        }
        server = history.serve(Clocks.system());
        try (NettyTicketingClient client = Servers.client(server)) {
            client.acquire(new AcquireRequest(KeySet.of(Key.of("today")), 0, 200, 2))
                    .join();
        }
        target = new Target(
                "prod-eu",
                server.addresses().getFirst().address(),
                server.observerAddress().orElseThrow());
    }

    @AfterEach
    void stop() throws Exception {
        closeConsole();
        server.close();
    }

    private ConsoleWindow shown() {
        return (ConsoleWindow) console.stage.getScene().getRoot();
    }

    private List<String> visibleLabels() {
        return shown().lookupAll(".label").stream()
                .filter(label ->
                        Stream.iterate(label, Objects::nonNull, Node::getParent).allMatch(Node::isVisible))
                .flatMap(node -> node instanceof Label label ? Stream.ofNullable(label.getText()) : Stream.empty())
                .toList();
    }

    private void awaitKey(Key key) {
        await().until(() -> UiRobot.onFx(() -> shown().keys().row(key).isPresent()));
    }

    @Test
    void untilTheHistoryHasArrivedTheWindowSaysOnlyThatItIsLoading() {
        console.connect(target);
        awaitKey(Key.of("today"));

        CompletableFuture<List<String>> atFirst = new CompletableFuture<>();
        robot.interact(() -> {
            console.stage.sceneProperty().addListener((_, _, _) -> {
                shown().tick(0);
                shown().applyCss();
                shown().layout();
                atFirst.complete(visibleLabels());
            });
            console.history.goTo(whileHeld, Optional.empty());
        });

        assertThat(atFirst.join()).contains("Loading…", "Looking for findings…").doesNotContain("Not connected");
        awaitKey(KEY);
        await().untilAsserted(() ->
                assertThat(UiRobot.onFx(this::visibleLabels)).doesNotContain("Loading…", "Looking for findings…"));
    }

    @Test
    void theOperatorsLockStaysInSightAndIsSeenToBeLostWhileThePastIsShown() {
        console.connect(target);
        awaitKey(Key.of("today"));
        robot.push(KeyCode.CONTROL, KeyCode.N)
                .write("mine")
                .type(KeyCode.TAB, KeyCode.TAB)
                .write("200")
                .confirm();
        robot.awaitText("#own-requests", "mine: Held");
        long token = UiRobot.onFx(
                () -> console.window.keys().state().requests().getFirst().fencingToken());
        robot.interact(() -> console.history.goTo(whileHeld, Optional.empty()));
        awaitKey(KEY);

        try (NettyTicketingClient colleague = Servers.client(server)) {
            colleague
                    .release(new ReleaseRequest(KeySet.of(Key.of("mine")), token))
                    .join();
        }

        robot.awaitText(".console-window.past #own-requests", "mine: Lost");
        robot.clickOn(".own-story").awaitText("#action-details", "You lost mine");
        assertThat(UiRobot.onFx(() -> console.window.lookup("#own-requests").isVisible()))
                .isTrue();
    }

    @Test
    void twoClicksAndATimeShowTheHistoryAndOneClickReturnsToLive() throws Exception {
        console.connect(target);
        awaitKey(Key.of("today"));

        robot.clickOn("#go-back").clickOn("#go-back-time").write(whileHeld + "\n");

        awaitKey(KEY);
        assertThat(UiRobot.onFx(() -> shown().keys().row(Key.of("today")))).isEmpty();
        robot.clickOn("#back-to-now");
        assertThat(UiRobot.onFx(this::shown)).isSameAs(console.window);
    }

    @Test
    void aSearchOfTheEventsGoesBackWithAllItsFields() {
        console.connect(target);
        awaitKey(Key.of("today"));
        console.open("events");
        robot.clickOn("#events-fields").clickOn("#event-key").write("settle").clickOn("#events-raw");

        robot.clickOn("#go-back").clickOn("#go-back-time").write(whileHeld + "\n");

        robot.awaitText(".console-window.past .event-search .events-table", "A1");
        robot.awaitText(".console-window.past #events-fields", "Filters (1)");
    }

    @Test
    void cancellingTheLoadingStaysWithLiveDataAndAllowsAnotherAttempt() {
        console.connect(target);
        awaitKey(Key.of("today"));
        Button cancel = robot.lookup("#go-back-stop").queryButton();

        assertThat(UiRobot.onFx(() -> {
                    console.history.goTo(whileHeld, Optional.empty());
                    boolean wasOffered = cancel.getParent().isVisible();
                    cancel.fire();
                    return wasOffered && !cancel.getParent().isVisible();
                }))
                .isTrue();
        await().until(() -> Thread.getAllStackTraces().keySet().stream()
                .noneMatch(thread -> thread.getName().equals("console-history")));
        assertThat(UiRobot.onFx(this::shown)).isSameAs(console.window);

        robot.interact(() -> console.history.goTo(whileHeld, Optional.empty()));
        awaitKey(KEY);
    }

    @Test
    void aNoticeAboutThePresentAlsoAppearsWhileAnEarlierMomentIsShown() {
        console.connect(target);
        awaitKey(Key.of("today"));
        robot.interact(() -> console.history.goTo(whileHeld, Optional.empty()));
        awaitKey(KEY);

        robot.interact(() -> console.window.notifier().inform("n2 is the new leader."));

        assertThat(UiRobot.onFx(() -> ShownTexts.of(shown().getBottom()))).contains("n2 is the new leader.");
    }

    @Test
    void aLinkOpensItsKeyAtItsMomentAndIsCopiedFromThere() throws Exception {
        String link = ProfileLink.write(target, LinkedPlace.of(Optional.of(KEY), whileHeld));
        robot.interact(() -> console.window.follow(target, LinkedPlace.of(Optional.of(KEY), whileHeld)));
        console.connect(target);

        awaitKey(KEY);
        await().until(() -> UiRobot.onFx(() -> ((Slider) shown().lookup("#replay-slider")).getValue() > 0));

        robot.clickOn("#copy-link");

        assertThat(UiRobot.onFx(() -> Clipboard.getSystemClipboard().getString()))
                .isEqualTo(link.replace("&at=", "&past=yes&at="));
    }

    @Test
    void aMinuteAgoIsTwoClicksAwayAndShowsThatTheServerWasNotRunning() {
        console.connect(target);
        // The menu offers only the times that a connected node can provide, and a node's statistics arrive before the
        // console counts the node as connected.
        awaitKey(Key.of("today"));
        await().until(() -> console.history.live().facts().figures().getHistoryMillis() > 60_000);

        robot.clickOn("#go-back").clickOn("#go-back-1");

        await().until(() -> UiRobot.isShown(robot, "The node has no history for this time."));
    }

    @Test
    @Tag("pictures")
    void historyIsDrawnInBothThemesAndTheWindowKeepsItsNewSizeOnReturn() throws Exception {
        console.connect(target);
        awaitKey(Key.of("today"));
        robot.interact(() -> console.history.goTo(whileHeld, Optional.of(KEY)));
        awaitKey(KEY);
        Screenshots.take("going-back-light", shown());
        robot.interact(() -> {
            Theming.apply(console.stage.getScene(), Settings.Theme.DARK, 100);
            console.stage.setX(0);
            console.stage.setY(0);
            console.stage.setWidth(1_280);
            console.stage.setHeight(800);
        });
        await().until(() -> UiRobot.onFx(() -> shown().getWidth() > 1_200));
        Screenshots.take("going-back-dark", shown());

        robot.clickOn("#back-to-now");

        await().until(() -> UiRobot.onFx(() -> console.window.getWidth() > 1_200));
        Screenshots.take("back-to-now", shown());
    }

    @Test
    void theEventsOfBothRunsAreListedOnceAndSavedAsARecording() throws Exception {
        console.connect(target);
        await().untilAsserted(() -> assertThat(UiRobot.onFx(this::listed))
                .containsExactly("payment:settle 1", "payment:settle 2", "today 1", "today 2"));

        Path file = folder.resolve("hour.rec");
        console.history.saveLastHour(file).join();

        try (Recording recording = Recording.open(file)) {
            assertThat(recording.defects()).isEmpty();
            assertThat(new StoreSeeker(recording, 0).keysAt(recording.nanos(whileHeld.toEpochMilli())))
                    .containsOnlyKeys(KEY);
        }
    }

    private List<String> listed() {
        console.window.open("events");
        console.window.lookupAll("#events-raw").forEach(raw -> ((ToggleButton) raw).setSelected(true));
        return console.window.lookupAll(".table-view").stream()
                .flatMap(table -> ((TableView<?>) table).getItems().stream())
                .flatMap(item -> item instanceof EventRow row && row.line() instanceof EventLine.OfEvent one
                        ? Stream.of(one.event())
                        : Stream.empty())
                .map(event -> event.keys().getFirst().text() + " " + event.sequence())
                .toList();
    }

    @Test
    void closingAHistoryReplayDeletesItsFiles() {
        console.connect(target);
        awaitKey(Key.of("today"));
        HistoryReplay history = HistoryRecordings.replayAt(console.history.live(), List.of(), whileHeld, _ -> {})
                .join();
        Path files = history.replay().metadata().file().getParent();
        assertThat(files).isNotEmptyDirectory();

        history.close();

        await().untilAsserted(() -> assertThat(files).doesNotExist());
    }
}
