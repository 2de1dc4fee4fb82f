package io.ticketing.app.operations.settings.names;

import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.KeyText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds keys and address ranges to which a table of names gives two different services, uses or longest holds. */
final class Conflicts {
    private final Map<String, Service> byPrefix = new HashMap<>();
    private final Map<AddressRange, Service> byRange = new HashMap<>();
    private final Map<Declared, String> declared = new HashMap<>();

    private record Declared(String prefix, String pattern, NameField field) {}

    static List<Problem> among(List<NameRow> rows) {
        Conflicts conflicts = new Conflicts();
        List<Problem> found = new ArrayList<>();
        rows.forEach(row -> found.addAll(conflicts.add(row)));
        return found;
    }

    /**
     * Adds a mapping of a key prefix or address range to a service, and returns its conflicts with the mappings that
     * were added before.
     */
    List<Problem> add(NameRow row) {
        List<Problem> found = new ArrayList<>();
        if (!row.prefix().isEmpty() && row.hasService()) {
            claim(byPrefix, row.prefix(), row.prefix(), row.service()).ifPresent(found::add);
        }
        AddressRange.parse(row.addresses())
                .flatMap(range -> claim(byRange, range, row.addresses(), row.service()))
                .ifPresent(found::add);
        declare(row, NameField.USE).ifPresent(found::add);
        declare(row, NameField.LONGEST_HOLD).ifPresent(found::add);
        return found;
    }

    private Optional<Problem> declare(NameRow row, NameField field) {
        String value = field.of(row);
        String first = value.isEmpty()
                ? value
                : declared.computeIfAbsent(new Declared(row.prefix(), row.pattern(), field), _ -> value);
        String keys = KeyText.escaped(row.prefix() + row.pattern());
        return first.equals(value)
                ? Optional.empty()
                : Optional.of(AppProblem.of("names.conflict.declared", keys, first, value));
    }

    private static <T> Optional<Problem> claim(Map<T, Service> owners, T claimed, String written, Service service) {
        Service first = owners.computeIfAbsent(claimed, _ -> service);
        return first.equals(service)
                ? Optional.empty()
                : Optional.of(AppProblem.of("names.conflict", written, first.summary(), service.summary()));
    }
}
