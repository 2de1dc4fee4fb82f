package io.ticketing.app.diagnosis;

import io.ticketing.app.threshold.Alarm;
import java.util.List;

/**
 * A sentence that {@link FindingWords} puts into a language when it is shown. Immutable.
 *
 * @param name of a string in this package
 * @param parts the values for its places: keys, patterns, clients, lists of these, numbers, problems, alarms, and the types below
 */
public record Sentence(String name, List<Object> parts) {
    /** A length of time. */
    record Span(long nanos) {}

    /** An instant of the local monotonic clock. */
    record Time(long nanos) {}

    /** The worst figure of an alarm, with its unit. */
    record Worst(Alarm alarm) {}

    static Sentence of(String name, Object... parts) {
        return new Sentence(name, List.of(parts));
    }

    static Span span(long nanos) {
        return new Span(nanos);
    }

    static Time time(long nanos) {
        return new Time(nanos);
    }
}
