package io.ticketing.app.ui.shell;

import static io.ticketing.app.ui.shell.UiRobot.onFx;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.drill.DrillEnd;
import io.ticketing.app.drill.DrillOrder;
import io.ticketing.app.drill.DrillStories;
import io.ticketing.app.drill.Fault;
import io.ticketing.app.settings.Settings.Theme;
import java.nio.file.Path;
import java.util.Locale;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Labeled;
import javafx.scene.control.TextField;
import javafx.stage.Stage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.Start;
import org.testfx.util.WaitForAsyncUtils;

/** A drill from its order to its result, on the screen. */
@ExtendWith(UiRobot.class)
class DrillUiTest {
    @TempDir
    private Path folder;

    private Stage stage;
    private ConsoleFixture console;

    @Start
    void start(Stage shown) {
        stage = shown;
        console = new ConsoleFixture(stage, folder.resolve("s.json"), Theme.LIGHT, 1_240, 760);
        console.window.open("drill");
    }

    @AfterEach
    void stop() throws Exception {
        console.close();
    }

    @Test
    void aDrillIsOrderedWatchedSignedAndItsResultRead(FxRobot robot) throws Exception {
        choose(robot, Fault.BY_HAND);
        type(robot, "#drill-workers", "4");
        robot.clickOn("#drill-start");
        assertThat(console.drills.orders)
                .containsExactly(new DrillOrder(new DrillOrder.Own(3), Fault.BY_HAND, 4, 8, 8));
        assertThat(robot.lookup("#drill-start").query().isDisabled()).isTrue();

        DrillStories.moments(20).forEach(console.drills.listener()::at);
        console.drills.listener().asks(1);
        await().until(() -> robot.lookup("#drill-sign").query().isVisible());
        robot.clickOn("#drill-sign");
        assertThat(console.drills.signs()).isEqualTo(1);

        console.drills.listener().ended(new DrillEnd.Done(DrillStories.sound()));
        await().until(() -> text(robot, "#drill-verdict").startsWith("Nothing was wrong"));
        await().until(() -> text(robot, "#drill-figure-outage").equals("1,012 ms"));
        assertThat(robot.lookup("#drill-start").query().isDisabled()).isFalse();
    }

    @Test
    void aWrongNumberIsMarkedAndNothingStarts(FxRobot robot) throws Exception {
        type(robot, "#drill-keys", "none");

        assertThat(robot.lookup("#drill-start").query().isDisabled()).isTrue();
        assertThat(text(robot, "#drill-sentence")).isEqualTo("Keys are 1 to 1024.");
    }

    @ParameterizedTest
    @CsvSource({"LIGHT, 1240, 760", "DARK, 1240, 760", "LIGHT, 1000, 640", "DARK, 1000, 640"})
    @Tag("pictures")
    void everyStateOfADrillDraws(Theme theme, double width, double height, FxRobot robot) throws Exception {
        openAnew(theme, width, height);
        String suffix = theme.name().toLowerCase(Locale.ROOT) + "-" + (int) width;
        Screenshots.take("drill-empty-" + suffix, console.window);
        robot.clickOn("#drill-start");
        DrillStories.moments(38).forEach(console.drills.listener()::at);
        Screenshots.take("drill-running-" + suffix, console.window);
        console.drills.listener().ended(new DrillEnd.Done(DrillStories.sound()));
        Screenshots.take("drill-sound-" + suffix, console.window);
        robot.clickOn("#drill-start");
        console.drills.listener().ended(new DrillEnd.Done(DrillStories.wrong()));
        Screenshots.take("drill-wrong-" + suffix, console.window);
        robot.clickOn("#drill-start");
        console.drills.listener().ended(new DrillEnd.Done(DrillStories.unchecked()));
        Screenshots.take("drill-unchecked-" + suffix, console.window);
        choose(robot, Fault.BY_HAND);
        robot.clickOn("#drill-start");
        DrillStories.moments(20).forEach(console.drills.listener()::at);
        console.drills.listener().asks(0);
        Screenshots.take("drill-asking-" + suffix, console.window);
    }

    private void openAnew(Theme theme, double width, double height) throws Exception {
        console.close();
        console = onFx(() -> new ConsoleFixture(stage, folder.resolve("s.json"), theme, width, height));
        onFx(() -> {
            console.window.open("drill");
            return null;
        });
        WaitForAsyncUtils.waitForFxEvents(10);
    }

    private static void choose(FxRobot robot, Fault fault) throws Exception {
        onFx(() -> {
            robot.lookup("#drill-fault").<ComboBox<Fault>>query().setValue(fault);
            return null;
        });
    }

    private static void type(FxRobot robot, String id, String text) throws Exception {
        onFx(() -> {
            robot.lookup(id).<TextField>query().setText(text);
            return null;
        });
    }

    private static String text(FxRobot robot, String id) {
        return robot.lookup(id)
                .tryQuery()
                .map(node -> ((Labeled) node).getText())
                .orElse("");
    }
}
