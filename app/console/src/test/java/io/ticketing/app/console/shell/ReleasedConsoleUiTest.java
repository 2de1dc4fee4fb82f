package io.ticketing.app.console.shell;

import static io.ticketing.app.console.testing.UiRobot.onFx;
import static io.ticketing.app.operations.testing.Observed.held;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.console.testing.ConsoleTestBase;
import io.ticketing.app.operations.settings.LinkTarget;
import io.ticketing.app.operations.settings.ProfileLink;
import io.ticketing.app.operations.settings.Settings;
import io.ticketing.app.operations.testing.Observed;
import java.io.IOException;
import java.nio.file.Files;
import javafx.scene.control.SplitPane;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that the settings and links of release 0.1 keep working. */
@Tag("window")
class ReleasedConsoleUiTest extends ConsoleTestBase {
    private static final String SETTINGS = """
            {"version": 3,
             "profiles": [{"name": "orders", "folder": "shop/eu",
               "access": {"client": "127.0.0.1:6900", "observer": "127.0.0.1:6910", "tls": "off", "wire": "detect"},
               "marks": {"colour": "RED", "production": true, "readOnly": false}, "tokens": "NONE", "used": null,
               "layout": {
                 "columns": {"KEY": {"visible": true, "width": 250.0}, "CONNECTION": {"visible": false, "width": 56.0}},
                 "window": null,
                 "filter": {"text": "order", "contended": false, "expired": false, "ours": false},
                 "splits": {"events": 0.55, "details": 0.62}}}],
             "comfort": {"language": "SYSTEM", "percent": 110, "motion": "REDUCED"}}
            """;

    @BeforeEach
    void start() throws IOException {
        Files.writeString(settings(), SETTINGS);
        openConsole(Settings.Theme.LIGHT, 1_280, 800);
    }

    @Test
    void aLinkOpensItsSavedServerWithItsSavedLayout() {
        ProfileLink link = ((ProfileLink.Parsed.Link) ProfileLink.parse("ticketing://orders/?readonly=yes")).link();
        robot.interact(() -> console.servers.openUntrusted(
                LinkTarget.of(link, console.servers.profilesProperty().get()).orElseThrow()));
        await().until(() -> !console.network.subscriptions.isEmpty());
        await().until(() -> robot.isVisible("#safeguards-production") && robot.isVisible("#safeguards-readonly"));
        console.network.snapshot(held("order:1", 1, 0), held("stock:A", 2, 0));
        console.network.script(Observed.granted(1, "order:1", 1));
        console.open("keys");
        await("the filter").until(() -> onFx(() -> console.window.keys().shown().size()) == 1);

        robot.clickOn("#keys-events").clickOn("order:1");
        TableView<?> table = robot.lookup(".keys-table").query();
        await().untilAsserted(() ->
                assertThat(table.getColumns().getFirst().getWidth()).isBetween(274.0, 276.0));
        assertThat(table.getVisibleLeafColumns().stream().map(TableColumn::getId))
                .contains("ADDRESS", "TOKEN", "REMAINING", "WAITERS")
                .doesNotContain("CONNECTION");
        await().untilAsserted(() -> assertThat(robot.lookup(".split-pane").<SplitPane>queryAll())
                .allMatch(split -> split.getItems().size() == 2)
                .extracting(split -> Math.round(100 * split.getDividerPositions()[0]))
                .containsExactlyInAnyOrder(55L, 62L));
    }
}
