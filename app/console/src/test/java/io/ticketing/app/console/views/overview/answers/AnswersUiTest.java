package io.ticketing.app.console.views.overview.answers;

import static io.ticketing.app.console.testing.UiRobot.onFx;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.console.testing.ConsoleTestBase;
import io.ticketing.app.console.testing.LayoutFaults;
import io.ticketing.app.console.testing.PaymentsServer;
import io.ticketing.app.console.testing.Screenshots;
import io.ticketing.app.console.testing.ShownTexts;
import io.ticketing.app.console.testing.TestHistoryDirectory;
import io.ticketing.app.operations.settings.Settings;
import io.ticketing.app.operations.settings.names.Expectation;
import io.ticketing.app.operations.settings.names.KeyUse;
import io.ticketing.protocol.Key;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import javafx.scene.Node;
import javafx.scene.control.TextInputControl;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Answers the findings of the demo's incident in a payment service with the keyboard. */
@Tag("window")
class AnswersUiTest extends ConsoleTestBase {
    private static final Key SETTLE = Key.of("payment:settle");

    private final PaymentsServer server;

    AnswersUiTest(@TempDir Path history) {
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
        await().until(() -> shown("#findings-standing").contains("wait for each other")
                && !console.window.insights().newest().diagnosis().scope().isLoadingHistory());
    }

    private String shown(String query) {
        return onFx(() -> robot.lookup(query)
                .tryQuery()
                .map(node -> String.join(" ", ShownTexts.of(node)))
                .orElse(""));
    }

    private List<Node> cards() {
        return onFx(() -> ShownTexts.nodes(console.window.lookup("#findings-standing"))
                .filter(node -> node.getStyleClass().contains("finding-card"))
                .toList());
    }

    private Node hangingCard() {
        return cards().stream()
                .filter(card -> ShownTexts.of(card).toString().contains(SETTLE.text()))
                .findFirst()
                .orElseThrow();
    }

    private void press(Node parent, String button) {
        robot.interact(() -> {
            parent.getScene().getWindow().requestFocus();
            parent.lookup(button).requestFocus();
        });
        robot.type(KeyCode.SPACE);
    }

    private boolean isHangReported() {
        return console.window.insights().newest().diagnosis().active().stream()
                .anyMatch(finding -> finding.subject().equals(SETTLE.text()));
    }

    private Expectation analysed() {
        return console.window.insights().newest().query().declared().of(SETTLE);
    }

    private static void inspect(String name, Node root) throws IOException {
        Screenshots.take(name, root);
        await().untilAsserted(() -> assertThat(LayoutFaults.in(root)).isEmpty());
    }

    @Test
    void mutedFindingsAreQuietButStayVisible() throws IOException {
        open(Settings.Theme.LIGHT, 1_280, 800);
        robot.awaitText("#alarm-badge", "2 open incidents");
        Node hanging = hangingCard();

        press(hanging, "#finding-mute");
        await().untilAsserted(() -> assertThat(shown("#overview-sentence")).doesNotContain(SETTLE.text(), "muted"));
        assertThat(cards().getFirst()).as("the card stays under the pointer").isSameAs(hanging);
        assertThat(shown("#alarm-badge")).contains("1 open incident");
        assertThat(onFx(() -> hanging.lookup(".danger-button").isDisabled()))
                .as("whoever is on it can still release")
                .isFalse();
        assertThat(onFx(console.scene::getFocusOwner)).isSameAs(onFx(() -> hanging.lookup("#finding-mute")));
        inspect("muted-one", console.window);

        cards().subList(1, 3).forEach(card -> press(card, "#finding-mute"));
        await().until(() -> shown("#overview-sentence").startsWith("3 muted findings still active"));
        await().untilAsserted(() -> assertThat(shown("#alarm-badge")).contains("3 muted"));
        inspect("muted-all", console.window);
        press(console.window, "#overview-wall");
        await().untilAsserted(() -> assertThat(shown("#wall")).contains("3 muted findings", "Muted at"));
        Screenshots.take("muted-wall", robot.lookup("#wall").query());
        robot.type(KeyCode.ESCAPE);

        press(hanging, "#finding-mute");
        await().untilAsserted(() -> assertThat(shown("#alarm-badge")).contains("1 open incident"));
    }

    @ParameterizedTest
    @CsvSource({"LIGHT, ENGLISH, 1600, 1000", "DARK, GERMAN, 1024, 700"})
    void anExpectedFindingIsDeclaredListedAndUndone(
            Settings.Theme theme, Settings.Language language, int width, int height) throws IOException {
        open(theme, width, height);
        press(hangingCard(), "#finding-open");
        // Without the usual hold from the history, the dialog would propose another answer.
        await().untilAsserted(() -> assertThat(shown("#findings-standing")).containsPattern("usual \\d"));
        switchLanguage(language);
        press(hangingCard(), "#finding-expected");
        inspect("expected-dialog-" + width, robot.lookup("#expected").query());
        TextInputControl keys = robot.lookup("#expected-keys").queryTextInputControl();
        assertThat(onFx(keys.textProperty()::getValueSafe)).isEqualTo(SETTLE.text());
        assertThat(shown("#expected-overlap")).isEmpty();
        robot.interact(() -> keys.setText("payment:s*"));
        assertThat(shown("#expected-overlap")).contains(SETTLE.text());
        inspect("expected-overlap-" + width, robot.lookup("#expected").query());
        robot.interact(() -> keys.setText("payment"));
        robot.type(KeyCode.ENTER);
        await().until(() -> shown("#expected-problem").contains("*"));
        robot.interact(() -> keys.setText(SETTLE.text()));
        robot.type(KeyCode.DOWN).type(KeyCode.DOWN).type(KeyCode.ENTER);

        await().until(this::analysed, Expectation.of(KeyUse.LEADER)::equals);
        await().until(() -> shown("#findings-expected").contains(SETTLE.text()));
        await().until(() -> !isHangReported());
        inspect("expected-" + width, console.window);
        console.open("names");
        await().until(() -> shown(".names-table").contains("leader"));
        inspect("expected-names-" + width, console.window);
        console.open("overview");

        press(console.window, "#expected-undo");
        await().until(this::analysed, Expectation::isEmpty);
        await().until(this::isHangReported);
    }
}
