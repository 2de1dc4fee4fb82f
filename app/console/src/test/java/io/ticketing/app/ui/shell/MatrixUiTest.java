package io.ticketing.app.ui.shell;

import static io.ticketing.app.Observed.granted;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.settings.Settings.Theme;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javafx.collections.SetChangeListener;
import javafx.css.PseudoClass;
import javafx.scene.control.Labeled;
import javafx.scene.control.TableView;
import javafx.stage.Stage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.Start;

/** One way through the rows: live, and through a scenario with predictions. */
@ExtendWith(UiRobot.class)
class MatrixUiTest {
    @TempDir
    private Path folder;

    private ConsoleFixture console;

    @Start
    void start(Stage stage) {
        console = new ConsoleFixture(stage, folder.resolve("s.json"), Theme.LIGHT, 1240, 760);
    }

    @BeforeEach
    void connect() {
        console.connectAndAwaitKeys();
    }

    @AfterEach
    void stop() throws Exception {
        console.close();
    }

    private static boolean isLit(FxRobot robot, String row) {
        return robot.lookup("#row-" + row).query().getPseudoClassStates().contains(PseudoClass.getPseudoClass("lit"));
    }

    private static String text(FxRobot robot, String query) {
        return robot.lookup(query).<Labeled>query().getText();
    }

    private static int shownEvents(FxRobot robot) {
        return robot.lookup(".matrix-view .events-table")
                .<TableView<?>>query()
                .getItems()
                .size();
    }

    @Test
    void aRowLightsUpWhenItFiresAndAClickShowsItsEventsAlone(FxRobot robot) {

        robot.clickOn("#rail-rows");
        // The light goes out by itself, on a busy machine between two looks.
        Set<String> states = ConcurrentHashMap.newKeySet();
        robot.interact(
                () -> robot.lookup("#row-A1").query().getPseudoClassStates().addListener((SetChangeListener<
                                PseudoClass>)
                        change -> change.getSet().forEach(state -> states.add(state.getPseudoClassName()))));
        console.network.script(granted(1, "order:1", 12));
        await().until(() -> states.contains("lit"));
        assertThat(isLit(robot, "A2")).isFalse();
        await().until(() -> shownEvents(robot) == 1);

        robot.clickOn("#row-R1");
        await().until(() -> shownEvents(robot) == 0);
        robot.clickOn(".matrix-view #event-row");
        await().until(() -> shownEvents(robot) == 1);
        await().until(() -> !isLit(robot, "A1"));
    }

    @Test
    void aScenarioIsPredictedRequestByRequestAndCountsWhatWasRight(FxRobot robot) {
        robot.clickOn("#rail-rows").clickOn("#matrix-scenarios").clickOn("#scenario-predict");
        assertThat(robot.lookup("#scenario-step").query().isDisabled()).isTrue();

        robot.clickOn("#row-A1");
        assertThat(text(robot, "#scenario-question")).startsWith("Right: A1.");
        assertThat(isLit(robot, "A1")).isTrue();
        robot.clickOn("#scenario-step").clickOn("#row-R4");
        assertThat(text(robot, "#scenario-question")).isEqualTo("It was A1, not R4.");
        assertThat(text(robot, "#scenario-score")).isEqualTo("The end: 1 of 2 predictions right.");
    }

    @Test
    void onesOwnRequestsArePredictedOnATableWhereTimeStandsStill(FxRobot robot) {
        robot.clickOn("#rail-rows").clickOn("#matrix-own").clickOn("#own-ask");
        assertThat(isLit(robot, "A1")).isTrue();
        robot.clickOn("#own-pass-30").clickOn("#own-predict");
        assertThat(isLit(robot, "A1")).as("it begins again").isFalse();

        robot.clickOn("#own-ask");
        assertThat(robot.lookup("#own-ask").query().isDisabled()).isTrue();
        robot.clickOn("#row-A3");
        assertThat(text(robot, "#own-question")).isEqualTo("It was A1, not A3.");
        assertThat(text(robot, "#own-score")).isEqualTo("0 of 1 right so far");
    }
}
