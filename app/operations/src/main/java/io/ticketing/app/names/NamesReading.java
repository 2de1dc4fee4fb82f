package io.ticketing.app.names;

import io.ticketing.app.words.AppProblem;
import io.ticketing.problem.InvalidValue;
import io.ticketing.problem.Problem;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** What a file of names holds, gathered entry by entry whatever its format. A mistake is an {@link InvalidValue} with its line. */
final class NamesReading {
    private static final int MAX_ROWS = 10_000;

    private final Set<NameRow> rows = new LinkedHashSet<>();
    private final Set<String> ignored = new LinkedHashSet<>();
    private boolean isRewritable = true;

    /** Takes the values of one entry, each under the heading of the same index. */
    void add(int line, List<String> headings, List<String> values) {
        Map<NameField, String> fields = new EnumMap<>(NameField.class);
        for (int i = 0; i < Math.min(headings.size(), values.size()); i++) {
            Optional<NameField> field = NameField.headed(headings.get(i));
            if (field.isPresent() && fields.put(field.get(), values.get(i)) != null) {
                throw mistake(line, AppProblem.of("names.twice", headings.get(i)));
            }
            if (field.isEmpty() && !values.get(i).isBlank()) {
                ignored.add(NameRow.oneLine(headings.get(i)));
                forbidRewriting();
            }
        }
        try {
            rows.addAll(NameRow.read(fields));
        } catch (InvalidValue wrong) {
            throw mistake(line, wrong.problem());
        }
        if (rows.size() > MAX_ROWS) {
            throw mistake(line, AppProblem.of("names.many", MAX_ROWS));
        }
    }

    /** The file has something that writing its rows would lose. */
    void forbidRewriting() {
        isRewritable = false;
    }

    static InvalidValue mistake(int line, Problem problem) {
        return new InvalidValue(AppProblem.of("names.line", line, problem));
    }

    NamesFile.Content content() {
        return new NamesFile.Content(List.copyOf(rows), List.copyOf(ignored), isRewritable);
    }
}
