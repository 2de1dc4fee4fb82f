package io.ticketing.app.operations.settings.names;

import io.ticketing.problem.InvalidValue;
import java.util.List;
import java.util.Map;

/**
 * Assigns a key prefix, a range of client addresses, or both, to a service. It is one row of a {@link NameTable}.
 *
 * @param prefix the prefix of the service's keys, or an empty string
 * @param addresses the address range of the service's clients, such as 10.0.3.0/24, or an empty string
 */
public record NameRow(String prefix, String addresses, Service service) {
    /**
     * Parses the fields of a form. Several prefixes or ranges in one field produce several rows.
     *
     * @throws InvalidValue with a message that says what to correct, even for mistakes that cause only a warning in a
     *     file
     */
    public static List<NameRow> read(Map<NameField, String> fields) {
        NameEntry entry = new NameEntry(fields);
        if (!entry.remarks().isEmpty()) {
            throw new InvalidValue(entry.remarks().getFirst().problem());
        }
        return entry.rows();
    }
}
