package io.ticketing.app.ui.shell;

import io.ticketing.app.words.Texts;
import java.util.Optional;
import java.util.Set;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyCodeCombination;
import javafx.scene.input.KeyCombination;
import javafx.scene.input.KeyEvent;

/** The keys that work in the whole window. */
final class Shortcuts {
    static final KeyCombination PALETTE = new KeyCodeCombination(KeyCode.K, KeyCombination.SHORTCUT_DOWN);
    static final KeyCombination THEME = new KeyCodeCombination(KeyCode.T, KeyCombination.SHORTCUT_DOWN);

    static final KeyCombination EXPORT = new KeyCodeCombination(KeyCode.E, KeyCombination.SHORTCUT_DOWN);
    static final KeyCombination HELP = new KeyCodeCombination(KeyCode.F1);
    static final KeyCombination LARGER = new KeyCodeCombination(KeyCode.PLUS, KeyCombination.SHORTCUT_DOWN);
    static final KeyCombination SMALLER = new KeyCodeCombination(KeyCode.MINUS, KeyCombination.SHORTCUT_DOWN);
    static final KeyCombination USUAL_SIZE = new KeyCodeCombination(KeyCode.DIGIT0, KeyCombination.SHORTCUT_DOWN);

    private static final Set<KeyCode> PLUS_KEYS = Set.of(KeyCode.PLUS, KeyCode.EQUALS, KeyCode.ADD);
    private static final Set<KeyCode> MINUS_KEYS = Set.of(KeyCode.MINUS, KeyCode.SUBTRACT);
    private static final int DIGITS = 9;
    private static final Texts TEXTS = Texts.beside(Shortcuts.class);

    private Shortcuts() {}

    /** As it is written on the keyboards of the language that is spoken. */
    static String written(KeyCombination keys) {
        return keys.getDisplayText().replace("Ctrl", TEXTS.text("key.control"));
    }

    /** Whether the event asks for the list of shortcuts; where the slash needs Shift, with it. */
    static boolean isHelp(KeyEvent event) {
        return HELP.match(event) || (event.isShortcutDown() && isSlash(event));
    }

    private static boolean isSlash(KeyEvent event) {
        return event.getCode() == KeyCode.SLASH
                || event.getCode() == KeyCode.DIVIDE
                || (event.getCode() == KeyCode.DIGIT7 && event.isShiftDown());
    }

    /** Keyboards have the plus in different places, with Shift and without. */
    static boolean isLarger(KeyEvent event) {
        return event.isShortcutDown() && PLUS_KEYS.contains(event.getCode());
    }

    static boolean isSmaller(KeyEvent event) {
        return event.isShortcutDown() && MINUS_KEYS.contains(event.getCode());
    }

    /** As it is written for the view at this place, empty beyond the ninth. */
    static String ofView(int place) {
        return combinationOf(place).map(Shortcuts::written).orElse("");
    }

    private static Optional<KeyCombination> combinationOf(int place) {
        KeyCode digit = place < DIGITS ? KeyCode.getKeyCode(Integer.toString(place + 1)) : null;
        return Optional.ofNullable(digit).map(code -> new KeyCodeCombination(code, KeyCombination.SHORTCUT_DOWN));
    }

    /** Whether the event asks for the view at this place. */
    static boolean isView(int place, KeyEvent event) {
        return combinationOf(place).filter(keys -> keys.match(event)).isPresent();
    }
}
