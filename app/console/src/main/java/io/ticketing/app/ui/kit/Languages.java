package io.ticketing.app.ui.kit;

import io.ticketing.app.settings.Settings.Language;
import java.util.Locale;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.value.ObservableValue;

/**
 * The language that the console speaks, and the locale that numbers and dates are written in. It is the program's default
 * locale, so that the toolkit's own words, such as those of a text field's menu, follow it too.
 */
public final class Languages {
    private static final Locale SYSTEM = Locale.getDefault();
    private static final ReadOnlyObjectWrapper<Locale> SPOKEN = new ReadOnlyObjectWrapper<>(SYSTEM);

    private Languages() {}

    /** What texts depend on that are bound to values. Changes on the JavaFX thread. */
    public static ObservableValue<Locale> spoken() {
        return SPOKEN.getReadOnlyProperty();
    }

    /** Speaks this language from now on. What is shown already is for {@link Retranslation}. On the JavaFX thread. */
    public static void choose(Language language) {
        Locale.setDefault(localeOf(language, SYSTEM));
        // Reading it first matters: a property that nobody has read since its last change tells no other.
        if (!SPOKEN.get().equals(Locale.getDefault())) {
            SPOKEN.set(Locale.getDefault());
        }
    }

    /** The system's own locale where it speaks the language, since it also knows the country. */
    static Locale localeOf(Language language, Locale system) {
        return switch (language) {
            case SYSTEM -> system;
            case ENGLISH -> speaks(system, Locale.ENGLISH) ? system : Locale.ENGLISH;
            case GERMAN -> speaks(system, Locale.GERMAN) ? system : Locale.GERMANY;
        };
    }

    private static boolean speaks(Locale locale, Locale language) {
        return locale.getLanguage().equals(language.getLanguage());
    }
}
