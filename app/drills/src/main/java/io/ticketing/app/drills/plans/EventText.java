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

    private EventText() {}

    static Optional<ClientEvent> parse(String text) {
        Matcher event = EVENT.matcher(text);
        if (!event.matches()) {
            return Optional.empty();
        }
        return Optional.of(new ClientEvent(
                ordinal(event),
                ClientEvent.Kind.valueOf(event.group("kind").toUpperCase(Locale.ROOT)),
                Optional.ofNullable(event.group("keys")).map(KeyPattern::new)));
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
                + event.keys().map(keys -> " of " + keys.text()).orElse("");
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
