package io.ticketing.app.ui.events;

import io.ticketing.app.archive.EventFormatter;
import io.ticketing.app.archive.EventLine;
import io.ticketing.app.insight.client.Subject;
import io.ticketing.app.insight.client.SubjectNames;
import io.ticketing.app.names.NameLookup;
import io.ticketing.app.names.Service;
import io.ticketing.observer.ObservedEvent;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.protocol.KeyText;
import io.ticketing.protocol.MatrixRow;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;

/**
 * A filter that passes the events that match all of its criteria. Lines that mark missed events or outages need only
 * match the time range, so that an incomplete list never looks complete. The filter is immutable, except for the
 * results of {@code lookup}, and any thread may use it.
 *
 * @param words lower-case words that must each occur somewhere in the event
 * @param key lower-case text that must occur in one of the event's keys; empty matches all
 * @param token an unsigned token that must be the event's own, previous or current token
 * @param node lower-case text that must occur in the name of the reporting node; empty matches all
 * @param lookup lets the words also match the services and teams of keys and clients
 */
record EventFilter(
        List<String> words,
        String key,
        OptionalLong owner,
        OptionalLong token,
        Optional<MatrixRow> row,
        Optional<ObservedEvent.Kind> outcome,
        String node,
        EventTimeRange range,
        NameLookup lookup)
        implements Predicate<EventLine> {
    private static final EventFormatter FORMATTER = new EventFormatter();

    /** An inclusive time range on the server's wall clock, in milliseconds since 1970. */
    record EventTimeRange(long fromMillis, long untilMillis) {
        boolean contain(long wallMillis) {
            return wallMillis >= fromMillis && wallMillis <= untilMillis;
        }
    }

    /** Trims a search text and converts it to lower case, without splitting it into words. */
    static String normalize(String text) {
        return text.strip().toLowerCase(Locale.ROOT);
    }

    /** Splits a search text into normalized words. */
    static List<String> words(String text) {
        return Arrays.stream(normalize(text).split("\\s+"))
                .filter(word -> !word.isEmpty())
                .toList();
    }

    @Override
    public boolean test(EventLine line) {
        return range.contain(line.wallMillis())
                && switch (line) {
                    case EventLine.Gap _, EventLine.Source _, EventLine.ObservationStart _, EventLine.OfOutage _ ->
                        true;
                    case EventLine.OfEvent(ReportedEvent event, String teller) ->
                        passes(event)
                                && within(node, teller)
                                && words.stream().allMatch(word -> has(event, word) || within(word, teller));
                };
    }

    private boolean passes(ReportedEvent event) {
        return (row.isEmpty() || row.get() == event.row())
                && (outcome.isEmpty() || outcome.get() == event.kind())
                && (owner.isEmpty() || owner.getAsLong() == event.owner())
                && (token.isEmpty() || has(event, token.getAsLong()))
                && hasKey(event, key);
    }

    private static boolean has(ReportedEvent event, long token) {
        return event.fencingToken() == token || event.previousToken() == token || event.currentToken() == token;
    }

    private static boolean hasKey(ReportedEvent event, String wanted) {
        return wanted.isEmpty() || event.keys().stream().anyMatch(key -> within(wanted, KeyText.escaped(key)));
    }

    /**
     * Returns whether the word occurs in the name of a service or team that the event's client or keys belong to. Host
     * names are not searched, because that would cause a reverse DNS lookup for every client ever seen.
     */
    private boolean hasService(ReportedEvent event, String word) {
        Predicate<Service> fits = service -> within(word, service.name()) || within(word, service.team());
        return lookup.ofAddress(event.address()).filter(fits).isPresent()
                || event.keys().stream()
                        .anyMatch(one -> lookup.ofKey(one.text()).filter(fits).isPresent());
    }

    private boolean has(ReportedEvent event, String word) {
        return hasKey(event, word)
                || (!lookup.isEmpty() && hasService(event, word))
                || within(word, event.address())
                || within(word, FORMATTER.row(event))
                || within(word, FORMATTER.outcome(event.kind()))
                || within(word, Long.toUnsignedString(event.fencingToken()))
                || within(word, Long.toUnsignedString(event.owner()))
                || (word.startsWith("#") && within(word, SubjectNames.name(new Subject.OfOwner(event.owner()))));
    }

    private static boolean within(String wanted, String whole) {
        return wanted.isEmpty() || whole.toLowerCase(Locale.ROOT).contains(wanted);
    }
}
