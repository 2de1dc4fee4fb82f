package io.ticketing.app.console.views.overview;

import static io.ticketing.app.console.testing.UiRobot.onFx;
import static io.ticketing.app.operations.analysis.incidents.IncidentRecord.State.ENDED;
import static io.ticketing.app.operations.analysis.incidents.IncidentRecord.State.OPEN;
import static io.ticketing.app.operations.analysis.incidents.IncidentRecord.State.QUIET;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.console.testing.ConsoleTestBase;
import io.ticketing.app.console.testing.LayoutFaults;
import io.ticketing.app.console.testing.Screenshots;
import io.ticketing.app.console.testing.ShownTexts;
import io.ticketing.app.console.testing.TestHistoryDirectory;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.incidents.TestJournal;
import io.ticketing.app.operations.connection.Safeguards;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.settings.LinkedPlace;
import io.ticketing.app.operations.settings.Settings;
import io.ticketing.app.operations.settings.names.Expectation;
import io.ticketing.app.operations.settings.names.KeyUse;
import io.ticketing.app.operations.settings.names.NameRow;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.app.operations.settings.names.Service;
import io.ticketing.app.operations.settings.names.SharedNames;
import io.ticketing.app.operations.state.session.JournalLink;
import io.ticketing.observer.ObserverClient;
import io.ticketing.observer.ObserverOptions;
import io.ticketing.observer.ObserverSession;
import io.ticketing.observer.ObserverSubscription;
import io.ticketing.observer.proto.JournalDepth;
import io.ticketing.observer.proto.JournalEntry;
import io.ticketing.observer.proto.Judge;
import io.ticketing.protocol.Key;
import io.ticketing.server.TicketingServer;
import io.ticketing.server.loop.Clocks;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.Labeled;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a console that has seen nothing itself, on a server whose journal tells of a month. */
@Tag("window")
class IncidentsUiTest extends ConsoleTestBase {
    private static final String KEY = "payment:settle";
    private static final double DAY = 24 * 60;

    private final ClockMapping now = new ClockMapping(0, System.currentTimeMillis());
    private final TestJournal journal = new TestJournal(now);
    private final List<JournalEntry> others = new ArrayList<>();
    private final TicketingServer server;
    private final Target target;

    IncidentsUiTest(@TempDir Path history) {
        server = new TestHistoryDirectory(history).serve(Clocks.system());
        target = new Target(
                "shop",
                server.addresses().getFirst().address(),
                server.observerAddress().orElseThrow());
        journal.watched(-29 * DAY, -500).watched(-400, 0);
        journal.incident(KEY, ENDED, -315, -300).release(KEY, -300, "worker hung", true);
        journal.incident("stock:3", OPEN, -510, -500).incident("cart:7", ENDED, -620, -611);
        journal.warning(FindingKind.LEAK, "session:1", -200, -170).release("report:daily", -100, "INC-102", true);
    }

    @AfterEach
    void stop() throws Exception {
        try (server) {
            closeConsole();
        }
    }

    private void open(Settings.Theme theme, int width, int height) {
        openConsole(theme, width, height);
        // The watch goes on for as long as a slow test may take.
        journal.watched(-1, 1.5);
        JournalLink link = new JournalLink(JournalDepth.JOURNAL_DEPTH_RECENT, () -> new byte[0]);
        try (ObserverSession _ = link.attach(
                target.observer(),
                ObserverClient.start(
                        ObserverOptions.to(target.observer(), "test"), ObserverSubscription.EVERYTHING, _ -> {}))) {
            link.write(others);
            link.write(journal.entries());
            await().untilAsserted(() -> assertThat(journal.entries())
                    .map(link::deliveryOf)
                    .allMatch(JournalLink.Delivery.Stored.class::isInstance));
        }
        console.connect(target);
    }

    private void follow(String key, double minute) {
        robot.interact(() -> console.window.follow(target, LinkedPlace.ofPage(Optional.of(Key.of(key)), at(minute))));
    }

    private Instant at(double minute) {
        return Instant.ofEpochMilli(now.wallMillisAt(journal.nanos(minute)));
    }

    private void press(String query) {
        robot.interact(() -> ((ButtonBase) console.window.lookup(query)).fire());
    }

    private List<String> textsAroundFocus(String styleClass) {
        Node node = onFx(console.scene::getFocusOwner);
        while (node != null && !node.getStyleClass().contains(styleClass)) {
            node = node.getParent();
        }
        return node == null ? List.of() : ShownTexts.of(node);
    }

