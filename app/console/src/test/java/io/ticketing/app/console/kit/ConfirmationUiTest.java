package io.ticketing.app.console.kit;

import static io.ticketing.app.console.testing.UiRobot.onFx;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.console.testing.UiRobot;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import javafx.event.Event;
import javafx.scene.control.Button;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The stray input is sent in the same step as the input before it, so that a busy machine cannot delay it. */
@ExtendWith(UiRobot.class)
class ConfirmationUiTest {
    private final UiRobot robot = new UiRobot();
    private final AtomicInteger confirmed = new AtomicInteger();
    private TextField reason;
    private Button confirm;

    private void open() {
        ConsoleDialog dialog = new ConsoleDialog(null, "question", "Delete?");
        reason = new TextField();
        confirm = dialog.addConfirmation("yes", "Delete", confirmed::incrementAndGet);
        dialog.addCancel("no", "Cancel");
        dialog.setContent(reason);
        TypingGuard.submitFrom(reason, confirm);
        dialog.show(reason);
    }

    /** The system counts the second half of a double click as a single click if it hits another window. */
    private void click() {
        for (var type : List.of(MouseEvent.MOUSE_PRESSED, MouseEvent.MOUSE_RELEASED)) {
            Event.fireEvent(
                    confirm,
                    new MouseEvent(
                            type,
                            1,
                            1,
                            1,
                            1,
                            MouseButton.PRIMARY,
                            1,
                            false,
                            false,
                            false,
                            false,
                            false,
                            false,
                            false,
                            false,
                            false,
                            true,
                            null));
        }
    }

    private void pressControlEnter() {
        for (var type : List.of(KeyEvent.KEY_PRESSED, KeyEvent.KEY_RELEASED)) {
            boolean isMac = System.getProperty("os.name").startsWith("Mac");
            Event.fireEvent(reason, new KeyEvent(type, "", "", KeyCode.ENTER, false, !isMac, false, isMac));
        }
    }

    private void assertOnlyConsideredInputConfirms(Runnable input) {
        robot.interact(() -> {
            open();
            input.run();
        });
        assertThat(confirmed).hasValue(0);

        await().until(() -> onFx(() -> ClickGuard.takesClicks(confirm)));
        robot.interact(() -> {
            input.run();
            input.run();
        });
        assertThat(confirmed).hasValue(1);
    }

    @Test
    void aDoubleClickNeitherAnswersTheQuestionThatItOpensNorAnswersTwice() {
        assertOnlyConsideredInputConfirms(this::click);
    }

    @Test
    void aRepeatedControlEnterNeitherAnswersTheQuestionThatItOpensNorAnswersTwice() {
        assertOnlyConsideredInputConfirms(this::pressControlEnter);
    }
}
