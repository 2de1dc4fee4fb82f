package io.ticketing.app.ui.shell;

import static io.ticketing.app.Observed.granted;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.settings.Settings.Theme;
import java.nio.file.Files;
import java.nio.file.Path;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Labeled;
import javafx.scene.control.TableView;
import javafx.scene.control.TextInputControl;
import javafx.scene.input.Clipboard;
import javafx.scene.input.KeyCode;
import javafx.stage.Stage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.Start;
import org.testfx.util.WaitForAsyncUtils;

/** Tests searching events in memory and on disk, and exporting them to a file. */
@ExtendWith(UiRobot.class)
class EventsUiTest {
    @TempDir
    private Path folder;

    private ConsoleFixture console;

    @Start
    void start(Stage stage) {
        console = new ConsoleFixture(stage, folder.resolve("s.json"), Theme.LIGHT, 1240, 760);
    }

    @AfterEach
    void stop() throws Exception {
        console.close();
    }

    private static int rows(FxRobot robot, String table) {
        return robot.lookup(table).<TableView<?>>query().getItems().size();
    }

    private static <T> void choose(FxRobot robot, String box, int place) throws Exception {
        ComboBox<T> chosen = robot.lookup(box).query();
        WaitForAsyncUtils.asyncFx(() -> chosen.getSelectionModel().select(place))
                .get();
    }

    @Test
    void eventsAreFoundInMemoryAndOnDiskAndExportedByKeys(FxRobot robot) throws Exception {
        console.connectAndAwaitKeys();
        robot.clickOn("#rail-events");
        choose(robot, "#events-kept-disk", 1);
        for (long i = 1; i <= 40; i++) {
            console.network.script(granted(i, i % 2 == 0 ? "order" : "stock", i));
        }
        await().until(() -> rows(robot, ".event-search .events-table") == 40);
        robot.clickOn("#event-key").write("stock");
        await().until(() -> rows(robot, ".event-search .events-table") == 20);
        robot.clickOn("#event-token").write("7");
        await().until(() -> rows(robot, ".event-search .events-table") == 1);
        Screenshots.take("history-light-1240", console.window);

        Path file = folder.resolve("found.csv");
        robot.push(KeyCode.CONTROL, KeyCode.E);
        TextInputControl name = robot.lookup("#export-file").query();
        robot.interact(() -> name.setText(file.toString()));
        Screenshots.take("export-light-1240", name);
        robot.type(KeyCode.ENTER);
        await().until(() ->
                robot.lookup("#export-note").<Labeled>query().getText().startsWith("1 row written"));
        assertThat(Files.readAllLines(file)).hasSize(2).last().asString().contains(",GRANTED,A1,,stock,7000,7,");
        robot.type(KeyCode.ESCAPE);

        robot.clickOn("#events-disk");
        await().until(() -> {
            robot.clickOn("#archive-again");
            return rows(robot, "#archive-table") == 1 + 1;
        });
        robot.clickOn("#event-search-clear");
        await().until(() -> rows(robot, "#archive-table") == 40 + 1);
        Screenshots.take("history-disk-light-1240", console.window);
        Bounds kept = onScreen(robot.lookup("#events-kept-disk").query());
        assertThat(kept.getMaxY()).isLessThanOrEqualTo(onScreen(console.window).getMaxY());
    }

    @Test
    void aKeyInACopiedEventCannotActAsASpreadsheetFormula(FxRobot robot) throws Exception {
        console.connectAndAwaitKeys();
        robot.clickOn("#rail-events");
        console.network.script(granted(1, "=1;=2", 1));
        await().until(() -> rows(robot, ".event-search .events-table") == 1);
        TableView<?> table = robot.lookup(".event-search .events-table").query();
        robot.interact(() -> {
            table.requestFocus();
            table.getSelectionModel().selectFirst();
        });

        robot.push(KeyCode.CONTROL, KeyCode.C);

        await().untilAsserted(() -> assertThat(
                        UiRobot.onFx(() -> Clipboard.getSystemClipboard().getString()))
                .contains("\t'=1;'=2\t"));
    }

    private static Bounds onScreen(Node node) {
        return UiRobot.onFx(() -> node.localToScreen(node.getBoundsInLocal()));
    }
}
