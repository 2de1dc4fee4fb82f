package io.ticketing.problem;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A sentence with places for values. {@code {0}} is the first value; {@code {0|key|keys}} is "key" if that is 1 and "keys"
 * otherwise, which is the rule of both English and German. No other character means anything. Any thread.
 */
public final class Template {
    private static final Pattern PLACE = Pattern.compile("\\{(\\d+)(?:\\|([^|{}]*)\\|([^|{}]*))?}");

    private Template() {}

    /** The sentence with these values, which are not searched for places in turn. A place without a value stays. */
    public static String fill(String template, List<String> values) {
        return PLACE.matcher(template).replaceAll(place -> Matcher.quoteReplacement(filled(place, values)));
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
