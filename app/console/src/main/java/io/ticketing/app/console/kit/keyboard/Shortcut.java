package io.ticketing.app.console.kit.keyboard;

import static javafx.scene.input.KeyCombination.SHIFT_ANY;
import static javafx.scene.input.KeyCombination.SHIFT_DOWN;
import static javafx.scene.input.KeyCombination.SHORTCUT_DOWN;

import java.util.List;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyCodeCombination;
import javafx.scene.input.KeyCombination;
import javafx.scene.input.KeyEvent;

/**
 * Defines each shortcut once, for the code that handles it and for every text that names it.
 *
 * <p>A shortcut that changes a lock needs Ctrl (Cmd on macOS). It must not be one
 * that people press out of habit, such as Ctrl+R. No shortcut matches while Alt is down, because Windows reports AltGr
 * as Ctrl+Alt, and macOS types characters with Option.
 */
public enum Shortcut {
    FIND(control(KeyCode.F)),
    PALETTE(control(KeyCode.K)),
    EXPORT(control(KeyCode.E)),
    THEME(control(KeyCode.T)),
    /** Keyboard layouts have the signs and the digits on different keys, with or without Shift. */
    LARGER(control(KeyCode.PLUS, SHIFT_ANY), control(KeyCode.EQUALS, SHIFT_ANY), control(KeyCode.ADD, SHIFT_ANY)),
    SMALLER(control(KeyCode.MINUS, SHIFT_ANY), control(KeyCode.SUBTRACT, SHIFT_ANY)),
    DEFAULT_SIZE(control(KeyCode.DIGIT0)),
    /** Shift+7 is the slash on some keyboards. */
    HELP(
            new KeyCodeCombination(KeyCode.F1),
            control(KeyCode.SLASH, SHIFT_ANY),
            control(KeyCode.DIVIDE, SHIFT_ANY),
            control(KeyCode.DIGIT7, SHIFT_DOWN)),
    CONFIRM(control(KeyCode.ENTER)),
    ACQUIRE(control(KeyCode.N)),
    RELEASE_BY_TOKEN(control(KeyCode.N, SHIFT_DOWN)),
    CANCEL_WAIT(control(KeyCode.W, SHIFT_DOWN)),
    RELEASE(control(KeyCode.L, SHIFT_DOWN)),
    /** This one only opens a dialog, which needs {@link #CONFIRM} or a click. */
    FORCE_RELEASE(plain(KeyCode.F)),
    TIMELINE(plain(KeyCode.T)),
    PIN(plain(KeyCode.P)),
    PAUSE(plain(KeyCode.SPACE));

    @SuppressWarnings("ImmutableEnumChecker") // Neither the list nor a combination can change.
    private final List<KeyCombination> combinations;

    Shortcut(KeyCombination... combinations) {
        this.combinations = List.of(combinations);
    }

    private static KeyCombination plain(KeyCode key) {
        return new KeyCodeCombination(key, SHIFT_ANY);
    }

    private static KeyCombination control(KeyCode key) {
        return new KeyCodeCombination(key, SHORTCUT_DOWN);
    }

    private static KeyCombination control(KeyCode key, KeyCombination.Modifier shift) {
        return new KeyCodeCombination(key, SHORTCUT_DOWN, shift);
    }

    /** Returns the combination that opens the view at the given index of the sidebar, from 0 to 8. */
    public static KeyCombination ofView(int place) {
        return control(KeyCode.valueOf("DIGIT" + (place + 1)));
    }

    /** Returns whether a key was pressed without Ctrl, Alt and Meta. Shift may be down. */
    public static boolean isPlain(KeyEvent event) {
        return !event.isControlDown() && !event.isAltDown() && !event.isMetaDown();
    }

    /** Returns whether the event is a press of this shortcut. Call it on the JavaFX thread. */
    public boolean matches(KeyEvent event) {
        return event.getEventType() == KeyEvent.KEY_PRESSED
                && combinations.stream().anyMatch(keys -> keys.match(event));
    }

    /** Returns the usual keys of this shortcut, as the current language and platform name them. */
    public String text() {
        return KeyNames.of(combinations.getFirst());
    }
}
