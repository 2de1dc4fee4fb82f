package io.ticketing.app.console.views.learn;

import static io.ticketing.app.console.testing.UiRobot.onFx;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.console.kit.Theming;
import io.ticketing.app.console.testing.ConsoleTestBase;
import io.ticketing.app.console.testing.Screenshots;
import io.ticketing.app.learn.lessons.Scenario;
import io.ticketing.app.learn.lessons.Step;
import io.ticketing.app.learn.lessons.read.ScenarioFiles;
import io.ticketing.app.operations.settings.Settings.Language;
import io.ticketing.app.operations.settings.Settings.Motion;
import io.ticketing.app.operations.settings.Settings.Theme;
import java.util.ArrayList;
import java.util.List;
import javafx.css.PseudoClass;
import javafx.scene.control.Button;
import javafx.scene.control.Labeled;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.ScrollPane;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.Region;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the Learn view, and takes its screenshots for the manual. */
@Tag("window")
class LearnUiTest extends ConsoleTestBase {

    @BeforeEach
    void start() {
        openConsole(Theme.LIGHT, 1280, 800);
        robot.interact(() -> setMotion(Motion.REDUCED));
    }

    private void setMotion(Motion motion) {
        console.keeper.change(was -> was.withComfort(was.comfort().with(motion)));
    }

    private boolean isLit(String row) {
        return robot.lookup(row).query().getPseudoClassStates().contains(PseudoClass.getPseudoClass("lit"));
    }

    private void playScenario(String name) {
        robot.clickOn("#rail-learn").clickOn("#learn-specification");
        Menu all = onFx(() ->
                (Menu) itemOf(robot.lookup("#learn-show").<MenuButton>query().getItems(), "show-scenarios"));
        await().until(() -> onFx(() -> !all.getItems().isEmpty()));
        robot.interact(() -> {
            itemOf(all.getItems(), "show-" + name).fire();
            robot.lookup("#story-restart").queryButton().fire();
        });
    }

    private static MenuItem itemOf(List<MenuItem> items, String id) {
        return items.stream()
                .filter(item -> id.equals(item.getId()))
                .findFirst()
                .orElseThrow();
    }

    private void beginQuiz() {
        robot.clickOn("#learn-show").clickOn("Quiz in the simulation");
    }

    @Test
    void onlyAStepThatHasNotRunIsCalledNext() {
        playScenario("a1-new-key");
        String step = robot.textOf("#story-question").replace("Next: ", "");

        robot.clickOn("#story-step");

        assertThat(robot.textOf("#story-answered")).isEqualTo("Done: " + step);
        assertThat(robot.textOf("#story-question")).startsWith("Next: ");
    }

    @Test
    void aScenarioIsPredictedRequestByRequestAndCountsCorrectGuesses() {
        playScenario("a1-new-key");
        beginQuiz();
        assertThat(robot.isDisabled("#story-step")).isTrue();

        robot.clickOn(".tab-pane #row-A1");
        assertThat(robot.textOf("#story-answer")).startsWith("Right: A1.");
        assertThat(isLit(".tab-pane #row-A1")).isTrue();
        robot.clickOn("#story-step").clickOn(".tab-pane #row-A2");
        assertThat(robot.textOf("#story-answer")).startsWith("It was A1, not A2.");
        assertThat(robot.textOf("#rule-note")).isEqualTo("1 of 2 right so far");
    }

    @Test
    void customRequestsAppearOnTheStageAndStayWhenPredictingBegins() {
        robot.clickOn("#rail-learn").clickOn("#learn-specification").clickOn("#ada-acquire");
        beginQuiz();
        awaitStage("ada holds printer with token 1 for another 3 min.");

        robot.clickOn("#ben-try");
        assertThat(robot.isDisabled("#ben-try")).isTrue();
        robot.clickOn(".tab-pane #row-A1");
        assertThat(robot.textOf("#story-answer")).startsWith("It was A3, not A1.");
    }

    @ParameterizedTest
    @CsvSource({
        "ENGLISH, Remember: A key has one holder, ben holds printer with token 2, Nobody holds, Three programs",
        "GERMAN, Merke: Ein Schlüssel hat, ben hält drucker mit Token 2, Niemand hält, Drei Programme"
    })
    void spacePlaysALessonToItsSummaryAndOnToTheNext(
            Language language, String summary, String held, String free, String next) {
        robot.clickOn("#rail-learn").interact(() -> console.window.switchLanguage(language));
        robot.interact(() -> robot.lookup("#scenario-choice")
                .queryComboBox()
                .getSelectionModel()
                .select(1));
        for (int step = 0; step < 4; step++) {
            assertThat(robot.textOf("#story-question")).endsWith("?");
            robot.type(KeyCode.SPACE);
        }
        assertThat(robot.textOf("#story-question")).startsWith(summary);
        assertThat(robot.textOf(".client-code")).endsWith("# ben: ticket.token == 2");
        awaitStage(held);

        robot.push(KeyCode.SHIFT, KeyCode.SPACE);
        awaitStage(free);
        robot.type(KeyCode.SPACE, KeyCode.PAGE_DOWN);
        assertThat(robot.textOf("#story-answer")).startsWith(next);
    }

    @Test
    void noRowIsCutAtTwiceTheSize() {
        robot.clickOn("#rail-learn").clickOn("#story-rows");
        enlargeInGerman();
        robot.clickOn("#story-details");
        awaitUntruncatedRows(".tab-pane .matrix-row");
        robot.clickOn("#learn-specification");
        awaitUntruncatedRows(".matrix-row");
    }