    private void inspect(String name) throws IOException {
        Screenshots.take(name, console.window);
        await().untilAsserted(() -> assertThat(LayoutFaults.in(console.window)).isEmpty());
    }

    @Test
    void theMorningAfterTellsWhoAndWhyAndAnOldPageLandsOnItsRow() throws IOException {
        for (int i = 1; i <= 1_000; i++) {
            journal.incident("job" + i + ":1", ENDED, -DAY - 40.0 * i, -DAY - 40.0 * i + 10);
        }
        open(Settings.Theme.LIGHT, 1_280, 800);
        robot.awaitText("#incidents-earlier", "3 earlier incidents in the last 24 hours");
        inspect("incidents-hour");

        press("#incidents-earlier");
        await().untilAsserted(() -> assertThat(robot.textsOf("#findings-ended"))
                .contains("payment:*", "≈15 min", "415", "Payments", "billing (10.0.3.12)", "Leak", "report:daily")
                .contains("released by user “ann”: “worker hung”", "released by user “ann”: “INC-102”")
                .anyMatch(text -> text.startsWith("end unknown"))
                .anyMatch(text -> text.startsWith("Nobody watched until")));
        inspect("incidents-day");

        follow("job900:5", -DAY - 40.0 * 900 + 2);
        await().untilAsserted(() -> assertThat(textsAroundFocus("past-row"))
                .contains("job900:*", "The culprit was billing (10.0.3.12).")
                .doesNotContain("Go back to that moment"));
        assertThat(onFx(() -> console.window.lookupAll(".past-row"))).hasSizeLessThan(20);
        robot.type(KeyCode.DOWN);
        assertThat(textsAroundFocus("past-row")).contains("job901:*");
        robot.awaitText("#incidents-watching", "Incidents before", "are unknown");
        inspect("incidents-month");

        robot.push(KeyCode.CONTROL, KeyCode.K).write(KEY);
        await().untilAsserted(() ->
                assertThat(robot.textsOf("#palette-found")).anyMatch(text -> text.startsWith("Incident of payment:*")));
        robot.type(KeyCode.ENTER);
        await().untilAsserted(() -> assertThat(textsAroundFocus("past-row"))
                .anyMatch(text -> text.contains("released payment:settle by force")));
        inspect("incidents-opened");
    }

    @Test
    void equalIncidentsAreOneRowWithATrendThatCanBeSortedFilteredAndSearched() throws IOException {
        for (int i = 1; i <= 17; i++) {
            double last = i <= 15 ? -600.0 * i : -8 * DAY - 600.0 * (i - 15);
            journal.incident("manifest:" + i, ENDED, last - 6, last).release("manifest:" + i, last, "INC-" + i, true);
            if (i == 9) {
                journal.note(-60, "A guess.").note(-50, "The carrier was down.");
            }
        }
        open(Settings.Theme.LIGHT, 1_280, 800);
        robot.clickOn("#overview-range-week");
        await().untilAsserted(() -> assertThat(robot.textsOf(".past-group:several"))
                .contains("manifest:*", "15", "2", "6,225", "≈1 h 30 min", "billing (10.0.3.12)")
                .contains("latest: released by user “ann”: “INC-1” · latest note by ops: “The carrier was down.”"));
        robot.interact(() -> console.window.lookup("#incidents-ended-times").requestFocus());
        robot.type(KeyCode.SPACE, KeyCode.DOWN, KeyCode.SPACE, KeyCode.DOWN, KeyCode.DOWN);
        assertThat(textsAroundFocus("past-row")).contains("released by user “ann”: “INC-2”");
        inspect("incidents-group");

        robot.push(KeyCode.CONTROL, KeyCode.F).write("carrier");
        robot.awaitText("#incidents-ended", "1 of 18");
        robot.awaitText("#incidents-ended", "“INC-9” · note by ops: “The carrier was down.”");
        robot.push(KeyCode.CONTROL, KeyCode.F).write("hot inc-1");
        robot.awaitText("#incidents-ended", "7 of 18");
        follow("manifest:4", -2_403);
        await().untilAsserted(() -> assertThat(textsAroundFocus("past-row"))
                .contains("Save incident")
                .anyMatch(text -> text.contains("released manifest:4 by force")));
        press("#past-details #note-add");
        typeNote("A full disk.");
        robot.awaitText("#incidents-ended", "“INC-4” · note by user", "A full disk.");
        robot.awaitText("#incidents-ended", "latest note by user", "A full disk.");
        await().until(() -> robot.lookup("#note").tryQuery().isEmpty());

        robot.push(KeyCode.CONTROL, KeyCode.K).write("manifest");
        robot.awaitText("#palette-found", "Show all 17 matching incidents");
        Screenshots.take("incidents-palette", console.window);
        robot.type(KeyCode.DOWN, KeyCode.DOWN, KeyCode.DOWN, KeyCode.DOWN, KeyCode.DOWN, KeyCode.ENTER);
        await().untilAsserted(() -> assertThat(robot.textsOf("#incidents-ended"))
                .contains("17 of 20", "Last 2 weeks", "2 → 15", "released by user “ann”: “INC-17”"));

        robot.moveTo(robot.lookup("#past-group-open").<Node>query());
        server.addToJournal(List.of(TestJournal.entryOf(journal.own("manifest:0", ENDED, -20, -15), now, 0)));
        await().until(() ->
                console.window.insights().newest().list().incidents().size() == 21);
        console.open("overview");
        assertThat(robot.textsOf("#incidents-ended")).contains("17 of 20");
        robot.moveTo(robot.lookup("#overview-range-day").<Node>query());
        robot.awaitText("#incidents-ended", "18 of 21");
    }

