package io.ticketing.app.console.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.console.testing.ConsoleTestBase;
import io.ticketing.app.operations.settings.Settings;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that the ids and names of the parts that Actions and Learn have replaced open their successors. */
@Tag("window")
class FormerPartsUiTest extends ConsoleTestBase {
    @BeforeEach
    void start() {
        openConsole(Settings.Theme.LIGHT, 1_280, 800);
    }

    @Test
    void aFormerIdAndItsNameInThePaletteOpenTheSuccessor() {
        assertLeadsTo("requests", "Requests", "#actions-table");
        assertLeadsTo("audit", "Audit log", "#actions-table");
        assertLeadsTo("rows", "Live rules", "#play-A1");
    }

    private void assertLeadsTo(String id, String name, String successor) {
        console.open("keys");
        console.open(id);
        assertThat(robot.lookup(successor).tryQuery()).isPresent();

        console.open("keys");
        robot.push(KeyCode.CONTROL, KeyCode.K).write(name + "\n");
        await().until(() -> robot.lookup(successor).tryQuery().isPresent());
    }

    @Test
    void theIdOfTheLiveRulesLeavesAScenarioThatIsPlaying() {
        console.open("rows");
        robot.clickOn("#play-A1");
        console.open("rows");

        assertThat(robot.lookup("#play-A1").tryQuery()).isPresent();
    }
}
