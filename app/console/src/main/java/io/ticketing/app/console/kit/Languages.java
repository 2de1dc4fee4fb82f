package io.ticketing.app.console.kit;

import io.ticketing.app.operations.settings.Settings.Language;
import java.util.Locale;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.value.ObservableValue;

/**
 * Holds the console's language and the locale for formatting numbers and dates. It sets the JVM's default locale, so
 * that JavaFX's own texts, such as a text field's context menu, use the same language.
 */
public final class Languages {
    private static final Locale SYSTEM = Locale.getDefault();
    private static final ReadOnlyObjectWrapper<Locale> CURRENT_LOCALE = new ReadOnlyObjectWrapper<>(SYSTEM);

    private Languages() {}

    /** Returns the current locale, for use as a dependency of bound texts. It changes on the JavaFX thread. */
    public static ObservableValue<Locale> currentLocale() {
        return CURRENT_LOCALE.getReadOnlyProperty();
    }

    /**
     * Switches to the given language. Use {@link Retranslation} to update the texts already shown. Call it on the
     * JavaFX thread.
     */
    public static void choose(Language language) {
        Locale.setDefault(localeOf(language, SYSTEM));
        // Read the property first. A property that has not been read since its last change fires no further
        // invalidation.
        if (!CURRENT_LOCALE.get().equals(Locale.getDefault())) {
            CURRENT_LOCALE.set(Locale.getDefault());
        }
    }

    /**
     * Returns the locale for a language. It prefers the system locale if that has the language, because it also
     * specifies the country.
     */
    static Locale localeOf(Language language, Locale system) {
        return switch (language) {
            case SYSTEM -> system;
            case ENGLISH -> hasLanguage(system, Locale.ENGLISH) ? system : Locale.ENGLISH;
            case GERMAN -> hasLanguage(system, Locale.GERMAN) ? system : Locale.GERMANY;
        };
    }

    private static boolean hasLanguage(Locale locale, Locale language) {
        return locale.getLanguage().equals(language.getLanguage());
    }
}
