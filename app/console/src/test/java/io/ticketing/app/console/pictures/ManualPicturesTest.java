package io.ticketing.app.console.pictures;

import static io.ticketing.app.console.shell.SecondWindowUiTest.targetOf;
import static io.ticketing.app.console.testing.UiRobot.onFx;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.console.Startup;
import io.ticketing.app.console.shell.ConsoleWindow;
import io.ticketing.app.console.shell.SecondWindowUiTest;
import io.ticketing.app.console.testing.ConsoleTestBase;
import io.ticketing.app.console.testing.PaymentsServer;
import io.ticketing.app.console.testing.Screenshots;
import io.ticketing.app.console.testing.ShownTexts;
import io.ticketing.app.console.testing.TestHistoryDirectory;
import io.ticketing.app.drills.demo.Story;
import io.ticketing.app.learn.lessons.Scenario;
import io.ticketing.app.learn.lessons.Step;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.settings.Profile;
import io.ticketing.app.operations.settings.ProfileMarks;
import io.ticketing.app.operations.settings.Settings.Language;
import io.ticketing.app.operations.settings.TokenStorage;
import io.ticketing.app.operations.testing.Servers;
import io.ticketing.observer.ObserverToken;
import io.ticketing.protocol.Key;
import io.ticketing.server.TicketingServer;
import io.ticketing.server.config.ServerConfig;
import io.ticketing.testing.TestPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import javafx.embed.swing.SwingFXUtils;
import javafx.geometry.Point2D;
import javafx.scene.Node;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Slider;
import javafx.scene.control.TextInputControl;
import javafx.scene.input.KeyCode;
import javafx.scene.robot.Robot;
import javafx.stage.Stage;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * Takes the manual's pictures from the real console, with real servers and the demo's clients. Nothing is faked, so the
 * incidents take minutes. {@code docs/update-images} runs this class.
 */
@Tag("manual")
@DisabledIfSystemProperty(
        named = "ticketing.headless",
        matches = "true",
        disabledReason = "It captures the screen, so it needs -Dticketing.headless=false")
class ManualPicturesTest extends ConsoleTestBase {
    private static final Path PICTURES = Path.of("target", "manual-pictures");
    private static final Key STUCK = Key.of("payment:settle");
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private Stage stage;
    private int animationFrames;

    @Test
    void theFirstStart() throws Exception {
        launch();
        open("connect");
        take("connect-light");
        robot.interact(() -> window().switchLanguage(Language.GERMAN));
        take("connect-de-light");
    }

    @Test
    void theStartPageOfAReturningUser(@TempDir Path history) throws Exception {
        try (PaymentsServer payments = new PaymentsServer(new TestHistoryDirectory(history));
                TicketingServer jobs = Servers.start();
                TicketingServer staging = Servers.start();
                TicketingServer billing = Servers.start(
                        ServerConfig.sandbox().withObserverToken(ObserverToken.of("a token that is not saved")))) {
            ProfileMarks production = new ProfileMarks(ProfileMarks.Colour.ORANGE, true, false);
            Target stopped = new Target("load-test", TestPorts.next(), TestPorts.next());
            SecondWindowUiTest.save(
                    settings(),
                    List.of(
                            Profile.of(payments.target(), "eu", production, TokenStorage.NONE),
                            Profile.of(targetOf("jobs", jobs), "eu", production, TokenStorage.NONE),
                            Profile.of(targetOf("billing", billing), "eu", production, TokenStorage.ASKED),
                            Profile.of(targetOf("staging", staging), "test", ProfileMarks.NONE, TokenStorage.NONE),
                            Profile.of(stopped, "test", ProfileMarks.NONE, TokenStorage.NONE)));
            launch();
            awaitText("4 of 5 checked");
            awaitText("Needs a token");
            Screenshots.take("start-light", window());
        }
    }