    private void awaitUntruncatedRows(String query) {
        await().untilAsserted(() -> assertThat(robot.lookup(query).queryAllAs(Button.class))
                .hasSize(11)
                .allMatch(row -> onFx(() -> row.getGraphic().getLayoutBounds().getHeight() <= row.getHeight()
                        && row.getGraphic().getLayoutBounds().getWidth() <= row.getWidth()
                        && row.lookupAll(".label").stream().noneMatch(label -> ((Labeled) label).isTextTruncated()))));
    }

    private void enlargeInGerman() {
        robot.interact(() -> {
            console.window.switchLanguage(Language.GERMAN);
            Theming.apply(console.scene, Theme.DARK, 200);
        });
    }

    private void awaitStage(String said) {
        await().untilAsserted(() -> assertThat(
                        onFx(() -> robot.lookup("#stage").query().getAccessibleText()))
                .startsWith(said));
    }

    @Test
    void theAnswerAppearsOnlyWhenTheStageHasShownIt() {
        Scenario lesson = ScenarioFiles.lessons().getFirst();
        Step.Note first = lesson.steps().getFirst().note();
        robot.clickOn("#rail-learn").interact(() -> setMotion(Motion.FULL));
        // No tick can advance the animation within one task on the JavaFX thread.
        robot.interact(() -> {
            robot.lookup("#story-step").queryButton().fire();
            assertThat(robot.textOf("#story-question")).isEqualTo(first.ask());
            assertThat(robot.textOf("#story-answer")).isNotEqualTo(first.say());
            assertThat(robot.lookup(".client-code").queryAll()).isEmpty();
        });
        await().untilAsserted(() -> assertThat(robot.textOf("#story-answer")).isEqualTo(first.say()));
        assertThat(robot.textOf("#story-answered")).isEqualTo(first.ask());
    }

    @Test
    void aLessonGoesOnWithGermanNamesWhenTheLanguageChanges() {
        robot.clickOn("#rail-learn").type(KeyCode.SPACE, KeyCode.SPACE, KeyCode.SPACE);
        awaitStage("balance");

        robot.interact(() -> console.window.switchLanguage(Language.GERMAN));

        awaitStage("kontostand hat den Wert 110.");
    }

    @Test
    void theMenuOfLessonsShowsOnlyTheirTitles() {
        robot.clickOn("#rail-learn")
                .clickOn("#scenario-choice")
                .clickOn(ScenarioFiles.lessons().get(1).title());

        awaitStage("Nobody holds printer.");
    }

    @Test
    void aLearnerDelaysARequestAndDeliversItLater() {
        robot.clickOn("#rail-learn")
                .clickOn("#learn-specification")
                .clickOn("#own-options")
                .clickOn("#own-delivery")
                .clickOn("request is delayed")
                .clickOn("#ada-acquire");
        awaitStage("Nobody holds printer.");

        robot.clickOn("#own-delayed").clickOn("Deliver “acquire printer” from ada to server");
        assertThat(robot.textOf("#story-answer")).endsWith("arrives. The server gives printer to ada with token 1.");
    }

    @ParameterizedTest
    @CsvSource({"ENGLISH, LIGHT, Remember:", "GERMAN, DARK, Merke:"})
    @Tag("pictures")
    void everyStepOfEveryLessonIsDrawnWithItsWholeCaption(Language language, Theme theme, String summary)
            throws Exception {
        robot.clickOn("#rail-learn").interact(() -> {
            console.window.switchLanguage(language);
            Theming.apply(console.scene, theme, 100);
        });
        ScrollPane caption = robot.lookup(".story-caption").query();
        for (Scenario lesson : ScenarioFiles.lessons()) {
            for (int step = 0; step <= lesson.steps().size(); step++) {
                String name = "step-%s-%s-%02d".formatted(language, lesson.name(), step);
                Screenshots.save(name, console.window);
                assertThat(onFx(() -> caption.getContent().getLayoutBounds().getHeight()))
                        .as(name)
                        .isLessThanOrEqualTo(
                                onFx(() -> caption.getViewportBounds().getHeight()));
                assertThat(robot.textOf("#story-question").startsWith(summary))
                        .as(name)
                        .isEqualTo(step == lesson.steps().size());
                robot.interact(() -> robot.lookup("#story-step").queryButton().fire());
            }
        }
    }

    @Test
    @Tag("pictures")
    void theOtherPartsAreDrawnAtBothTextSizes() throws Exception {
        robot.clickOn("#rail-learn").clickOn("#learn-specification").clickOn("#ada-acquire");
        Screenshots.take("learn-simulation", console.window);
        enlargeInGerman();
        for (String part : List.of("lessons", "specification")) {
            robot.clickOn("#learn-" + part);
            Screenshots.take("learn-" + part + "-200", console.window);
        }
    }

    @Test
    void aRuleHasTheHeightOfItsTextAfterOneLayoutPass() {
        robot.clickOn("#rail-learn").clickOn("#learn-specification");
        Button rule = robot.lookup("#row-A4").queryButton();
        Region grid = robot.lookup(".matrix-grid").query();

        robot.interact(() -> {
            List<Double> heights = new ArrayList<>();
            for (int width : List.of(900, 160, 900)) {
                grid.resize(width, grid.prefHeight(width));
                grid.layout();
                heights.add(rule.getHeight());
            }
            assertThat(heights.get(1)).isGreaterThan(heights.get(0));
            assertThat(heights.get(2)).isEqualTo(heights.get(0));
        });
    }
}
