package io.ticketing.problem;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Fills in message templates. {@code {0}} is replaced by the first value. {@code {0|key|keys}} becomes "key" if that
 * value is 1 and "keys" otherwise, which is the plural rule of both English and German. No other character has a
 * special meaning. This class is thread-safe.
 */
public final class Template {
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{(\\d+)(?:\\|([^|{}]*)\\|([^|{}]*))?}");

    private Template() {}

    /**
     * Returns the template with the values filled in. Placeholders inside a value are not expanded, and a placeholder
     * without a value stays as it is.
     */
    public static String fill(String template, List<String> values) {
        return PLACEHOLDER.matcher(template).replaceAll(place -> Matcher.quoteReplacement(filled(place, values)));
    }

    private static String filled(MatchResult place, List<String> values) {
        int index = Integer.parseInt(place.group(1));
        if (index >= values.size()) {
            return place.group();
        }
        String value = values.get(index);
        return place.group(2) == null ? value : place.group(value.equals("1") ? 2 : 3);
    }
}
