package io.ticketing.app.console.views.overview;

import static io.ticketing.app.console.testing.UiRobot.onFx;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.console.shell.ConsoleWindow;
import io.ticketing.app.console.testing.ConsoleTestBase;
import io.ticketing.app.console.testing.HeadlessBrowser;
import io.ticketing.app.console.testing.PaymentsServer;
import io.ticketing.app.console.testing.Screenshots;
import io.ticketing.app.console.testing.ShownTexts;
import io.ticketing.app.console.testing.TestHistoryDirectory;
import io.ticketing.app.operations.recording.Recording;
import io.ticketing.app.operations.settings.Settings;
import io.ticketing.app.operations.settings.names.NameRow;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.app.operations.settings.names.OwnNames;
import io.ticketing.app.operations.settings.names.Service;
import io.ticketing.protocol.Key;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.DoubleAccumulator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javafx.event.EventType;
import javafx.geometry.Point2D;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Labeled;
import javafx.scene.control.Slider;
import javafx.scene.input.KeyCode;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import javafx.scene.text.Text;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests a console that is opened 100 seconds into the demo's simulated incident in a payment service. */
@Tag("window")
class OverviewUiTest extends ConsoleTestBase {
    private final PaymentsServer server;

    OverviewUiTest(@TempDir Path history) {
        server = new PaymentsServer(new TestHistoryDirectory(history));
    }

    @AfterEach
    void stop() throws Exception {
        try (server) {
            closeConsole();
        }
    }

    private void open(Settings.Theme theme, int width, int height) {
        openConsole(theme, width, height);
        console.connect(server.target());
        await().untilAsserted(() -> assertThat(findings(console.window))
                .anyMatch(sentence -> sentence.contains("wait for each other"))
                .anyMatch(sentence -> sentence.contains("payment:settle")));
    }

    private static Stream<String> findings(Node root) {
        return onFx(() -> ShownTexts.nodes(root)
                        .filter(node -> node.getStyleClass().contains("finding"))
                        .map(node -> node instanceof Labeled label ? label.getText() : node.getAccessibleText())
                        .toList())
                .stream();
    }

    @Test
    void theFindingsNameKeyAndClientWithoutAClickAndLeadToTheirKeys() {
        open(Settings.Theme.LIGHT, 1_280, 800);
        await().untilAsserted(() -> assertThat(findings(console.window))
                .satisfiesExactlyInAnyOrder(
                        hanging -> assertThat(hanging).contains("still holds payment:settle"),
                        gone -> assertThat(gone).contains("refund:batch", "disconnected"),
                        cycle -> assertThat(cycle).contains("wait for each other", "account:alice", "account:bob")));
        await().until(() -> robot.textOf("#alarm-badge"), "2 open incidents"::equals);

        Node hangingCard = onFx(() -> cardOf("payment:settle"));
        await().untilAsserted(() -> assertThat(ShownTexts.of(hangingCard))
                .contains("Held for", "Waiting", "Lease left")
                .doesNotContain("Waited in total")
                .anyMatch(text -> text.startsWith("usual "))
                .noneMatch(text -> text.contains("clients are blocked")));
        robot.clickOn(onFx(() -> hangingCard.lookup("#finding-open")));
        assertThat(ShownTexts.of(hangingCard))
                .contains("Waited in total")
                .anyMatch(text -> text.contains("clients are blocked"));
        Node keysButton = onFx(() -> cardOf("payment:settle").lookup("#finding-keys"));
        robot.interact(keysButton::requestFocus);
        List<String> before = ShownTexts.of(hangingCard);
        await("the next update").until(() -> !ShownTexts.of(hangingCard).equals(before));
        assertThat(onFx(console.scene::getFocusOwner)).isSameAs(keysButton);

        Node wall = openWall();
        assertThat(findings(wall)).first().asString().contains("still holds payment:settle");
        assertThat(ShownTexts.of(wall))
                .contains("Held for", "Lease left")
                .noneMatch(text -> text.contains("In the last"));
        assertThat(onFx(() -> ((Text) wall.lookup("#overview-sentence > .words"))
                                .getFont()
                                .getSize()
                        / wall.getScene().getHeight()))
                .isGreaterThan(1.0 / 30);
        await("the cards end above the charts")
                .until(() -> onFx(() -> {
                    Node list = wall.lookup(".finding-list");
                    Node chart = wall.lookup(".overview-tile");
                    return list.localToScene(list.getBoundsInLocal()).getMaxY()
                            <= chart.localToScene(0, 0).getY();
                }));
        robot.type(KeyCode.ESCAPE);
        await().until(() -> robot.lookup("#wall").tryQuery().isEmpty());

        robot.clickOn("#rail-keys").clickOn("#key-filter").write("order").clickOn("#rail-overview");
        assertThat(onFx(keysButton::getScene)).as("the card is still the same").isNotNull();
        robot.clickOn(keysButton);
        await().untilAsserted(() -> assertThat(robot.textsOf(".keys-table"))
                .contains("payment:settle")
                .doesNotContain("refund:batch"));

        robot.clickOn("#rail-overview");
        robot.interact(() -> ((Hyperlink) cardOf("refund:batch").lookupAll(".finding .link").stream()
                        .filter(link -> ((Hyperlink) link).getText().equals("refund:batch"))
                        .findFirst()
                        .orElseThrow())
                .fire());
        await().until(
                        () -> onFx(() ->
                                console.window.keys().selectedKeyProperty().get()),
                        Key.of("refund:batch")::equals);

        robot.clickOn("#rail-overview");
        Node chart = robot.lookup("#chart-waiting .tile-chart").query();
        robot.clickOn(onFx(() -> chart.localToScreen(
                0.85 * chart.getLayoutBounds().getWidth(),
                chart.getLayoutBounds().getCenterY())));
        await("the window goes back in time")
                .until(() -> robot.lookup(".past").tryQuery().isPresent());
    }