    @Test
    void anIncidentFromTheFindingToTheRelease() throws Exception {
        launchDemo(Story.PAYMENTS);
        nameThePaymentKeys();
        open("overview");
        robot.clickOn("#overview-note-close");
        awaitText(STUCK.text());
        frame();
        for (String culprit : List.of("settlement-1", "refunds-1", "transfers-1")) {
            awaitText(culprit);
        }
        awaitText("Incident");
        take("overview-light");
        frame();
        takeTheOtherViews();
        Instant whileStuck = Instant.now().minusSeconds(2);

        open("overview");
        press(cardOf(STUCK.text()).lookup("#finding-open"));
        press(cardOf(STUCK.text()).lookup("#finding-keys"));
        robot.interact(() -> window().show(STUCK));
        frame();
        robot.clickOn("#action-force").clickOn("#force-reason").write("The worker hangs, see incident 4711");
        frame();
        Screenshots.save("force-release-light", robot.lookup("#force-release").query());
        robot.clickOn("#force-release");
        await().until(() -> robot.lookup("#force-release").tryQuery().isEmpty());
        open("overview");
        await().atMost(PATIENCE).until(() -> shows(robot.lookup(".overview").query(), "see incident 4711"));
        frame();
        releaseFromTheOverview("refund:batch");
        releaseFromTheOverview("account:alice");
        awaitText("Released too early");
        frame();

        robot.clickOn("#go-back").clickOn("#go-back-time").write(whileStuck + "\n");
        await().atMost(PATIENCE).until(() -> robot.lookup(".past").tryQuery().isPresent());
        awaitText("refund:batch");
        await().atMost(PATIENCE)
                .until(() -> robot.lookup(".replay-finding").tryQuery().isPresent());
        awaitNoNotice();
        take("going-back-light");
        switchTheme();
        take("going-back-dark");
    }

    private void releaseFromTheOverview(String key) {
        press(cardOf(key).lookup("#finding-step"));
        robot.clickOn("#force-reason").write("Stuck").clickOn("#force-release");
        await().until(() -> robot.lookup("#force-release").tryQuery().isEmpty());
    }

    private void nameThePaymentKeys() throws IOException {
        open("names");
        List<String> fields = List.of("prefix", "service", "team", "contact", "addresses");
        for (List<String> row : List.of(
                List.of("refund:", "refunds", "Payments", "#payments-on-call", "10.0.19.0/24"),
                List.of("account:", "transfers", "Ledger", "#ledger-on-call", "10.0.9.0/24"),
                List.of("payment:", "settlement", "Payments", "#payments-on-call", "10.0.18.0/24"))) {
            for (int i = 0; i < fields.size(); i++) {
                TextInputControl field = robot.lookup("#names-" + fields.get(i)).queryTextInputControl();
                String text = row.get(i);
                robot.interact(() -> field.setText(text));
            }
            robot.clickOn("#names-add");
        }
        await().atMost(PATIENCE).until(() -> !shows(window(), "Loading history"));
        take("names-light");
    }

    private void takeTheOtherViews() throws IOException {
        robot.interact(() -> window().show(STUCK));
        awaitText("behind");
        take("key-light");
        robot.clickOn("#details-back");
        take("keys-light");
        robot.interact(() -> window().switchLanguage(Language.GERMAN));
        robot.clickOn("#action-force").clickOn("#force-reason");
        Screenshots.save(
                "force-release-de-light", robot.lookup("#force-release").query());
        robot.type(KeyCode.ESCAPE);
        robot.interact(() -> window().switchLanguage(Language.ENGLISH));
        open("blockers");
        take("contention-light");
        switchTheme();
        take("contention-dark");
        open("overview");
        robot.clickOn("#overview-wall");
        await().until(() -> shows(robot.lookup("#wall").query(), STUCK.text()));
        Screenshots.take("wall-dark", robot.lookup("#wall").query());
        robot.type(KeyCode.ESCAPE);
        switchTheme();
    }

    @Test
    void workThatOutlastsItsLease() throws Exception {
        launchDemo(Story.LEASE_OVERRUN);
        await().atMost(PATIENCE)
                .until(() -> robot.lookup("#findings-standing .finding-card")
                        .tryQuery()
                        .isPresent());
        press(robot.lookup("#findings-standing #finding-open").query());
        press(robot.lookup("#findings-standing #finding-keys").query());

        robot.clickOn("#details-timeline").clickOn("#timeline-zoom-in").clickOn("#timeline-zoom-in");
        take("timeline-light");
        open("patterns");
        awaitText("The lease is too short.");
        awaitNoNotice();
        take("patterns-light");
        open("events");
        take("events-light");
        open("cluster");
        take("server-light");
    }

    @Test
    void aServerThatCannotBeReached() throws Exception {
        launchDemo(Story.UNREACHABLE);
        open("keys");
        await().atMost(PATIENCE)
                .until(() -> robot.lookup(".keys-table:stale").tryQuery().isPresent());
        await().until(() -> !shows(window(), "< 2"));
        take("keys-stale-light");
    }

