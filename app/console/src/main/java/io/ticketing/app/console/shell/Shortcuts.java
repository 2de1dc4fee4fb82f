package io.ticketing.app.console.shell;

import io.ticketing.app.operations.platform.words.Texts;
import java.util.Optional;
import java.util.Set;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyCodeCombination;
import javafx.scene.input.KeyCombination;
import javafx.scene.input.KeyEvent;

/** The keyboard shortcuts that work in the whole window. */
final class Shortcuts {
    static final KeyCombination PALETTE = new KeyCodeCombination(KeyCode.K, KeyCombination.SHORTCUT_DOWN);
    static final KeyCombination THEME = new KeyCodeCombination(KeyCode.T, KeyCombination.SHORTCUT_DOWN);

    static final KeyCombination EXPORT = new KeyCodeCombination(KeyCode.E, KeyCombination.SHORTCUT_DOWN);
    static final KeyCombination HELP = new KeyCodeCombination(KeyCode.F1);
    static final KeyCombination LARGER = new KeyCodeCombination(KeyCode.PLUS, KeyCombination.SHORTCUT_DOWN);
    static final KeyCombination SMALLER = new KeyCodeCombination(KeyCode.MINUS, KeyCombination.SHORTCUT_DOWN);
    static final KeyCombination DEFAULT_SIZE = new KeyCodeCombination(KeyCode.DIGIT0, KeyCombination.SHORTCUT_DOWN);

    private static final Set<KeyCode> PLUS_KEYS = Set.of(KeyCode.PLUS, KeyCode.EQUALS, KeyCode.ADD);
    private static final Set<KeyCode> MINUS_KEYS = Set.of(KeyCode.MINUS, KeyCode.SUBTRACT);
    private static final int DIGITS = 9;
    private static final Texts TEXTS = Texts.forPackageOf(Shortcuts.class);

    private Shortcuts() {}

    /** Formats a shortcut with the key names of the current language. */
    static String format(KeyCombination keys) {
        return keys.getDisplayText().replace("Ctrl", TEXTS.text("key.control"));
    }

    /**
     * Returns whether the event asks for the list of shortcuts. It also accepts Shift+7, which is the slash on some
     * keyboards.
     */
    static boolean isHelp(KeyEvent event) {
        return HELP.match(event) || (event.isShortcutDown() && isSlash(event));
    }

    private static boolean isSlash(KeyEvent event) {
        return event.getCode() == KeyCode.SLASH
                || event.getCode() == KeyCode.DIVIDE
                || (event.getCode() == KeyCode.DIGIT7 && event.isShiftDown());
    }

    /**
     * Returns whether the event asks for a larger size. Keyboard layouts have the plus sign on different keys, with or
     * without Shift.
     */
    static boolean isLarger(KeyEvent event) {
        return event.isShortcutDown() && PLUS_KEYS.contains(event.getCode());
    }

    static boolean isSmaller(KeyEvent event) {
        return event.isShortcutDown() && MINUS_KEYS.contains(event.getCode());
    }

    /** Formats the shortcut of the view at the given index, or returns an empty string after the ninth view. */
    static String formatViewShortcut(int place) {
        return combinationOf(place).map(Shortcuts::format).orElse("");
    }

    private static Optional<KeyCombination> combinationOf(int place) {
        KeyCode digit = place < DIGITS ? KeyCode.getKeyCode(Integer.toString(place + 1)) : null;
        return Optional.ofNullable(digit).map(code -> new KeyCodeCombination(code, KeyCombination.SHORTCUT_DOWN));
    }

    /** Returns whether the event asks for the view at the given index. */
    static boolean isView(int place, KeyEvent event) {
        return combinationOf(place).filter(keys -> keys.match(event)).isPresent();
    }
}
