package io.ticketing.app.console.kit;

import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * A text such as "billing (10.0.3.7:4000)". A cut in the middle would give up the name to keep the port.
 *
 * @param rest everything after the opening bracket
 */
record NamedClient(String name, String rest) {
    private static final Pattern FORM = Pattern.compile("(.+) \\((\\S+[.:]\\S+\\).*)");

    static Optional<NamedClient> in(String text) {
        Matcher parts = FORM.matcher(text);
        return parts.matches() ? Optional.of(new NamedClient(parts.group(1), parts.group(2))) : Optional.empty();
    }

    /** Returns the whole name with as many whole numbers from the end of the address as fit, or empty if none does. */
    Optional<String> withEndOfAddress(Predicate<String> fits) {
        return IntStream.range(0, rest.length())
                .filter(index -> rest.charAt(index) == '.' || rest.charAt(index) == ':')
                .mapToObj(index -> name + " (…" + rest.substring(index + 1))
                .filter(fits)
                .findFirst();
    }

    /** Returns the name, or as much of its start as fits. */
    String withoutAddress(Predicate<String> fits) {
        return IntStream.iterate(name.length(), end -> end > 0, end -> name.offsetByCodePoints(end, -1))
                .mapToObj(end -> end == name.length() ? name : name.substring(0, end) + "…")
                .filter(fits)
                .findFirst()
                .orElse("…");
    }
}