    /** A wrong height stays until a text changes, so every frame counts. */
    @Test
    void aCardHasTheHeightOfItsContentFromItsFirstFrameOn() {
        openConsole(Settings.Theme.LIGHT, 1_280, 800);
        DoubleAccumulator tallest = new DoubleAccumulator(Math::max, 0);
        robot.interact(() -> console.scene.addPostLayoutPulseListener(() -> console.window
                .lookupAll(".finding-card")
                .forEach(card -> tallest.accumulate(card.getLayoutBounds().getHeight()))));

        console.connect(server.target());

        await().until(() -> findings(console.window).count() >= 3);
        assertThat(tallest.get()).as("three cards fit").isBetween(60.0, 200.0);
    }

    @Test
    void aCellOfTheHeatMapLeadsToItsKeyAsItWasThen() throws Exception {
        open(Settings.Theme.LIGHT, 1_280, 800);
        console.open("blockers");
        Node map = robot.lookup("#heat-canvas").query();
        Labeled words = robot.lookup("#heat-reading").queryLabeled();
        await().until(() -> onFx(map::getAccessibleText).equals("Waiters per key"));
        AtomicReference<String> reading = new AtomicReference<>("");
        await().until(() -> onFx(() -> {
            fireAtCell(map, MouseEvent.MOUSE_MOVED);
            return words.getText().contains("payment:settle");
        }));

        robot.interact(() -> {
            reading.set(words.getText());
            fireAtCell(map, MouseEvent.MOUSE_CLICKED);
        });

        ConsoleWindow past = await().until(() -> robot.lookup(".past").<ConsoleWindow>query(), Node::isVisible);
        Key key = Key.of("payment:settle");
        await().until(() -> onFx(() ->
                past.keys().row(key).filter(row -> row.state().waiters() > 0).isPresent()));
        await().until(() -> onFx(() -> ((Slider) past.lookup("#replay-slider")).getValue()) > 36);
        assertThat(onFx(() -> past.keys().selectedKeyProperty().get())).isEqualTo(key);
        assertThat(onFx(() -> past.keys().row(key).orElseThrow().state().waiters()))
                .isBetween(11, 36);
        assertThat(Math.floorMod(
                        Duration.between(timeIn(String.valueOf(reading.get())), timeIn(robot.textOf("#replay-banner")))
                                .toSeconds(),
                        TimeUnit.DAYS.toSeconds(1)))
                .as("the middle of a slot of five seconds")
                .isBetween(1L, 4L);

        robot.clickOn("#rail-overview");
        await().untilAsserted(() -> assertThat(findings(past))
                .anyMatch(sentence -> sentence.contains("holds payment:settle"))
                .anyMatch(sentence -> sentence.contains("wait for each other")));
        assertThat(onFx(() -> ShownTexts.of(past.lookup("#findings-standing"))))
                .anyMatch(text -> text.contains("holds payment:settle"))
                .anyMatch(text -> server.clockTimesOf(5).stream().anyMatch(time -> text.contains("since " + time)))
                .noneMatch(text -> text.startsWith("Force release "));
        Screenshots.take("overview-past", past);
    }

