package io.ticketing.app.console;

import static io.ticketing.app.console.testing.UiRobot.onFx;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.console.testing.ConsoleTestBase;
import javafx.scene.Scene;
import javafx.scene.layout.Pane;
import javafx.stage.Stage;
import org.junit.jupiter.api.Test;

/** Tests that going back in time and returning leaves the window as it is. */
class ConsoleStageUiTest extends ConsoleTestBase {
    @Test
    void aSizeThatTheWindowManagerHasSetOutlastsAChangeOfScene() {
        Stage stage = onFx(Stage::new);
        Scene live = onFx(() -> new Scene(new Pane(), 400, 300));
        robot.interact(() -> {
            stage.setScene(live);
            stage.show();
        });
        robot.interact(() -> stage.setMaximized(true));
        double width = await().until(() -> onFx(live::getWidth), now -> now > 400);

        robot.interact(() -> ConsoleStage.replaceScene(stage, new Scene(new Pane(), width, live.getHeight())));
        robot.interact(() -> ConsoleStage.replaceScene(stage, live));

        assertThat(onFx(live::getWidth)).isEqualTo(width);
    }
}
