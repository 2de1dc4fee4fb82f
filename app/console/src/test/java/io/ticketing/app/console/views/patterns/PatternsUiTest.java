package io.ticketing.app.console.views.patterns;

import static io.ticketing.app.console.testing.UiRobot.isShown;
import static io.ticketing.app.console.testing.UiRobot.onFx;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.console.testing.ConsoleTestBase;
import io.ticketing.app.console.testing.LeasedServer;
import io.ticketing.app.operations.settings.Settings;
import io.ticketing.app.operations.settings.names.NameRow;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.app.operations.settings.names.Service;
import java.util.List;
import javafx.scene.control.ScrollBar;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("window")
class PatternsUiTest extends ConsoleTestBase {

    @BeforeEach
    void connect() {
        openConsole(Settings.Theme.LIGHT, 1_024, 700);
        console.connectAndAwaitKeys();
        LeasedServer.play(console);
    }

    @Test
    void theWorstLeaseIsExplainedFirstAndAPatternLeadsToItsKeys() {
        robot.clickOn("#rail-patterns");

        await().untilAsserted(() -> assertThat(text("#pattern-reasons"))
                .contains("a lease of 30 s", "5 releases arrived after the lease had ended"));
        assertThat(text("#pattern-advice")).contains("at least 57 s");
        assertThat(text("#pattern-name")).isEqualTo("billing:run");
        assertThat(robot.lookup("#patterns-table .scroll-bar").queryAllAs(ScrollBar.class))
                .isNotEmpty()
                .noneMatch(ScrollBar::isVisible);

        robot.clickOn("order:*");
        await().until(() -> text("#pattern-name").equals("order:*"));
        assertThat(text("#pattern-answer")).startsWith("There are too few releases");
        robot.clickOn("#pattern-keys");

        await().until(() -> isShown(robot, "order:18") && !isShown(robot, "tenant:acme"));
    }

    @Test
    void aPrefixInTheTableOfNamesMakesAPattern() {
        console.open("patterns");
        await().until(() -> isShown(robot, "tenant:acme"));

        console.names.use(new NameTable(List.of(new NameRow("tenant:", "", new Service("tenants", "", "", "")))));

        await().until(() -> isShown(robot, "tenant:*"));
    }

    private String text(String query) {
        return onFx(() -> robot.lookup(query).queryLabeled().getText());
    }
}
