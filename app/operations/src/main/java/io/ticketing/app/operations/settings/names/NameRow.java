package io.ticketing.app.operations.settings.names;

import io.ticketing.problem.InvalidValue;
import java.util.List;
import java.util.Map;

/**
 * Assigns a key prefix, a range of client addresses, or both, to a service, or declares what is normal for some
 * keys, or does both. It is one row of a {@link NameTable}.
 *
 * @param prefix the prefix of the service's keys, or an empty string
 * @param addresses the address range of the service's clients, such as 10.0.3.0/24, or an empty string
 * @param service has an empty name if the row is only a declaration
 * @param pattern a pattern or a single key, or an empty string; a row never has both a prefix and a pattern
 * @param expectation what is normal for the keys of the prefix or pattern
 */
public record NameRow(String prefix, String addresses, Service service, String pattern, Expectation expectation) {
    /** Creates a row that declares nothing. */
    public NameRow(String prefix, String addresses, Service service) {
        this(prefix, addresses, service, "", Expectation.NONE);
    }

    /** Creates a row that only declares what is normal for a pattern or a single key. */
    public static NameRow declaring(String pattern, Expectation expectation) {
        return new NameRow("", "", Service.NONE, pattern, expectation);
    }

    public boolean hasService() {
        return !service.name().isEmpty();
    }

    NameRow with(Expectation next) {
        return new NameRow(prefix, addresses, service, pattern, next);
    }

    /**
     * Parses the fields of a form. Several prefixes or ranges in one field produce several rows.
     *
     * @throws InvalidValue with a message that says what to correct, even for mistakes that cause only a warning in a
     *     file
     */
    public static List<NameRow> read(Map<NameField, String> fields) {
        NameEntry entry = new NameEntry(fields, false);
        if (!entry.remarks().isEmpty()) {
            throw new InvalidValue(entry.remarks().getFirst().problem());
        }
        return entry.rows();
    }
}