    private static LocalTime timeIn(String text) {
        return LocalTime.parse(Pattern.compile("\\d\\d:\\d\\d:\\d\\d")
                .matcher(text)
                .results()
                .findFirst()
                .orElseThrow()
                .group());
    }

    @Test
    @Tag("long")
    void nothingInTheBarsIsCutInGermanAtTwiceTheSizeInASmallWindow() throws Exception {
        Files.writeString(settings(), "{version: 3, comfort: {percent: 200}}");
        open(Settings.Theme.DARK, 1_024, 700);
        await().until(() -> robot.isVisible("#alarm-badge"));
        switchLanguage(Settings.Language.GERMAN);
        for (String view : List.of("blockers", "overview")) {
            console.open(view);
            Screenshots.take(view + "-small-200", console.window);
        }

        await().untilAsserted(() -> assertThat(onFx(this::cutInBars)).isEmpty());
        assertThat(robot.textOf("#status-summary")).startsWith("Datenalter");
    }

    private List<Node> cutInBars() {
        return Stream.of(
                        console.window.getTop(),
                        console.window.lookup(".overview-bar"),
                        console.window.lookup(".overview-content"),
                        console.window.lookup(".status-bar"))
                .flatMap(ShownTexts::nodes)
                .filter(node -> node instanceof Text text
                        && (text.getText().endsWith("...")
                                || text.localToScene(text.getLayoutBounds()).getMaxX() > console.scene.getWidth()))
                .filter(node ->
                        Stream.iterate(node, Objects::nonNull, Node::getParent).allMatch(Node::isVisible))
                .toList();
    }

    private void name(String service) {
        console.names.use(new OwnNames(
                new NameTable(List.of(new NameRow(
                        "payment:",
                        "",
                        new Service(service, "Team Payments", "#payments-on-call", "https://wiki.example/settle")))),
                true));
        await().until(() -> findings(console.window).anyMatch(sentence -> sentence.contains(service)));
    }

    private Node cardOf(String key) {
        return console.window.lookup("#findings-standing").lookupAll(".finding-card").stream()
                .filter(card -> findings(card).anyMatch(sentence -> sentence.contains(key)))
                .findFirst()
                .orElseThrow();
    }

    private void forceRelease(String key, String reason) {
        robot.clickOn("#rail-keys");
        robot.interact(() -> console.window.keys().selectedKeyProperty().set(Key.of(key)));
        await().until(() -> !robot.isDisabled("#action-force"));
        robot.clickOn("#action-force");
        confirmRelease(key, reason);
    }

    private void confirmRelease(String key, String reason) {
        robot.clickOn("#force-reason").write(reason).clickOn("#force-release");
        await().until(() -> robot.lookup("#force-release").tryQuery().isEmpty());
        robot.clickOn("#rail-overview");
        await("a row, or the card of an incident that is still open")
                .until(() -> onFx(() -> ShownTexts.nodes(console.window)
                        .filter(node -> node.getStyleClass().contains("past-row")
                                || node.getStyleClass().contains("finding-card"))
                        .map(node -> String.join(" ", ShownTexts.of(node)))
                        .anyMatch(text -> text.contains(key) && text.contains("“" + reason + "”"))));
    }

