package io.ticketing.app.operations.platform.words;

import io.ticketing.problem.Problem;
import io.ticketing.problem.Template;
import java.text.NumberFormat;
import java.util.Arrays;
import java.util.Locale;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Looks up one feature's strings in the language of the current default locale. Each string is a whole sentence with
 * {@link Template} placeholders, and is never assembled from pieces. This class is thread-safe.
 */
public final class Texts {
    private final Strings strings;
    private final Supplier<Locale> locale;

    private Texts(Strings strings, Supplier<Locale> locale) {
        this.strings = strings;
        this.locale = locale;
    }

    /**
     * Returns the strings from {@code strings.properties} and {@code strings_de.properties} in the package of this
     * class.
     */
    public static Texts forPackageOf(Class<?> feature) {
        return new Texts(Strings.of(feature.getPackageName() + ".strings"), Locale::getDefault);
    }

    /** Returns the same strings in English, regardless of the current language. */
    public Texts inEnglish() {
        return in(Locale.ROOT);
    }

    /** Returns the same strings in this language, regardless of the current one. */
    public Texts in(Locale language) {
        return new Texts(strings, () -> language);
    }

    /** Returns the language in which these strings are looked up now. */
    public Locale language() {
        return locale.get();
    }

    /** Returns whether the current language is German. Otherwise it is English. */
    public static boolean isGerman() {
        return Strings.isGerman(Locale.getDefault());
    }

    /** Returns the text of an error message in the current language. */
    public static String localized(Problem problem) {
        return problem.in(Locale.getDefault());
    }

    /**
     * Returns the named string with these values filled in. Nested error messages and numbers are formatted in the
     * string's language.
     */
    public String text(String name, Object... values) {
        String template = strings.in(locale.get()).getString(name);
        return values.length == 0
                ? template
                : Template.fill(
                        template, Arrays.stream(values).map(this::formatValue).toList());
    }

    /**
     * Translates a value that is stored in files. For example, "timed out" is looked up as {@code PREFIXtimed-out}. An
     * unknown value is returned unchanged.
     */
    public String ofStored(String prefix, String value) {
        String name = prefix + value.replaceAll("[ ,]+", "-");
        return has(name) ? text(name) : value;
    }

    /** Returns whether a string has this name. */
    public boolean has(String name) {
        return strings.in(locale.get()).containsKey(name);
    }

    private String formatValue(@Nullable Object value) {
        return switch (value) {
            case Problem problem -> problem.in(locale.get());
            case Number number -> NumberFormat.getInstance(locale.get()).format(number);
            case null, default -> String.valueOf(value);
        };
    }
}
