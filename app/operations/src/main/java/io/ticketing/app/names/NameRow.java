package io.ticketing.app.names;

import io.ticketing.problem.InvalidValue;
import java.util.List;
import java.util.Map;

/**
 * A row of a {@link NameTable}.
 *
 * @param prefix what the service's keys begin with; empty for none
 * @param addresses the range that its clients come from, such as 10.0.3.0/24; empty for none
 */
public record NameRow(String prefix, String addresses, Service service) {
    /**
     * Reads what somebody typed into a form. Several prefixes or ranges in one field make several rows.
     *
     * @throws InvalidValue saying what to correct, also where a file would only get a warning
     */
    public static List<NameRow> read(Map<NameField, String> fields) {
        NameEntry entry = new NameEntry(fields);
        if (!entry.remarks().isEmpty()) {
            throw new InvalidValue(entry.remarks().getFirst().problem());
        }
        return entry.rows();
    }
}
