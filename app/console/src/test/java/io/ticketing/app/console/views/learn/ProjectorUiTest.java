package io.ticketing.app.console.views.learn;

import static io.ticketing.app.console.testing.UiRobot.onFx;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.console.kit.Theming;
import io.ticketing.app.console.testing.ConsoleTestBase;
import io.ticketing.app.console.testing.LayoutFaults;
import io.ticketing.app.learn.lessons.Scenario;
import io.ticketing.app.learn.lessons.read.ScenarioFiles;
import io.ticketing.app.learn.puzzles.PuzzleFiles;
import io.ticketing.app.operations.settings.Settings.Language;
import io.ticketing.app.operations.settings.Settings.Motion;
import io.ticketing.app.operations.settings.Settings.Theme;
import java.util.Objects;
import java.util.stream.Stream;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.control.MenuButton;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.ToggleButton;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Zooms the Learn view in a window of a projector's size. */
@Tag("window")
class ProjectorUiTest extends ConsoleTestBase {
    @BeforeEach
    void start() {
        openConsole(Theme.LIGHT, 1280, 720);
        robot.interact(
                () -> console.keeper.change(was -> was.withComfort(was.comfort().with(Motion.REDUCED))));
        console.open("learn");
    }

    private void open(String part) {
        robot.interact(
                () -> robot.lookup("#learn-" + part).<ToggleButton>query().setSelected(true));
    }

    private void zoom(int percent) {
        robot.interact(() -> Theming.apply(console.scene, Theme.LIGHT, percent));
    }

    /** Returns the scale of the picture, which needs at least 760 by 450 units. */
    private double stageScale() {
        Bounds stage = onFx(() -> robot.lookup("#stage").query().getLayoutBounds());
        return Math.min(stage.getWidth() / 760, stage.getHeight() / 450);
    }

    private void awaitNoScrolling(String content, String description) {
        await().untilAsserted(() ->
                assertThat(onFx(() -> hiddenHeight(content))).as(description).isLessThanOrEqualTo(0));
    }

    private double hiddenHeight(String content) {
        ScrollPane scroll = Stream.iterate(robot.lookup(content).<Node>query(), Objects::nonNull, Node::getParent)
                .filter(ScrollPane.class::isInstance)
                .map(ScrollPane.class::cast)
                .findFirst()
                .orElseThrow();
        return scroll.getContent().getLayoutBounds().getHeight()
                - scroll.getViewportBounds().getHeight();
    }

    @ParameterizedTest
    @ValueSource(strings = {"lessons", "puzzles"})
    void theZoomDoesNotShrinkTheStage(String part) {
        open(part);
        double unzoomed = stageScale();
        for (int percent : new int[] {110, 125, 150}) {
            zoom(percent);
            await().untilAsserted(() -> {
                assertThat(stageScale()).as("at %d %%", percent).isGreaterThanOrEqualTo(unzoomed);
                assertThat(LayoutFaults.in(console.window)).isEmpty();
            });
        }
    }

    @Test
    void aButtonBringsBackTheFoldedDetails() {
        assertThat(isShown("#story-details")).isFalse();
        zoom(150);
        await().until(() -> !isShown("#sequence"));

        robot.clickOn("#story-details");

        await().until(() -> isShown("#sequence") && isShown("#story-answer"));
        assertThat(LayoutFaults.in(console.window)).isEmpty();
    }

    private boolean isShown(String query) {
        return onFx(() -> LayoutFaults.visibleNodes(console.window)
                .anyMatch(robot.lookup(query).<Node>query()::equals));
    }

    @ParameterizedTest
    @EnumSource(names = {"ENGLISH", "GERMAN"})
    void bothProgramsOfEveryPuzzleAreInSight(Language language) {
        switchLanguage(language);
        open("puzzles");
        zoom(150);
        for (int i = 0; i < PuzzleFiles.all().size(); i++) {
            int index = i;
            robot.interact(() -> robot.lookup("#puzzle-choice")
                    .<MenuButton>query()
                    .getItems()
                    .get(index)
                    .fire());
            awaitNoScrolling(".puzzle-board", "puzzle " + (i + 1));
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"ENGLISH", "GERMAN"})
    void everyRuleOfTheSpecificationIsInSightBesideTheStage(Language language) {
        switchLanguage(language);
        open("specification");
        for (int percent : new int[] {100, 150}) {
            zoom(percent);
            awaitNoScrolling(".matrix-grid", "at " + percent + " %");
            await().untilAsserted(() -> {
                assertThat(stageScale()).as("the stage at %d %%", percent).isGreaterThan(0.85);
                assertThat(LayoutFaults.in(console.window)).isEmpty();
            });
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"ENGLISH", "GERMAN"})
    @Tag("long")
    void everyCaptionOfEveryLessonIsInSight(Language language) {
        switchLanguage(language);
        zoom(150);
        for (Scenario lesson : ScenarioFiles.lessons()) {
            for (int step = 0; step <= lesson.steps().size(); step++) {
                assertThat(onFx(() -> hiddenHeight(".story-caption-lines")))
                        .as("%s, step %d", lesson.name(), step)
                        .isLessThanOrEqualTo(0);
                robot.interact(() -> robot.lookup("#story-step").queryButton().fire());
            }
        }
    }
}