    @Test
    void theToolbarNamesTheIncidentThatItSavesAndARowSavesItsOwn() throws IOException {
        journal.incident("shard:4", OPEN, -7, 0);
        open(Settings.Theme.LIGHT, 1_024, 700);
        robot.awaitText("#incident-save", "shard:*");
        press(".finding-card #finding-open");
        inspect("incidents-save-card");
        press(".finding-card #finding-open");

        follow(KEY, -310);
        robot.awaitText("#incident-save", "payment:*");
        press("#past-details #finding-save");

        await().until(() -> robot.isVisible("#incident-open"));
        Path page = Path.of(
                robot.lookup("#incident-open").queryLabeled().getTooltip().getText());
        assertThat(Files.readString(page))
                .contains("Incident of payment:*", "415", "worker hung", "Nothing is left of that time")
                .doesNotContain("shard:");
        inspect("incidents-save-row");

        press(".past-row:opened #finding-open");
        robot.awaitText("#incident-save", "shard:*");
    }

    @Test
    void anOperatorSaysThatTheyAreOnItAndNotesTheTrueCauseAndLosesNoText() throws IOException {
        journal.incident("shard:4", OPEN, -7, 0);
        open(Settings.Theme.LIGHT, 1_280, 800);
        robot.awaitText("#incident-save", "shard:*");

        robot.clickOn(".finding-card #note-take");
        assertThat(robot.textsOf("#note")).anyMatch(text -> text.startsWith("A note silences no alert."));
        Screenshots.take("note-dialog", robot.lookup("#note").query());
        robot.type(KeyCode.ENTER);
        awaitNotes(".finding-card", "(127.0.0.1, unverified): “I am on it.”");
        await().until(() -> robot.lookup("#note").tryQuery().isEmpty());
        server.addToJournal(List.of(journal.note(0.5, "The database is slow, so do not release anything yet.")
                .entries()
                .getLast()));
        awaitNotes(".finding-card", "ops (10.0.0.6, user “bob”): “The database is slow");
        robot.awaitText("#alarm-badge", "1 open incident");
        inspect("notes-card");
        press("#overview-wall");
        awaitNotes("#wall", "The database is slow");
        Screenshots.take("notes-wall", robot.lookup("#wall").query());
        robot.type(KeyCode.ESCAPE);

        follow(KEY, -310);
        robot.awaitText("#incident-save", "payment:*");
        press("#past-details #note-add");
        typeNote("x".repeat(501));
        robot.awaitText("#note-problem", "501 characters", "at most 500");
        typeNote("A <b>full</b> disk.");
        awaitNotes("#past-details", "A <b>full</b> disk.");
        inspect("notes-past");
        press("#past-details #finding-save");
        await().until(() -> robot.isVisible("#incident-open"));
        assertThat(Path.of(robot.lookup("#incident-open")
                        .queryLabeled()
                        .getTooltip()
                        .getText()))
                .content(StandardCharsets.UTF_8)
                .contains("A &lt;b&gt;full&lt;/b&gt; disk.")
                .doesNotContain("I am on it");

        server.close();
        await().until(() -> !onFx(
                () -> console.window.insights().newest().diagnosis().scope().isLive()));
        press("#past-details #note-add");
        typeNote("Cleaned up.");
        robot.awaitText("#note-problem", "The note was not shared", "cannot be reached");
        Screenshots.take("note-refused", robot.lookup("#note").query());
        robot.type(KeyCode.ESCAPE);
        press("#past-details #note-add");
        String kept = onFx(robot.lookup("#note-text").queryTextInputControl()::getText);
        assertThat(kept).isEqualTo("Cleaned up.");
        robot.type(KeyCode.ESCAPE);
    }

