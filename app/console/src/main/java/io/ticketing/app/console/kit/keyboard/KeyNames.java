package io.ticketing.app.console.kit.keyboard;

import io.ticketing.app.operations.platform.words.Texts;
import javafx.scene.input.KeyCombination;

/** Names keys in the current language. */
public final class KeyNames {
    private KeyNames() {}

    /** Formats a combination, such as "Ctrl+Enter". On macOS, the modifiers are the usual symbols. */
    public static String of(KeyCombination keys) {
        Texts texts = Texts.forPackageOf(KeyNames.class);
        return keys.getDisplayText()
                .replace("Ctrl", texts.text("control"))
                .replace("Shift", texts.text("shift"))
                .replace("Space", texts.text("space"))
                .replace("↵", "Enter");
    }

    /** Returns the sentence that says how to press a button that ignores typing. */
    public static String confirmHint() {
        Texts texts = Texts.forPackageOf(KeyNames.class);
        return texts.text("confirm.hint", Shortcut.CONFIRM.text());
    }

    /** Returns what a screen reader calls a button that ignores typing. */
    public static String confirmRole() {
        Texts texts = Texts.forPackageOf(KeyNames.class);
        return texts.text("confirm.role", Shortcut.CONFIRM.text());
    }
}
