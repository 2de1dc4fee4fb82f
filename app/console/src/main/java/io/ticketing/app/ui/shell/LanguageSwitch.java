package io.ticketing.app.ui.shell;

import io.ticketing.app.settings.Settings.Language;
import io.ticketing.app.settings.SettingsKeeper;
import io.ticketing.app.ui.kit.Languages;
import io.ticketing.app.ui.kit.Retranslation;
import java.util.stream.Stream;
import javafx.scene.Parent;
import javafx.scene.Scene;
import javafx.stage.Window;

/**
 * The language of all that is on the screen. On the JavaFX thread.
 *
 * @param window speaks it, too, while it is not shown
 */
record LanguageSwitch(SettingsKeeper settings, ConsoleWindow window) {
    /** Goes on in this language; whatever is selected, typed or filtered stays. */
    void speak(Language language) {
        settings.change(now -> now.withComfort(now.comfort().with(language)));
        Languages.choose(language);
        window.sayAgain();
        Window.getWindows().stream()
                .flatMap(shown -> Stream.ofNullable(shown.getScene()))
                .map(Scene::getRoot)
                .filter(root -> root != window)
                .forEach(LanguageSwitch::sayAgain);
    }

    private static void sayAgain(Parent root) {
        if (root instanceof ConsoleWindow other) {
            other.sayAgain();
        } else {
            Retranslation.of(root);
        }
    }
}
