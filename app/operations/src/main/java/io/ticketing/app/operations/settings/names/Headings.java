package io.ticketing.app.operations.settings.names;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Maps the headings of a CSV table, or the keys of a YAML entry, to the known fields, such as key prefix, service and
 * team.
 */
final class Headings {
    /** The fields that may be spread over several columns, such as "Prefix 1" and "Prefix 2". */
    private static final Set<NameField> LISTS = Set.of(NameField.PREFIX, NameField.ADDRESSES, NameField.CONTACT);

    private static final Pattern NOTES = Pattern.compile(
            "(?i)\\W*(notes?|comments?|remarks?|description|notiz(en)?|kommentare?|bemerkung(en)?|beschreibung)\\W*");

    private final List<String> texts;
    private final Map<NameField, List<Integer>> columns = new EnumMap<>(NameField.class);

    Headings(List<String> texts) {
        this.texts = texts;
        for (int column = 0; column < texts.size(); column++) {
            Optional<NameField> field = NameField.ofHeading(texts.get(column));
            if (field.isPresent()) {
                assign(field.get(), column);
            }
        }
    }

    private void assign(NameField field, int column) {
        List<Integer> chosen = columns.computeIfAbsent(field, _ -> new ArrayList<>());
        boolean isMain = field.hasMainHeading(texts.get(column));
        boolean hasMain = !chosen.isEmpty() && field.hasMainHeading(texts.get(chosen.getFirst()));
        if (isMain && !hasMain) {
            chosen.clear();
        }
        if (chosen.isEmpty() || (isMain == hasMain && LISTS.contains(field))) {
            chosen.add(column);
        }
    }

    /**
     * Returns whether this is the heading of a notes column. Such a column is meant for human readers, so it is skipped
     * without a warning.
     */
    static boolean isForNotes(String heading) {
        return NOTES.matcher(heading).matches();
    }

    List<String> texts() {
        return texts;
    }

    Set<NameField> fields() {
        return columns.keySet();
    }

    /** Returns whether there are enough columns for a usable row: a service, and a key prefix or client addresses. */
    boolean areSufficient() {
        return columns.containsKey(NameField.SERVICE)
                && (columns.containsKey(NameField.PREFIX) || columns.containsKey(NameField.ADDRESSES));
    }

    /** Returns the zero-based indexes of the columns for this field. */
    List<Integer> columnsOf(NameField field) {
        return columns.getOrDefault(field, List.of());
    }

    boolean isUsed(int column) {
        return columns.values().stream().anyMatch(used -> used.contains(column));
    }

    /** Returns the non-empty fields of a row. The row may have fewer cells than there are headings. */
    Map<NameField, String> read(List<String> values) {
        Map<NameField, String> fields = new EnumMap<>(NameField.class);
        columns.forEach((field, used) -> used.stream()
                .filter(column -> column < values.size())
                .map(values::get)
                .filter(value -> !CellText.clean(value).isEmpty())
                .forEach(value -> fields.merge(field, value, (first, next) -> first + ", " + next)));
        return fields;
    }
}
