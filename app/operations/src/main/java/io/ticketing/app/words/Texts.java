package io.ticketing.app.words;

import java.text.MessageFormat;
import java.util.Arrays;
import java.util.Locale;

/**
 * The strings of one feature, from the bundles beside its view, in the language that the console speaks at the moment.
 * Whole sentences with places for values, never pieces. Any thread.
 */
public final class Texts {
    private final Strings strings;

    private Texts(Strings strings) {
        this.strings = strings;
    }

    /** The strings beside this class: {@code strings.properties} and {@code strings_de.properties} in its package. */
    public static Texts beside(Class<?> feature) {
        return new Texts(Strings.of(feature.getPackageName() + ".strings"));
    }

    /** Whether German is spoken now, which the default locale decides; otherwise it is English. */
    public static boolean isGerman() {
        return Locale.getDefault().getLanguage().equals(Locale.GERMAN.getLanguage());
    }

    /** The string of this name, with values in its places {0}, {1} and so on; {@link Sentences} among them in its language. */
    public String text(String name, Object... values) {
        String pattern = strings.now(name);
        return values.length == 0 ? pattern : new MessageFormat(pattern, Locale.getDefault()).format(said(values));
    }

    /** A key, which nobody translates, has no space. */
    private static Object[] said(Object... values) {
        return Arrays.stream(values)
                .map(value -> value instanceof String words && words.indexOf(' ') > 0 ? Sentences.said(words) : value)
                .toArray();
    }
}
