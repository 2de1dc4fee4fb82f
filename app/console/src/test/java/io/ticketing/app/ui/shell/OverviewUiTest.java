package io.ticketing.app.ui.shell;

import static io.ticketing.app.ui.shell.UiRobot.onFx;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.names.NameRow;
import io.ticketing.app.names.NameTable;
import io.ticketing.app.names.Service;
import io.ticketing.app.recording.Recording;
import io.ticketing.app.settings.Settings;
import io.ticketing.protocol.Key;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.Labeled;
import javafx.scene.input.KeyCode;
import javafx.stage.Stage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.testfx.framework.junit5.Start;

/** A console that is opened 100 seconds into the payments story. */
@ExtendWith(UiRobot.class)
class OverviewUiTest {
    private final UiRobot robot = new UiRobot();
    private final PaymentsServer server = new PaymentsServer();

    @TempDir
    private Path folder;

    private Stage stage;

    @SuppressWarnings("NullAway.Init") // Each test opens it, in a size of its own.
    private ConsoleFixture console;

    @Start
    void start(Stage shown) {
        stage = shown;
    }

    @AfterEach
    void stop() throws Exception {
        try (server) {
            console.close();
        }
    }

    private void open(Settings.Theme theme, int width, int height) {
        console = onFx(() -> new ConsoleFixture(stage, folder.resolve("s.json"), theme, width, height));
        console.connect(server.target());
        await().untilAsserted(
                        () -> assertThat(findings(console.window)).anyMatch(sentence -> sentence.contains("deadlock")));
    }

    private static Stream<String> findings(Node root) {
        return onFx(() -> ShownTexts.nodes(root)
                        .filter(node -> node.getStyleClass().contains("finding"))
                        .map(node -> ((Labeled) node).getText())
                        .toList())
                .stream();
    }

    @Test
    void theSentenceNamesKeyClientAndStartWithoutAClickAndLeadsToTheKey() {
        open(Settings.Theme.LIGHT, 1_280, 800);
        String blamed = "payment:settle is held by " + server.holderOf("payment:settle")
                + ", which has blocked 40 clients since ";

        await().untilAsserted(() -> assertThat(findings(console.window))
                .satisfiesExactly(
                        first -> assertThat(server.clockTimesOf(10))
                                .anyMatch(time -> first.startsWith(blamed + time), first),
                        second -> assertThat(second)
                                .contains("refund:batch", "is gone and has blocked 3 clients")
                                .containsAnyOf(server.clockTimesOf(20).toArray(String[]::new)),
                        third -> assertThat(third)
                                .contains("2 clients have been in a deadlock over account:alice, account:bob")
                                .containsAnyOf(server.clockTimesOf(30).toArray(String[]::new))));

        Node wall = openWall();
        assertThat(findings(wall)).first().asString().startsWith(blamed);
        assertThat(onFx(() ->
                        ((Labeled) wall.lookup("#overview-sentence")).getFont().getSize()
                                / wall.getScene().getHeight()))
                .isGreaterThan(1.0 / 30);
        robot.type(KeyCode.ESCAPE);
        await().until(() -> robot.lookup("#wall").tryQuery().isEmpty());

        robot.clickOn("#overview-sentence");
        assertThat(onFx(() -> console.window.keys().selectedKeyProperty().get()))
                .isEqualTo(Key.of("payment:settle"));

        robot.clickOn("#rail-overview");
        Node chart = robot.lookup("#chart-waiting .tile-chart").query();
        robot.clickOn(robot.point(chart).atPosition(0.85, 0.5));
        await("the window goes back in time")
                .until(() -> robot.lookup(".past").tryQuery().isPresent());
    }

    private void name(String service) {
        console.names.use(new NameTable(List.of(new NameRow(
                "payment:",
                "",
                new Service(service, "Team Payments", "#payments-on-call", "https://wiki.example/settle")))));
        await().until(() -> findings(console.window).anyMatch(sentence -> sentence.contains(service)));
    }

