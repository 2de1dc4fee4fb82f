package io.ticketing.app.console.kit;

import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Scales the sizes in a stylesheet. Most sizes could be written in ems instead, but not all: an icon's em is its own
 * size, so the icon would grow each time that the styles are applied.
 */
final class CssScaler {
    private static final Pattern SIZE =
            Pattern.compile("(-fx-[a-z-]*(?:size|padding|spacing|width|height|radius|insets|gap)\\s*:)([^;}]*)");
    private static final Pattern NUMBER = Pattern.compile("-?\\d+(?:\\.\\d+)?");
    private static final double HAIRLINE = 1;

    private CssScaler() {}

    /** Returns the stylesheet with each size scaled to the given percentage. Hairlines keep their size. */
    static String of(String css, int percent) {
        return SIZE.matcher(css)
                .replaceAll(rule -> Matcher.quoteReplacement(rule.group(1) + sized(rule.group(2), percent)));
    }

    private static String sized(String values, int percent) {
        return NUMBER.matcher(values).replaceAll(number -> sized(number, percent));
    }

    private static String sized(MatchResult number, int percent) {
        double size = Double.parseDouble(number.group());
        return Math.abs(size) <= HAIRLINE ? number.group() : String.format(Locale.ROOT, "%.2f", size * percent / 100);
    }
}
