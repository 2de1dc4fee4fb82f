package io.ticketing.app.words;

import io.ticketing.problem.Problem;
import io.ticketing.problem.Template;
import java.text.NumberFormat;
import java.util.Arrays;
import java.util.Locale;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The strings of one feature, from the bundles beside it, in the language that is spoken at the moment: that of the default locale.
 * Whole sentences with places for values, as {@link Template} has them, never pieces. Any thread.
 */
public final class Texts {
    private final Strings strings;
    private final Supplier<Locale> locale;

    private Texts(Strings strings, Supplier<Locale> locale) {
        this.strings = strings;
        this.locale = locale;
    }

    /** The strings beside this class: {@code strings.properties} and {@code strings_de.properties} in its package. */
    public static Texts beside(Class<?> feature) {
        return new Texts(Strings.of(feature.getPackageName() + ".strings"), Locale::getDefault);
    }

    /** The same in English, whatever is spoken. */
    public Texts inEnglish() {
        return new Texts(strings, () -> Locale.ROOT);
    }

    /** Whether German is spoken now; otherwise it is English. */
    public static boolean isGerman() {
        return Strings.isGerman(Locale.getDefault());
    }

    /** A problem in the language of the moment. */
    public static String said(Problem problem) {
        return problem.in(Locale.getDefault());
    }

    /** The string of this name with these values: problems and numbers in its language, all else as it is. */
    public String text(String name, Object... values) {
        String template = strings.in(locale.get()).getString(name);
        return values.length == 0
                ? template
                : Template.fill(
                        template, Arrays.stream(values).map(this::written).toList());
    }

    /** The string for a value that files have, such as "timed out" under {@code PREFIXtimed-out}; an unknown one stays. */
    public String ofStored(String prefix, String value) {
        String name = prefix + value.replaceAll("[ ,]+", "-");
        return strings.in(locale.get()).containsKey(name) ? text(name) : value;
    }

    private String written(@Nullable Object value) {
        return switch (value) {
            case Problem problem -> problem.in(locale.get());
            case Number number -> NumberFormat.getInstance(locale.get()).format(number);
            case null, default -> String.valueOf(value);
        };
    }
}
