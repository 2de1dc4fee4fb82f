package io.ticketing.app.console.views.events;

import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.client.SubjectNames;
import io.ticketing.app.operations.columns.events.EventFormatter;
import io.ticketing.app.operations.columns.events.EventLine;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.app.operations.settings.names.Service;
import io.ticketing.app.operations.state.clients.WholeAddress;
import io.ticketing.app.operations.state.keys.KeyPattern;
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
import java.util.stream.Stream;

/**
 * A filter that passes the events that match all of its criteria. Lines that mark missed events or outages need only
 * match the time range, because exports and the pairing of requests need them. The filter is immutable, except for
 * the results of {@code lookup}, and any thread may use it.
 *
 * @param words lower-case words that must each occur somewhere in the event
 * @param key lower-case text that must occur in one of the event's keys, or be its pattern; empty matches all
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
        Optional<EventChoice> outcome,
        String node,
        EventTimeRange range,
        NameLookup lookup)
        implements Predicate<EventLine> {
    private static final EventFormatter FORMATTER = new EventFormatter();

    /** An inclusive time range on the server's wall clock, in milliseconds since 1970. */
    record EventTimeRange(long fromMillis, long untilMillis) {
        private static final EventTimeRange ALWAYS = new EventTimeRange(Long.MIN_VALUE, Long.MAX_VALUE);

        boolean contain(long wallMillis) {
            return overlap(wallMillis, wallMillis);
        }

        boolean overlap(long beginMillis, long endMillis) {
            return endMillis >= fromMillis && beginMillis <= untilMillis;
        }

        /** Returns whether the range has an instant in common with the time from a request's arrival to this event. */
        boolean overlapRequestOf(ReportedEvent event) {
            return overlap(event.wallMillis() - event.waitedMillis(), event.wallMillis());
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

    boolean isEmpty() {
        return !isSearch() && range.equals(EventTimeRange.ALWAYS);
    }

    /** Returns whether a criterion other than the time is set. */
    private boolean isSearch() {
        return !words.isEmpty()
                || !key.isEmpty()
                || owner.isPresent()
                || token.isPresent()
                || row.isPresent()
                || outcome.isPresent()
                || !node.isEmpty();
    }

    /**
     * Returns whether a table lists the row. Markers would bury the few matches of a search, so {@link GapNote} takes
     * their place there.
     */
    boolean lists(EventRow candidate, boolean isRaw) {
        if (candidate.isMarker() && isSearch()) {
            return false;
        }
        return isRaw ? test(candidate.line()) : passes(candidate);
    }

    /** Returns whether a raw event or a marker passes. */
    @Override
    public boolean test(EventLine line) {
        return range.contain(line.wallMillis())
                && switch (line) {
                    case EventLine.Gap _, EventLine.Source _, EventLine.OfOutage _ -> true;
                    case EventLine.OfEvent(ReportedEvent event, String teller) ->
                        !isHiddenKeepAlive(event)
                                && (row.isEmpty() || row.get() == event.row())
                                && (outcome.isEmpty()
                                        || (outcome.get().kind() == event.kind()
                                                && outcome.get().allows(outcomeOf(event))))
                                && hasFields(event, teller)
                                && words.stream()
                                        .allMatch(word -> has(event, event.address(), word)
                                                || within(word, teller)
                                                || within(word, outcomeOf(event).label()));
                };
    }

    private Outcome outcomeOf(ReportedEvent event) {
        return lookup.releases().of(event).isPresent() ? Outcome.FORCED : Outcome.of(event);
    }

    /**
     * Returns whether the row of a request passes. The latest event stands for the earlier ones, so the answer does not
     * depend on whether they were seen.
     */
    boolean passes(EventRow request) {
        if (request.isMarker()) {
            return test(request.line());
        }
        ReportedEvent event = request.latest();
        if (isHiddenKeepAlive(event)) {
            return false;
        }
        boolean wasQueued = RequestType.wasQueued(event);
        return range.overlapRequestOf(event)
                && (row.isEmpty() || row.get() == event.row() || (wasQueued && row.get() == MatrixRow.A4))
                && (outcome.isEmpty()
                        || (hasStep(event, outcome.get().kind())
                                && outcome.get().allows(request.outcome())))
                && hasFields(event, request.node())
                && words.stream()
                        .allMatch(word -> has(event, request.client(), word)
                                || within(word, request.node())
                                || within(word, request.outcome().label())
                                || (wasQueued && within(word, FORMATTER.outcome(ObservedEvent.Kind.QUEUED))));
    }

    /** Every waiting client sends keep-alives, which would bury the other requests. So they pass only if they are searched for. */
    private boolean isHiddenKeepAlive(ReportedEvent event) {
        return event.isKeepAlive()
                && Stream.concat(words.stream(), Stream.of(key))
                        .noneMatch(word -> !word.isEmpty() && hasKey(event, word));
    }

    /** Returns whether the request whose latest event this is has had an event of the given kind. */
    private static boolean hasStep(ReportedEvent latest, ObservedEvent.Kind kind) {
        return kind == latest.kind()
                || (kind == ObservedEvent.Kind.ACQUIRE_REQUESTED && RequestType.of(latest) == RequestType.ACQUIRE)
                || (kind == ObservedEvent.Kind.RELEASE_REQUESTED && RequestType.of(latest) == RequestType.RELEASE)
                || (kind == ObservedEvent.Kind.QUEUED && RequestType.wasQueued(latest));
    }

    private boolean hasFields(ReportedEvent event, String teller) {
        return (owner.isEmpty() || owner.getAsLong() == event.owner())
                && (token.isEmpty() || has(event, token.getAsLong()))
                && hasKey(event, key)
                && within(node, teller);
    }

    private static boolean has(ReportedEvent event, long token) {
        return event.fencingToken() == token || event.previousToken() == token || event.currentToken() == token;
    }

    private static boolean hasKey(ReportedEvent event, String wanted) {
        if (wanted.isEmpty() || event.keys().stream().anyMatch(key -> findsKey(wanted, KeyText.escaped(key)))) {
            return true;
        }
        if (!wanted.contains("\\u{")) {
            return false;
        }
        // The table shows an escape for a letter that no font has, and the user may type what the table shows.
        String meant = KeyText.ofField(wanted).toLowerCase(Locale.ROOT);
        return event.keys().stream().anyMatch(key -> findsKey(meant, key.text()));
    }

    private static boolean findsKey(String wanted, String key) {
        return KeyPattern.finds(wanted, key.toLowerCase(Locale.ROOT));
    }

    /**
     * Returns whether the word occurs in the name of a service or team that the event's client or keys belong to. Host
     * names are not searched, because that would cause a reverse DNS lookup for every client ever seen.
     */
    private boolean hasService(ReportedEvent event, String client, String word) {
        Predicate<Service> fits = service -> within(word, service.name()) || within(word, service.team());
        return lookup.ofAddress(client).filter(fits).isPresent()
                || event.keys().stream()
                        .anyMatch(one -> lookup.ofKey(one.text()).filter(fits).isPresent());
    }

    private static boolean findsClient(String word, String address) {
        return within(word, address)
                && WholeAddress.of(word).map(whole -> whole.includes(address)).orElse(true);
    }

    private boolean has(ReportedEvent event, String client, String word) {
        return hasKey(event, word)
                || (!lookup.isEmpty() && hasService(event, client, word))
                || findsClient(word, client)
                || (event.forced() && findsClient(word, event.holderAddress()))
                || within(word, RequestType.of(event).label())
                || within(word, FORMATTER.row(event))
                || within(word, FORMATTER.outcome(event.kind()))
                || (event.fencingToken() != 0 && within(word, Long.toUnsignedString(event.fencingToken())))
                || within(word, Long.toUnsignedString(event.owner()))
                || (word.startsWith("#") && within(word, SubjectNames.name(new Subject.OfOwner(event.owner()))));
    }

    private static boolean within(String wanted, String whole) {
        return wanted.isEmpty() || whole.toLowerCase(Locale.ROOT).contains(wanted);
    }
}
