package io.ticketing.app.console.shell;

import static io.ticketing.app.console.testing.UiRobot.onFx;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.console.kit.Links;
import io.ticketing.app.console.status.NoticeTexts;
import io.ticketing.app.console.testing.ConsoleTestBase;
import io.ticketing.app.console.testing.PaymentsServer;
import io.ticketing.app.console.testing.TestHistoryDirectory;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.series.TimeWindow;
import io.ticketing.app.operations.connection.TcpNetwork;
import io.ticketing.app.operations.settings.LinkedPlace;
import io.ticketing.app.operations.settings.ProfileLink;
import io.ticketing.app.operations.settings.Settings.Theme;
import io.ticketing.protocol.Key;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import javafx.scene.control.Labeled;
import javafx.scene.control.TextField;
import javafx.scene.input.Clipboard;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the ways into the console against a real server on which a holder hangs. */
@Tag("window")
class ArrivingUiTest extends ConsoleTestBase {

    private static final Key KEY = Key.of("payment:settle");
    private static final String REASON = "billing confirmed the hang";

    private PaymentsServer server;
    private String link;

    @BeforeEach
    void startServer() {
        openConsole(Theme.LIGHT, 1_280, 720);
        console.network.real = new TcpNetwork(Optional.empty());
        server = new PaymentsServer(new TestHistoryDirectory(folder.resolve("history")));
        link = ProfileLink.write(
                server.target(), LinkedPlace.of(Optional.of(KEY), Instant.now().minusSeconds(5)));
    }

    @AfterEach
    void stop() throws Exception {
        try (PaymentsServer _ = server) {
            closeConsole();
        }
    }

    @Test
    void aPageOpensLiveWhileItsTroubleLastsAndThenAtItsMomentAndAColleagueLearnsTheReason() throws IOException {
        search("ticketing console " + ProfileLink.forShells(link), "Open this link");
        // The status bar shows this notice only until the one about the findings follows.
        await().untilAsserted(() -> assertThat(onFx(() -> NoticeTexts.of(console.window.noticeLog())))
                .anyMatch(text -> text.contains("still goes on")));
        assertThat(shown()).isSameAs(console.window);
        await().until(() -> !robot.isDisabled("#action-force"));
        robot.type(KeyCode.F);
        robot.clickOn("#force-reason").write(REASON).clickOn("#force-release");
        await().atMost(Duration.ofMinutes(1))
                .until(() -> console.window
                        .insights()
                        .newest()
                        .diagnosis()
                        .about(new Subject.OfKey(KEY))
                        .filter(found -> !found.isPaused())
                        .isEmpty());

        search(link, "Open this link");
        robot.awaitText(
                "#replay-outcome", "Hanging holder payment:settle: This lasted until", "your force release", REASON);
        robot.awaitText("#details-obstacle", "This is the past");
        robot.awaitText("#opened-behind", "settlement-1");

        assertThat(savedPage()).contains("payment:settle", "Hanging holder", "The recording covers");

        search("back to live", "Back to live");
        await().until(() -> shown() == console.window);
        Path saved = Files.move(Path.of(save().toString().replace(".html", ".rec")), folder.resolve("renamed.rec"));
        robot.interact(() -> console.recordings.open(saved));
        await().untilAsserted(() -> assertThat(robot.textsOf(".past #overview-note"))
                .anyMatch(text -> text.contains("released payment:settle by force: “" + REASON + "”")));
        await().untilAsserted(() ->
                assertThat(robot.textsOf(".past #findings-standing")).contains("Dead holder", "Deadlock"));
        assertThat(savedPage()).contains("Incident of", "The recording covers");
    }

    private Path save() {
        search("save incident", "Save incident");
        ConsoleWindow window = shown();
        Labeled report = onFx(() -> (Labeled) window.lookup("#incident-open"));
        await().until(() -> onFx(report::isVisible));
        return Path.of(onFx(() -> report.getTooltip().getText()));
    }

    private String savedPage() throws IOException {
        return Files.readString(save());
    }

    @Test
    void connectFollowsALinkAndGoingBackKeepsTheTabAndTheRange() {
        console.open("connect");
        robot.interact(() -> ((TextField) shown().lookup("#connect-address")).setText(link));
        robot.clickOn("#connect-button");
        robot.awaitText("#opened-behind", "settlement-1");

        robot.clickOn("#opened-behind").clickOn("1 h");
        search("copy a link", "Copy a link to this view and this time");
        assertThat(onFx(() -> Clipboard.getSystemClipboard().getString()))
                .contains("client=settlement-1%4010.0.18.11&range=3600&at=");
        await().until(() -> robot.isVisible("#go-back-again"));
        robot.clickOn("#go-back-again");
        await().until(() -> shown() != console.window);
        robot.awaitText("#client-risk", "A restart now");
        assertThat(shown().insights().newest().query().window()).isEqualTo(TimeWindow.HOUR);

        robot.interact(() -> Links.open(shown(), new Subject.OfName("settlement-1")));
        robot.awaitText("#client-related", "settlement-1 (10.0.18.11)");
        search("copy a link", "Copy a link to this view and this time");
        assertThat(onFx(() -> Clipboard.getSystemClipboard().getString())).contains("service=settlement-1&");

        robot.clickOn("Patterns").clickOn("1 min").clickOn("#back-to-now");
        await().until(() -> console.window.insights().newest().query().window() == TimeWindow.MINUTE);
        assertThat(robot.isVisible("#patterns-table")).isTrue();
        await().until(() -> robot.isVisible("#go-back-again"));
    }

    @Test
    void aLinkToAViewThatDoesNotExistSaysSo() {
        search(link.replace("?", "?view=statistics&").replaceFirst("&at=[^&]*", ""), "Open this link");

        await().untilAsserted(() -> assertThat(onFx(() -> NoticeTexts.of(console.window.noticeLog())))
                .anyMatch(text -> text.contains("The link names the view “statistics”")));
    }

    private ConsoleWindow shown() {
        return onFx(() -> (ConsoleWindow) console.stage.getScene().getRoot());
    }

    private void search(String pasted, String expected) {
        robot.interact(console.stage::requestFocus);
        robot.push(KeyCode.CONTROL, KeyCode.K);
        robot.interact(
                () -> robot.lookup("#palette-typed").queryAs(TextField.class).setText(pasted));
        await().untilAsserted(() -> assertThat(robot.textsOf("#palette-found")).contains(expected));
        robot.type(KeyCode.ENTER);
    }
}
