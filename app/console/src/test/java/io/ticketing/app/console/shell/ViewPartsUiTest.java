package io.ticketing.app.console.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.console.testing.ConsoleTestBase;
import io.ticketing.app.operations.settings.Settings;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that a part of a view opens by its id, and by its name in the palette. */
@Tag("window")
class ViewPartsUiTest extends ConsoleTestBase {
    @BeforeEach
    void start() {
        openConsole(Settings.Theme.LIGHT, 1_280, 800);
    }

    @Test
    void thePaletteOpensAPartByItsName() {
        robot.push(KeyCode.CONTROL, KeyCode.K).write("Live rules\n");
        await().until(() -> robot.lookup("#play-A1").tryQuery().isPresent());

        robot.push(KeyCode.CONTROL, KeyCode.K).write("show drill\n");
        assertThat(robot.textOf(".rail .toggle-button:selected")).isEqualTo("Cluster");
    }

    @Test
    void theIdOfTheLiveRulesLeavesAScenarioThatIsPlaying() {
        console.open("rows");
        robot.clickOn("#play-A1");
        console.open("rows");

        assertThat(robot.lookup("#play-A1").tryQuery()).isPresent();
    }
}
