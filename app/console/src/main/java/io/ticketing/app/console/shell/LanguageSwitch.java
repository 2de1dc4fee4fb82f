package io.ticketing.app.console.shell;

import io.ticketing.app.console.kit.Languages;
import io.ticketing.app.console.kit.Retranslation;
import io.ticketing.app.operations.settings.Settings.Language;
import io.ticketing.app.operations.settings.SettingsStore;
import java.util.stream.Stream;
import javafx.scene.Parent;
import javafx.scene.Scene;
import javafx.stage.Window;

/**
 * Switches the language of all windows. Use it only on the JavaFX thread.
 *
 * @param window a window that is translated even while it is not shown
 */
record LanguageSwitch(SettingsStore settings, ConsoleWindow window) {
    /** Switches the language, and keeps selections, typed text and filters. */
    void switchTo(Language language) {
        settings.change(now -> now.withComfort(now.comfort().with(language)));
        Languages.choose(language);
        window.retranslate();
        Window.getWindows().stream()
                .flatMap(shown -> Stream.ofNullable(shown.getScene()))
                .map(Scene::getRoot)
                .filter(root -> root != window)
                .forEach(LanguageSwitch::retranslate);
    }

    private static void retranslate(Parent root) {
        if (root instanceof ConsoleWindow other) {
            other.retranslate();
        } else {
            Retranslation.translateTree(root);
        }
    }
}
