package io.ticketing.app.operations.settings.names;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.regex.Matcher;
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

    private static final Pattern SAYS_PREFIX = Pattern.compile("(?iu)pr(e|ä|ae)fix");
    private static final Pattern UNIT = Pattern.compile("\\(\\h*(?:in\\h)?(\\p{L}+)\\.?\\h*\\)");

    private final List<String> texts;
    private final Map<NameField, List<Integer>> columns = new EnumMap<>(NameField.class);

    Headings(List<String> texts) {
        this(texts, _ -> true);
    }

    /** Creates headings of which only some may be read. {@code isWanted} gets the index of a column. */
    Headings(List<String> texts, IntPredicate isWanted) {
        this.texts = texts;
        for (int column = 0; column < texts.size(); column++) {
            Optional<NameField> field = NameField.ofHeading(texts.get(column));
            if (field.isPresent() && isWanted.test(column)) {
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

    /** Returns whether there are enough columns for a row that names a service or declares something for keys. */
    boolean areSufficient() {
        return (has(NameField.SERVICE) && (has(NameField.PREFIX) || has(NameField.ADDRESSES)))
                || ((has(NameField.USE) || has(NameField.LONGEST_HOLD))
                        && (has(NameField.PREFIX) || has(NameField.PATTERN)));
    }

    private boolean has(NameField field) {
        return columns.containsKey(field);
    }

    /** Returns whether the column of prefixes has a heading such as "key", under which people also write whole keys. */
    boolean mayListWholeKeys() {
        return columnsOf(NameField.PREFIX).stream().map(texts::get).noneMatch(SAYS_PREFIX.asPredicate());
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
        fields.computeIfPresent(NameField.LONGEST_HOLD, (_, hold) -> withUnitOfHeading(hold));
        return fields;
    }

    /** Gives a bare number the unit of a heading such as "Longest hold (min)". */
    private String withUnitOfHeading(String hold) {
        Matcher unit = UNIT.matcher(texts.get(columnsOf(NameField.LONGEST_HOLD).getFirst()));
        return CellText.clean(hold).matches("[\\d.,]+") && unit.find() ? hold + " " + unit.group(1) : hold;
    }
}
