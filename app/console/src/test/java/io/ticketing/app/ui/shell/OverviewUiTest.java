package io.ticketing.app.ui.shell;

import static io.ticketing.app.ui.shell.UiRobot.onFx;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.intent.TcpNetwork;
import io.ticketing.app.settings.Settings;
import io.ticketing.protocol.Key;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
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
        console = onFx(() -> new ConsoleFixture(
                stage, folder.resolve("s.json"), theme, width, height, Optional.of(new TcpNetwork(Optional.empty()))));
        console.connectTo(server.target());
        await().untilAsserted(() ->
                assertThat(findings(console.window).findFirst().orElse("")).contains("payment:settle"));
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
    }

    private Node openWall() {
        robot.clickOn("#overview-wall");
        await().until(() -> findings(robot.lookup("#wall").query()).anyMatch(sentence -> !sentence.isEmpty()));
        return robot.lookup("#wall").query();
    }

    @ParameterizedTest
    @CsvSource({"LIGHT, 1280, 800", "DARK, 1280, 800", "LIGHT, 1024, 700", "DARK, 1024, 700"})
    @Tag("pictures")
    void roomAndWallDraw(Settings.Theme theme, int width, int height) throws Exception {
        String suffix = theme.name().toLowerCase(Locale.ROOT) + "-" + width;
        open(theme, width, height);
        Screenshots.take("overview-" + suffix, console.window);
        Screenshots.take("wall-" + suffix, openWall());
    }
}