    @Test
    void aFindingResolvedByItsButtonStaysListedAndLeadsBackToItsMoment() {
        open(Settings.Theme.LIGHT, 1_280, 800);
        robot.awaitText("#alarm-badge", "2 open incidents");
        robot.interact(() -> cardOf("payment:settle").lookup("#finding-step").requestFocus());
        robot.type(KeyCode.SPACE);
        confirmRelease("payment:settle", "it hangs");
        Node ended = onFx(() -> cardOf("payment:settle"));
        await().untilAsserted(
                        () -> assertThat(ShownTexts.of(ended)).noneMatch(text -> text.startsWith("Force release ")));
        robot.interact(() -> ((Hyperlink) ended.lookup("#finding-open")).fire());
        await().untilAsserted(() -> assertThat(ShownTexts.of(ended)).contains("Go back to that moment"));
        assertThat(String.join(" ", ShownTexts.of(ended))).containsOnlyOnce("it hangs");

        robot.interact(() -> ((Button) ended.lookup("#finding-step")).fire());

        await().untilAsserted(() -> assertThat(
                        findings(robot.lookup(".past #findings-standing").query()))
                .anyMatch(sentence -> sentence.contains("payment:settle")));
    }

    @Test
    void aLegendOfSeveralLinesIsNotCutBesideTheFindings() {
        open(Settings.Theme.LIGHT, 1_280, 720);
        Labeled legend =
                robot.lookup(".overview > .overview-charts #overview-legend").queryLabeled();

        boolean isCut = onFx(() -> {
            legend.setText(legend.getText().repeat(3));
            console.scene.getRoot().layout();
            return legend.isTextTruncated();
        });

        assertThat(isCut).isFalse();
    }

    @Test
    void theChartsStayInPlaceWhenThePointerEntersThem() {
        open(Settings.Theme.LIGHT, 1_280, 800);
        Node chart = robot.lookup(".overview > .overview-charts #chart-wait").query();
        Node legend = robot.lookup("#overview-legend").query();
        await().until(() -> robot.textOf("#overview-legend").contains("began"));
        double height = heightAfterLayout(chart);

        robot.moveTo(chart);

        await().until(() -> !onFx(legend::isVisible));
        assertThat(ShownTexts.of(console.window)).anyMatch(text -> text.endsWith("Click to go back to this moment."));
        assertThat(heightAfterLayout(chart)).isEqualTo(height);
    }

    private double heightAfterLayout(Node node) {
        return onFx(() -> {
            console.scene.getRoot().layout();
            return node.getLayoutBounds().getHeight();
        });
    }

    private Path saveIncident() {
        robot.clickOn("#incident-save");
        await().until(() -> robot.isVisible("#incident-open"));
        return Path.of(
                robot.lookup("#incident-open").queryLabeled().getTooltip().getText());
    }

    @Test
    void oneClickSavesThePageAndARecordingOfAnUnwatchedPeriod() throws Exception {
        open(Settings.Theme.LIGHT, 1_280, 800);
        name("<script>alert(1)</script>");
        Files.writeString(
                folder.resolve("audit.jsonl"),
                "{\"id\":\"1\",\"time\":\"%s\",\"node\":\"elsewhere:5225\"}\n".formatted(Instant.now()));
        forceRelease("refund:batch", "it <b>died</b>");
        server.awaitWaiters(42);
        await().until(() -> robot.textOf("#overview-legend").contains("×"));

        Path page = saveIncident();

        String html = Files.readString(page);
        assertInOrder(
                html,
                "<h1",
                "Incident of payment:",
                "What happened",
                "Whom it cost what",
                "Hanging holder",
                "payment:settle (&lt;script&gt;",
                "Team Payments",
                "Who did what",
                "it &lt;b&gt;died",
                "<svg",
                "<summary>Timeline</summary>\n<svg",
                "<td>payment:settle");
        assertThat(html).doesNotContain("<script", "<b>", ">order:", "account:", "elsewhere", ">Now<");
        try (Recording recording = Recording.open(Path.of(page.toString().replace(".html", ".rec")))) {
            assertThat(recording.endNanos() - recording.startNanos()).isGreaterThan(TimeUnit.SECONDS.toNanos(90));
        }

        try (PaymentsServer other = new PaymentsServer(new TestHistoryDirectory(folder.resolve("other")))) {
            console.connect(other.target());
            await("the link belongs to the other server").until(() -> !robot.isVisible("#incident-open"));
        }
    }

