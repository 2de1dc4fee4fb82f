package io.ticketing.app.console.testing;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import javafx.event.Event;
import javafx.event.EventType;
import javafx.scene.Scene;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.stage.Stage;
import javafx.stage.Window;

/**
 * Sends whole keystrokes to the focus of the newest stage. Unlike {@link UiRobot#write}, they have key codes and
 * modifiers, and no pulse passes between them. Use this class only on the JavaFX thread.
 */
public final class Keystrokes {
    private Keystrokes() {}

    /** Types the text. Line feed, tab, backspace, escape and delete stand for their keys. */
    public static void type(String text) {
        text.chars().forEach(letter -> strike(codeOf((char) letter), Character.toString(letter), false));
    }

    /** Types a character as Windows reports it with AltGr, which is as Ctrl+Alt. */
    public static void typeWithAltGr(KeyCode code, String character) {
        strike(code, character, true);
    }

    /** Holds Ctrl+Enter until the keyboard has reported the given number of presses. */
    public static void holdControlEnter(int presses) {
        for (int i = 0; i <= presses; i++) {
            EventType<KeyEvent> type = i < presses ? KeyEvent.KEY_PRESSED : KeyEvent.KEY_RELEASED;
            send(new KeyEvent(type, "", "", KeyCode.ENTER, false, true, false, false));
        }
    }

    private static KeyCode codeOf(char letter) {
        return switch (letter) {
            case ' ' -> KeyCode.SPACE;
            case '\n' -> KeyCode.ENTER;
            case '\t' -> KeyCode.TAB;
            case '\b' -> KeyCode.BACK_SPACE;
            case '\033' -> KeyCode.ESCAPE;
            case '\177' -> KeyCode.DELETE;
            default ->
                Objects.requireNonNullElse(
                        KeyCode.getKeyCode(Character.toString(letter).toUpperCase(Locale.ROOT)), KeyCode.UNDEFINED);
        };
    }

    private static void strike(KeyCode code, String character, boolean isAltGr) {
        for (EventType<KeyEvent> type : List.of(KeyEvent.KEY_PRESSED, KeyEvent.KEY_TYPED, KeyEvent.KEY_RELEASED)) {
            send(new KeyEvent(type, character, character, code, false, isAltGr, isAltGr, false));
        }
    }

    private static void send(KeyEvent event) {
        Scene scene = Window.getWindows().stream()
                .filter(Stage.class::isInstance)
                .toList()
                .getLast()
                .getScene();
        Event.fireEvent(scene.getFocusOwner() == null ? scene : scene.getFocusOwner(), event);
    }
}
