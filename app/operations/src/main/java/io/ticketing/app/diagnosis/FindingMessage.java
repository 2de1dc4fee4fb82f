package io.ticketing.app.diagnosis;

import io.ticketing.app.threshold.Alarm;
import java.util.List;

/**
 * A message that {@link FindingFormatter} formats in the current language when it is shown. Instances are immutable.
 *
 * @param name the name of a string in this package's strings files
 * @param parts the values of the placeholders: keys, patterns, clients, lists of those, numbers, problems, alarms, and
 *     the records nested in this type
 */
public record FindingMessage(String name, List<Object> parts) {
    /** A duration. */
    record Span(long nanos) {}

    /** An instant of the local monotonic clock. */
    record Time(long nanos) {}

    /** A placeholder value that is formatted as the alarm's worst value, with its unit. */
    record Worst(Alarm alarm) {}

    static FindingMessage of(String name, Object... parts) {
        return new FindingMessage(name, List.of(parts));
    }

    static Span span(long nanos) {
        return new Span(nanos);
    }

    static Time time(long nanos) {
        return new Time(nanos);
    }
}
