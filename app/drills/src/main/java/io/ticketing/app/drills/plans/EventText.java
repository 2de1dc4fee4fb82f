package io.ticketing.app.drills.plans;

import io.ticketing.app.drills.faults.clients.ClientEvent;
import io.ticketing.app.operations.state.keys.KeyPattern;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses and formats events such as {@code grant}, {@code 12th release} and {@code the third grant of account:*}. */
public final class EventText {
    private static final List<String> ORDINALS =
            List.of("first", "second", "third", "fourth", "fifth", "sixth", "seventh", "eighth", "ninth", "tenth");
    private static final Pattern EVENT = Pattern.compile(
            "(?:the +)?(?:(?:next|(?<word>" + String.join("|", ORDINALS)
                    + ")|(?<number>[1-9]\\d{0,8})(?:st|nd|rd|th)) +)?"
                    + "(?<kind>acquire|grant|release)(?: +of +(?<keys>\\P{Cntrl}+))?",
            Pattern.CASE_INSENSITIVE);
    private static final String QUOTE = "[\"'`´“”„‘’‚«»‹›]";
    private static final Pattern QUOTED = Pattern.compile(QUOTE + "(.+)" + QUOTE);
    private static final Pattern BETWEEN_QUOTED_KEYS = Pattern.compile(QUOTE + "[,;|/]" + QUOTE);

    /** Matches a key that needs no quotes. A lone quote or a pasted invisible character would keep it from matching. */
    private static final Pattern BARE_KEY = Pattern.compile("(?!" + QUOTE + ")[^\\p{Z}\\p{Cf}]+(?<!" + QUOTE + ")");

    private EventText() {}

    /** Returns empty if the text is no event, or if its key is mistyped so that the event would never happen. */
    static Optional<ClientEvent> parse(String text) {
        Matcher event = EVENT.matcher(betweenQuotes(text).orElse(text).replace('\t', ' '));
        if (!event.matches()) {
            return Optional.empty();
        }
        Optional<String> typed = Optional.ofNullable(event.group("keys"));
        Optional<KeyPattern> keys = typed.flatMap(EventText::keys);
        if (typed.isPresent() && keys.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new ClientEvent(
                ordinal(event), ClientEvent.Kind.valueOf(event.group("kind").toUpperCase(Locale.ROOT)), keys));
    }

    private static Optional<KeyPattern> keys(String typed) {
        return betweenQuotes(typed)
                .filter(BETWEEN_QUOTED_KEYS.asPredicate().negate())
                .or(() -> Optional.of(typed).filter(BARE_KEY.asMatchPredicate()))
                .filter(key -> !key.contains(" "))
                .map(KeyPattern::new);
    }

    private static Optional<String> betweenQuotes(String text) {
        Matcher quoted = QUOTED.matcher(text);
        return quoted.matches() ? Optional.of(quoted.group(1)) : Optional.empty();
    }

    private static int ordinal(Matcher event) {
        if (event.group("word") != null) {
            return ORDINALS.indexOf(event.group("word").toLowerCase(Locale.ROOT)) + 1;
        }
        return event.group("number") == null ? 1 : Integer.parseInt(event.group("number"));
    }

    /** Returns the event as a plan spells it. */
    public static String format(ClientEvent event) {
        return ordinal(event.ordinal()) + " " + event.kind().name().toLowerCase(Locale.ROOT)
                + event.keys().map(keys -> " of " + quotedIfNeeded(keys.text())).orElse("");
    }

    private static String quotedIfNeeded(String key) {
        return BARE_KEY.matcher(key).matches() ? key : '"' + key + '"';
    }

    private static String ordinal(int number) {
        if (number <= ORDINALS.size()) {
            return ORDINALS.get(number - 1);
        }
        return number
                + switch (number % 100 / 10 == 1 ? 0 : number % 10) {
                    case 1 -> "st";
                    case 2 -> "nd";
                    case 3 -> "rd";
                    default -> "th";
                };
    }
}