    /** AssertJ's {@code containsSubsequence} copies the rest of the text at each character, which takes a minute here. */
    private static void assertInOrder(String text, String... parts) {
        int from = 0;
        for (String part : parts) {
            int at = text.indexOf(part, from);
            assertThat(at).as("'%s' after the parts before it", part).isNotNegative();
            from = at + part.length();
        }
    }

    @Test
    @Tag("pictures")
    void aBrowserWithoutANetworkShowsThePage() throws Exception {
        open(Settings.Theme.LIGHT, 1_280, 800);
        name("billing <EU>");
        forceRelease("refund:batch", "it died");
        Path page = saveIncident();

        String document = HeadlessBrowser.render(page, "incident", 1_560);

        assertThat(document).contains("has held payment:settle (billing &lt;EU&gt;)", "<tbody>");
        assertThat(Pattern.compile("<svg ").matcher(document).results())
                .as("four charts and the timeline")
                .hasSize(5);
    }

    private Node openWall() {
        robot.clickOn("#overview-wall");
        await().until(() -> findings(robot.lookup("#wall").query()).anyMatch(sentence -> !sentence.isEmpty()));
        return robot.lookup("#wall").query();
    }

    @Test
    @Tag("pictures")
    void afterThreeForceReleasesTheOverviewWatchesOnAndNamesTheHolderThatWentOn() throws Exception {
        open(Settings.Theme.LIGHT, 1_280, 800);
        List.of("payment:settle", "refund:batch", "account:alice").forEach(key -> forceRelease(key, "stuck"));

        server.awaitWaiters(0);
        // The transfer that lost its account was only waiting for the other one, and now goes on as if it had both.
        await().untilAsserted(() -> assertThat(robot.textOf("#overview-sentence"))
                .contains("went on with account:alice", "after the force release"));
        await().untilAsserted(() -> assertThat(onFx(() -> ShownTexts.of(console.window)))
                .anyMatch(text -> text.contains("its incident is still open")));
        Screenshots.take("overview-released", console.window);

        robot.clickOn("#finding-mute");
        await().until(() -> robot.textOf("#overview-sentence").contains("ends by itself"));
    }

    @ParameterizedTest
    @CsvSource({"LIGHT, 1280, 800", "DARK, 1280, 800", "LIGHT, 1024, 700", "DARK, 1024, 700"})
    @Tag("pictures")
    void theOverviewAndTheWallDisplayAreDrawn(Settings.Theme theme, int width, int height) throws Exception {
        String suffix = theme.name().toLowerCase(Locale.ROOT) + "-" + width;
        open(theme, width, height);
        name("billing");
        robot.moveTo(robot.lookup("#rail-overview").<Node>query());
        Screenshots.take("overview-" + suffix, console.window);
        for (String view : List.of("events", "recordings")) {
            console.open(view);
            Screenshots.take(view + "-" + suffix, console.window);
        }
        console.open("overview");
        Screenshots.take("wall-" + suffix, openWall());
    }

    /** Aims at the fourth row, about 45 seconds ago. A real pointer would miss it if the layout changed meanwhile. */
    private static void fireAtCell(Node map, EventType<MouseEvent> type) {
        Point2D at = map.localToScene(0.88 * map.getLayoutBounds().getWidth(), 113);
        map.fireEvent(new MouseEvent(
                type,
                at.getX(),
                at.getY(),
                0,
                0,
                MouseButton.PRIMARY,
                1,
                false,
                false,
                false,
                false,
                false,
                false,
                false,
                false,
                false,
                true,
                null));
    }
}