    private void forceRelease(String key, String reason) {
        robot.clickOn("#rail-keys");
        robot.interact(() -> console.window.keys().selectedKeyProperty().set(Key.of(key)));
        await().until(() -> !robot.lookup("#action-force").query().isDisabled());
        robot.clickOn("#action-force").clickOn("#force-reason").write(reason).clickOn("#force-release");
        await().until(() -> robot.lookup("#force-release").tryQuery().isEmpty());
        robot.clickOn("#rail-overview");
        await().until(() -> findings(console.window).noneMatch(sentence -> sentence.startsWith(key)));
    }

    private Path saveIncident() {
        robot.clickOn("#incident-save");
        await().until(() -> robot.lookup("#incident-open").query().isVisible());
        return Path.of(
                robot.lookup("#incident-open").queryLabeled().getTooltip().getText());
    }

    @Test
    void oneClickSavesThePageAndARecordingOfWhatNobodyWatched() throws Exception {
        open(Settings.Theme.LIGHT, 1_280, 800);
        name("<script>alert(1)</script>");
        Files.writeString(
                folder.resolve("audit.jsonl"),
                "{\"id\":\"1\",\"time\":\"%s\",\"node\":\"elsewhere:5225\"}\n".formatted(Instant.now()));
        forceRelease("refund:batch", "it <b>died</b>");
        server.awaitWaiters(42);

        Path page = saveIncident();

        assertThat(Files.readString(page))
                .containsSubsequence(
                        "<h1>payment:settle (&lt;script&gt;",
                        "40 clients",
                        "Team Payments",
                        "Waiting requests: ",
                        "<svg",
                        "refund:batch was released by force",
                        "blocks 36 directly and 4 behind those",
                        "invoice:2026-1042, for which 4 wait",
                        "<h2>Time line</h2>\n<svg",
                        "wait&gt;30s",
                        "<h2>Events",
                        "<td>account:bob",
                        "<h2>What was done",
                        "it &lt;b&gt;died")
                .containsOnlyOnce("timed out at once")
                .doesNotContain("<script", "<b>", "order:", "elsewhere");
        try (Recording recording = Recording.open(Path.of(page.toString().replace(".html", ".rec")))) {
            assertThat(recording.endNanos() - recording.startNanos()).isGreaterThan(TimeUnit.SECONDS.toNanos(90));
        }
    }

    @Test
    @Tag("clients")
    void aBrowserWithoutANetworkShowsThePage() throws Exception {
        open(Settings.Theme.LIGHT, 1_280, 800);
        name("billing <EU>");
        forceRelease("refund:batch", "it died");
        Path page = saveIncident();

        String document = new Chromium(folder).open(page, "incident", 2_400);

        assertThat(document)
                .contains(
                        "<h1>payment:settle (billing &lt;EU&gt;) is held by " + server.holderOf("payment:settle"),
                        "<tbody>",
                        "deadlock");
        assertThat(Pattern.compile("<svg ").matcher(document).results()).hasSize(5);
    }

    private Node openWall() {
        robot.clickOn("#overview-wall");
        await().until(() -> findings(robot.lookup("#wall").query()).anyMatch(sentence -> !sentence.isEmpty()));
        return robot.lookup("#wall").query();
    }

    @Test
    @Tag("pictures")
    void threeForcedReleasesEndTheStoryInCalm() throws Exception {
        open(Settings.Theme.LIGHT, 1_280, 800);
        List.of("payment:settle", "refund:batch", "account:alice").forEach(key -> forceRelease(key, "stuck"));

        server.awaitWaiters(0);
        await().until(() -> findings(console.window).anyMatch(sentence -> sentence.startsWith("Nothing is wrong")));
        Screenshots.take("overview-calm", console.window);
    }

    @ParameterizedTest
    @CsvSource({"LIGHT, 1280, 800", "DARK, 1280, 800", "LIGHT, 1024, 700", "DARK, 1024, 700"})
    @Tag("pictures")
    void roomAndWallDraw(Settings.Theme theme, int width, int height) throws Exception {
        String suffix = theme.name().toLowerCase(Locale.ROOT) + "-" + width;
        open(theme, width, height);
        name("billing");
        robot.moveTo("#rail-overview");
        Screenshots.take("overview-" + suffix, console.window);
        Screenshots.take("wall-" + suffix, openWall());
    }
}
