package io.ticketing.app.console.views.learn.classroom;

import static io.ticketing.app.console.testing.UiRobot.onFx;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.console.fx.FxBridge;
import io.ticketing.app.console.testing.UiRobot;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javafx.scene.Scene;
import javafx.scene.control.Label;
import javafx.scene.input.KeyCode;
import javafx.stage.Stage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.testfx.framework.junit5.Start;

/** The host name localhost takes the place of the classroom's network address. */
@ExtendWith(UiRobot.class)
class ClassroomViewTest {
    private final UiRobot robot = new UiRobot();
    private final List<String> hosts = new CopyOnWriteArrayList<>(List.of("localhost"));
    private ClassroomView view;

    @Start
    void start(Stage stage) {
        view = new ClassroomView(FxBridge::later, System::nanoTime, () -> hosts);
        stage.setScene(new Scene(view, 1_000, 700));
        stage.show();
    }

    private String text(String id) {
        return onFx(() -> {
            view.tick(0);
            return ((Label) view.lookup(id)).getText();
        });
    }

    private void awaitWarning(String words) {
        await().untilAsserted(() -> assertThat(robot.textOf(".class-warning")).contains(words));
    }

    @Test
    void itOpensToTheNetworkOnlyAfterTheWarningIsConfirmedAndEndsWithTheWindow() {
        robot.clickOn("#class-open");
        awaitWarning("without a password or encryption");
        robot.type(KeyCode.ESCAPE).clickOn("#class-open");
        // The same worker opens the second dialog, so it appears only after any start that the first dialog caused.
        awaitWarning("Anybody who can reach");
        assertThat(text("#class-address")).isEmpty();

        robot.clickOn("#class-confirm");
        await().until(() -> text("#class-status").startsWith("The class is open to the network"));
        assertThat(text("#class-address")).startsWith("http://localhost:");

        robot.interact(() -> view.getScene().getWindow().hide());
        await().until(() -> text("#class-address").isEmpty());
    }

    @Test
    void withoutANetworkThereIsNothingToConfirm() {
        hosts.clear();
        robot.clickOn("#class-open");
        awaitWarning("no IPv4 network address");
        assertThat(robot.lookup("#class-confirm").tryQuery()).isEmpty();
        robot.type(KeyCode.ESCAPE);
    }
}