    private void typeNote(String text) {
        robot.interact(() -> robot.lookup("#note-text").queryTextInputControl().setText(text));
        robot.type(KeyCode.ENTER);
    }

    private void awaitNotes(String parent, String part) {
        await().untilAsserted(() -> assertThat(robot.textsOf(parent)).anyMatch(text -> text.contains(part)));
    }

    @Test
    void theTopBarCountsQuietIncidentsOnlyWhenNothingGoesOn() {
        journal.incident("tenant:1", QUIET, -12, -2).note(-3, "I am on it.");
        open(Settings.Theme.LIGHT, 1_024, 700);
        robot.awaitText("#alarm-badge", "1 quiet incident");

        console.connect(target.with(new Safeguards(false, true)));
        awaitNotes("#findings-standing", "I am on it.");
        await("a read-only console only reads notes").until(() -> !robot.isVisible(".note-links"));
    }

    @Test
    void anOpenPageLandsOnItsCardAndNothingIsGreenOrOver() throws IOException {
        journal.incident("tenant:1", QUIET, -12, -2).incident("shard:4", OPEN, -7, 0);
        List.of("I am on it.", "Me too.", "It is the database. ".repeat(12), "Restarted.")
                .forEach(text -> journal.note(-1, text));
        journal.incident("order:4", ENDED, -40, -31);
        open(Settings.Theme.DARK, 1_024, 700);
        console.open("keys");

        follow("tenant:1", -10);

        await().untilAsserted(() -> assertThat(textsAroundFocus("finding-card"))
                .contains("Quiet incident", "tenant:*")
                .anyMatch(text -> text.contains("Its alert closes by")));
        robot.awaitText("#overview-sentence", "415 requests of Payments for shard:*");
        assertThat(robot.isVisible(".past-content"))
                .as("the past gives way to what is open")
                .isFalse();
        press("#overview-past");
        assertThat(robot.isVisible(".past-content")).isTrue();
        robot.awaitText("#alarm-badge", "1 open incident");
        assertThat(onFx(() -> console.window.lookup(".link-live"))).isNull();
        inspect("incidents-open");
        switchLanguage(Settings.Language.GERMAN);
        follow(KEY, -310);
        await().untilAsserted(() -> assertThat(textsAroundFocus("past-row")).contains("payment:*"));
        inspect("incidents-german");
        Labeled outcome = robot.lookup((Labeled cell) ->
                        cell.getText().endsWith("„worker hung“") && cell.getParent() instanceof PastLine)
                .query();
        assertThat(onFx(() -> outcome.isVisible() && outcome.getWidth() >= outcome.prefWidth(-1)))
                .as("who and why are whole in the smallest window")
                .isTrue();

        robot.interact(() -> console.window.follow(target, LinkedPlace.of(Optional.of(Key.of("shard:4")), at(0))));
        await("a link that is no page opens its key")
                .until(
                        () -> onFx(() ->
                                console.window.keys().selectedKeyProperty().get()),
                        Key.of("shard:4")::equals);
    }

    @Test
    void aConsoleWithoutNamesShowsAndDeclaresThoseOfTheMonitor() throws IOException {
        Service billing = new Service("billing", "Payments", "#pay-oncall", "https://wiki.example.org/billing");
        NameRow job = NameRow.declaring("report:daily", Expectation.of(KeyUse.JOB));
        NameTable table = new NameTable(List.of(new NameRow("payment:", "10.0.3.0/24", billing), job));
        others.add(JournalEntry.newBuilder()
                .setId(SharedNames.ID)
                .setWrittenMillis(at(-DAY).toEpochMilli())
                .setNames(SharedNames.pack(
                        table, Judge.newBuilder().setId("judge").build()))
                .build());
        open(Settings.Theme.LIGHT, 1_280, 800);

        await().until(
                        () -> console.window
                                .insights()
                                .newest()
                                .query()
                                .declared()
                                .of(Key.of("report:daily")),
                        job.expectation()::equals);
        robot.interact(() -> console.window.open("names"));
        await().untilAsserted(() -> assertThat(ShownTexts.of(console.window))
                .contains("#pay-oncall", "Monitor", "Save all as…")
                .anyMatch(text -> text.startsWith("The monitor on 127.0.0.1 has shared")));
        inspect("names-shared");
    }
}
