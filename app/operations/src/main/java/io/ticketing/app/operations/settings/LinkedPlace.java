package io.ticketing.app.operations.settings;

import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.app.operations.state.clients.WholeAddress;
import io.ticketing.problem.InvalidValue;
import io.ticketing.protocol.Key;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * What a link shows of its server. Instances are immutable.
 *
 * @param view the id of a view or a tab, or empty for the details of the key, client or pattern, or else the Overview
 * @param client the host, the service or the name of a token that the view shows, or empty
 * @param pattern the pattern that the view shows, or empty
 * @param rangeSeconds the period that the view's figures cover, or 0 for the usual one
 * @param at when the link was made, or the time that it was made for. In a link, it is by the server's clock
 * @param isPast whether the link was made for an earlier time, which it then shows even while the trouble lasts
 * @param isPage whether a monitor made the link for an incident, which it then shows if the journal has it
 */
public record LinkedPlace(
        String view,
        Optional<Key> key,
        String client,
        String pattern,
        int rangeSeconds,
        Optional<Instant> at,
        boolean isPast,
        boolean isPage) {
    /** The parameter that marks the link of a page. It has no value. */
    static final String PAGE = "incident";

    /** Returns the place of a key, or of the whole server, at a moment. */
    public static LinkedPlace of(Optional<Key> key, Instant at) {
        return new LinkedPlace("", key, "", "", 0, Optional.of(at), false, false);
    }

    /** Returns the place of the incident that a key, or the whole server, has at a moment. */
    public static LinkedPlace ofPage(Optional<Key> key, Instant at) {
        return new LinkedPlace("", key, "", "", 0, Optional.of(at), false, true);
    }

    /** Returns this place with its time by a clock that is this far ahead. */
    public LinkedPlace shiftedBy(long aheadMillis) {
        return new LinkedPlace(
                view,
                key,
                client,
                pattern,
                rangeSeconds,
                at.map(moment -> moment.plusMillis(aheadMillis)),
                isPast,
                isPage);
    }

    /** Returns the parameters of a link. Usual values are left out, so that the link stays short. */
    SequencedMap<String, String> parameters() {
        SequencedMap<String, String> all = new LinkedHashMap<>();
        all.put("view", view);
        all.put("key", key.map(Key::text).orElse(""));
        // A console of 0.6.0 refuses this parameter. As a client, it would take the name for a host that holds nothing.
        all.put(WholeAddress.of(client).isPresent() ? "client" : "service", client);
        all.put("pattern", pattern);
        all.put("range", rangeSeconds == 0 ? "" : Integer.toString(rangeSeconds));
        all.put("past", isPast ? "yes" : "");
        all.put(
                "at",
                at.map(moment -> moment.truncatedTo(ChronoUnit.MILLIS).toString())
                        .orElse(""));
        all.values().removeIf(String::isEmpty);
        return all;
    }

    /** Reads the parameters of a link. An invalid key or time causes an {@link IllegalArgumentException}. */
    static LinkedPlace read(Map<String, String> parameters, boolean isPage) {
        String range = parameters.getOrDefault("range", "");
        return new LinkedPlace(
                parameters.getOrDefault("view", ""),
                Optional.ofNullable(parameters.get("key")).map(Key::of),
                parameters.getOrDefault("client", parameters.getOrDefault("service", "")),
                parameters.getOrDefault("pattern", ""),
                range.matches("\\d{1,9}") ? Integer.parseInt(range) : 0,
                Optional.ofNullable(parameters.get("at")).map(LinkedPlace::instant),
                "yes".equals(parameters.get("past")),
                isPage);
    }

    private static Instant instant(String text) {
        try {
            return Instant.ofEpochMilli(Instant.parse(text).toEpochMilli());
        } catch (DateTimeParseException | ArithmeticException unreadable) {
            throw new InvalidValue(AppProblem.of("link.at", text));
        }
    }
}
