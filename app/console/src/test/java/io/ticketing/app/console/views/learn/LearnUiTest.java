package io.ticketing.app.console.views.learn;

import static io.ticketing.app.console.testing.UiRobot.onFx;
import static io.ticketing.app.operations.testing.Observed.granted;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.console.kit.Theming;
import io.ticketing.app.console.testing.ConsoleTestBase;
import io.ticketing.app.console.testing.Screenshots;
import io.ticketing.app.console.testing.UiRobot;
import io.ticketing.app.learn.lessons.Scenario;
import io.ticketing.app.learn.lessons.Step;
import io.ticketing.app.learn.lessons.read.ScenarioFiles;
import io.ticketing.app.operations.settings.Settings.Language;
import io.ticketing.app.operations.settings.Settings.Motion;
import io.ticketing.app.operations.settings.Settings.Theme;
import io.ticketing.app.operations.testing.EventScript;
import io.ticketing.observer.Signal;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javafx.collections.SetChangeListener;
import javafx.css.PseudoClass;
import javafx.scene.control.Button;
import javafx.scene.control.Labeled;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.TableView;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.Region;
import javafx.scene.text.Text;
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

    private int shownEvents() {
        return robot.lookup(".learn-view .events-table")
                .<TableView<?>>query()
                .getItems()
                .size();
    }

    @Test
    void aRowLightsUpWhenItFiresAndAClickShowsItsEventsAlone() {
        console.connect();
        console.open("rows");
        // Record the changes, because on a busy machine the highlight may come and go between two polls.
        Set<String> states = ConcurrentHashMap.newKeySet();
        robot.interact(
                () -> robot.lookup("#row-A1").query().getPseudoClassStates().addListener((SetChangeListener<
                                PseudoClass>)
                        change -> change.getSet().forEach(state -> states.add(state.getPseudoClassName()))));
        console.network.script(granted(1, "order:1", 12));
        await().until(() -> states.contains("lit"));
        assertThat(isLit("#row-A2")).isFalse();
        await().until(() -> shownEvents() == 1);

        robot.clickOn("#row-R1");
        await().until(() -> shownEvents() == 0);
        robot.clickOn(".learn-view #event-row");
        await().until(() -> shownEvents() == 1);
        await().until(() -> !isLit("#row-A1"));
    }

    @Test
    void theEventsBesideTheRulesShowTheirClientsWhole() throws Exception {
        console.connect();
        console.open("rows");
        String key = "payment:settle:eur";
        EventScript script = new EventScript(System.nanoTime()).from("127.0.2.21:41795");
        console.network.send(
                new Signal.Events(script.tried(7, key).granted(7, 4_795, key).take(), 0));
        await().until(() -> shownEvents() == 2);
        Screenshots.save("specification-events-light-1280", console.window);

        assertThat(UiRobot.onFx(() ->
                        robot.lookup(".learn-view .events-table .table-cell .text").queryAllAs(Text.class).stream()
                                .map(Text::getText)
                                .toList()))
                .contains("127.0.2.21:41795", key);
    }

    @Test
    void aRowHasItsLiveCountAndPlaysItsScenario() {
        console.connect();
        robot.clickOn("#rail-learn").clickOn("#learn-specification").clickOn("#play-R1");
        assertThat(robot.textOf(".story-title")).isEqualTo("A release hands the key to the head waiter");
        await().until(() -> !robot.isDisabled("#story-back"));

        console.network.script(granted(1, "order:1", 12));
        robot.clickOn("Back to the rules");
        await().untilAsserted(
                        () -> assertThat(robot.textOf("#row-A1 .matrix-count")).isEqualTo("1×"));
        assertThat(robot.textOf("#row-R1 .matrix-count")).isEqualTo("0×");
    }

    @Test
    void onlyAStepThatHasNotRunIsCalledNext() {
        robot.clickOn("#rail-learn").clickOn("#learn-specification").clickOn("#learn-scenarios");
        String step = robot.textOf("#story-question").replace("Next: ", "");

        robot.clickOn("#story-step");

        assertThat(robot.textOf("#story-answered")).isEqualTo("Done: " + step);
        assertThat(robot.textOf("#story-question")).startsWith("Next: ");
    }

    @Test
    void aScenarioIsPredictedRequestByRequestAndCountsCorrectGuesses() {
        robot.clickOn("#rail-learn")
                .clickOn("#learn-specification")
                .clickOn("#learn-scenarios")
                .clickOn("#story-rows")
                .clickOn("#story-predict");
        assertThat(robot.isDisabled("#story-step")).isTrue();

        robot.clickOn(".tab-pane #row-A1");
        assertThat(robot.textOf("#story-answer")).startsWith("Right: A1.");
        assertThat(isLit(".tab-pane #row-A1")).isTrue();
        robot.clickOn("#story-step").clickOn(".tab-pane #row-A2");
        assertThat(robot.textOf("#story-answer")).startsWith("It was A1, not A2.");
        assertThat(robot.textOf("#story-score")).isEqualTo("The end: 1 of 2 answers right.");
    }

    @Test
    void customRequestsAppearOnTheStageAndStayWhenPredictingBegins() {
        robot.clickOn("#rail-learn")
                .clickOn("#learn-own")
                .clickOn("#own-ask")
                .clickOn("#story-rows")
                .clickOn("#story-predict");
        awaitStage("ada holds printer with token 1 for another 30 s.");

        robot.clickOn("#own-ask");
        assertThat(robot.isDisabled("#own-ask")).isTrue();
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
                .clickOn("#learn-own")
                .clickOn("#own-delivery")
                .clickOn("request is delayed")
                .clickOn("#own-ask");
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
        robot.clickOn("#rail-learn").clickOn("#learn-own").clickOn("#own-ask").clickOn("#story-rows");
        Screenshots.take("learn-own", console.window);
        enlargeInGerman();
        for (String part : List.of("own", "lessons", "specification")) {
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
            for (int width : List.of(900, 240, 900)) {
                grid.resize(width, grid.prefHeight(width));
                grid.layout();
                heights.add(rule.getHeight());
            }
            assertThat(heights.get(1)).isGreaterThan(heights.get(0));
            assertThat(heights.get(2)).isEqualTo(heights.get(0));
        });
    }
}