    @Test
    void theLessonsAtTheirDecisiveSteps() throws Exception {
        launch();
        takeLesson("lesson-7-deadlock", 4);
        takeLesson("lesson-10-clock", 5);
        takeLesson("lesson-12-fencing", 7);
        takeLesson("lesson-15-cut-off-leader", 4);
    }

    /** Films at half speed, so that a slow machine also takes enough frames. The animation shows each for 80 ms. */
    @Test
    void theLessonsAnimation() throws Exception {
        launch();
        Scenario lesson = chooseLesson("lesson-11-pause");
        robot.interact(() -> robot.lookup("#story-speed").queryAs(Slider.class).setValue(-1));
        lessonFrame("still");
        for (Step step : lesson.steps()) {
            robot.interact(robot.lookup("#story-step").queryButton()::fire);
            await().pollInterval(Duration.ofMillis(50)).until(() -> {
                lessonFrame("moving");
                return shows(robot.lookup("#story-answer").query(), step.note().say());
            });
            lessonFrame("still");
        }
    }

    private void lessonFrame(String kind) throws IOException {
        Screenshots.save("lesson-frame-%04d-%s".formatted(animationFrames++, kind), window());
    }

    private void takeLesson(String name, int steps) throws IOException {
        Scenario lesson = chooseLesson(name);
        for (Step step : lesson.steps().subList(0, steps)) {
            press(robot.lookup("#story-step").query());
            await().until(() ->
                    shows(robot.lookup("#story-answer").query(), step.note().say()));
        }
        Screenshots.take(name, window());
    }

    private Scenario chooseLesson(String name) {
        open("learn");
        ComboBox<Scenario> choice = robot.lookup("#scenario-choice").query();
        robot.interact(() -> choice.setValue(
                choice.getItems().filtered(lesson -> lesson.name().equals(name)).getFirst()));
        return onFx(choice::getValue);
    }

    private void launchDemo(Story story) throws Exception {
        launch(new Startup.Demo(story, 0));
        await().atMost(PATIENCE).until(() -> onFx(() -> !window().keys().shown().isEmpty()));
    }

    private void launch() throws Exception {
        launch(new Startup.StartPage());
    }

    private void launch(Startup startup) throws Exception {
        Files.createDirectories(PICTURES);
        stage = launchApplication(startup);
        robot.interact(() -> {
            stage.setX(0);
            stage.setY(0);
        });
    }

    private ConsoleWindow window() {
        return (ConsoleWindow) stage.getScene().getRoot();
    }

    private void open(String view) {
        robot.interact(() -> window().open(view));
    }

    private void switchTheme() {
        press(robot.lookup("#rail-theme").query());
    }

    private void press(Node button) {
        robot.interact(((ButtonBase) button)::fire);
    }

    private Node cardOf(String key) {
        return robot.lookup("#findings-standing .finding-card").queryAll().stream()
                .filter(card -> shows(card, key))
                .findFirst()
                .orElseThrow();
    }

    private void awaitText(String part) {
        await(part).atMost(PATIENCE).until(() -> shows(window().getCenter(), part));
    }

    /** A notice tells of an earlier moment than the picture. */
    private void awaitNoNotice() {
        await().atMost(PATIENCE).until(() -> !robot.isVisible("#notice"));
    }

    private static boolean shows(Node root, String part) {
        return ShownTexts.of(root).stream().anyMatch(text -> text.contains(part));
    }

    /** Saves the window once its statistics, which another thread computes, have been renewed for the open view. */
    private void take(String name) throws IOException {
        awaitFreshStatistics();
        Screenshots.take(name, window());
    }

    /** Saves the screen, including any dialog, as the next frame of the README's animation. */
    private void frame() throws IOException {
        awaitFreshStatistics();
        ImageIO.write(
                onFx(() -> SwingFXUtils.fromFXImage(
                        new Robot().getScreenCapture(null, 0, 0, stage.getWidth(), stage.getHeight()), null)),
                "png",
                PICTURES.resolve("frame-" + animationFrames++ + ".png").toFile());
    }

    private void awaitFreshStatistics() {
        robot.moveTo(new Point2D(0, stage.getHeight() / 4 * 3));
        for (int round = 0; round < 2; round++) {
            Object before = window().insights().newest();
            await().untilAsserted(() -> assertThat(window().insights().newest()).isNotSameAs(before));
        }
    }
}
