package io.ticketing.app.operations.analysis.findings;

import io.ticketing.app.operations.analysis.alarms.Alarm;
import java.util.List;

/**
 * A message that {@link FindingFormatter} formats in the current language when it is shown. Instances are immutable.
 *
 * @param name the name of the message template in this package's translation files
 * @param arguments the message arguments: keys, key patterns, clients, lists of those, numbers, problems, alarms, and the
 *     records nested in this type
 */
public record FindingMessage(String name, List<Object> arguments) {
    /** A message argument that is formatted as a duration. */
    record Span(long nanos) {}

    /** A message argument that is formatted as a time of day. The instant is from the local monotonic clock. */
    record Time(long nanos) {}

    /** A message argument that is formatted as the highest value that the alarm has measured, with its unit. */
    record Worst(Alarm alarm) {}

    /** A message argument that is formatted as a client's host, with its name if it has one. */
    record Host(String host) {}

    static FindingMessage of(String name, Object... arguments) {
        return new FindingMessage(name, List.of(arguments));
    }

    static Span span(long nanos) {
        return new Span(nanos);
    }

    static Time time(long nanos) {
        return new Time(nanos);
    }
}
