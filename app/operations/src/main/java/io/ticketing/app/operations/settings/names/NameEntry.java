package io.ticketing.app.operations.settings.names;

import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.problem.InvalidValue;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.Key;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Converts one entry from a file or a form, which may list several key prefixes and address ranges for a service, into
 * rows that each have at most one prefix and one range. An invalid value is skipped with a warning, and the rest of the
 * entry is still used.
 */
final class NameEntry {
    static final int MAX_VALUE_LENGTH = 2_000;

    /**
     * Matches a link that lacks its scheme. The host name needs a path or two dots, so that a file name such as
     * billing.md does not match.
     */
    private static final Pattern LINK_WITHOUT_SCHEME =
            Pattern.compile("[\\w-]++\\.(?:[\\w.-]++(?::\\d++)?/.*|[\\w-]++\\.[\\w.-]++)");

    /**
     * A warning about one field.
     *
     * @param isLeftOut true if the value was skipped, false if it was used but may have been misinterpreted
     */
    record Remark(NameField field, Problem problem, boolean isLeftOut) {}

    private final Map<NameField, String> fields;
    private final List<Remark> remarks = new ArrayList<>();
    private final List<NameRow> rows;

    /**
     * Parses an entry.
     *
     * @throws InvalidValue if a value is too long, or if the entry lacks a service or has neither a prefix nor an
     *     address
     */
    NameEntry(Map<NameField, String> fields) {
        if (fields.values().stream().anyMatch(text -> text.length() > MAX_VALUE_LENGTH)) {
            throw new InvalidValue(AppProblem.of("names.long", MAX_VALUE_LENGTH));
        }
        this.fields = fields;
        List<String> prefixes = prefixes();
        List<String> ranges = ranges();
        if (text(NameField.SERVICE).isEmpty() || (prefixes.isEmpty() && ranges.isEmpty() && remarks.isEmpty())) {
            throw new InvalidValue(AppProblem.of("names.incomplete"));
        }
        Service service = service();
        rows = IntStream.range(0, Math.max(prefixes.size(), ranges.size()))
                .mapToObj(i -> new NameRow(
                        i < prefixes.size() ? prefixes.get(i) : "", i < ranges.size() ? ranges.get(i) : "", service))
                .toList();
    }

    /**
     * Returns the entry's mappings of key prefixes and address ranges to its service. The list is empty if all prefixes
     * and addresses were invalid.
     */
    List<NameRow> rows() {
        return rows;
    }

    List<Remark> remarks() {
        return remarks;
    }

    private String text(NameField field) {
        return CellText.clean(fields.getOrDefault(field, ""));
    }

    private List<String> prefixes() {
        List<String> prefixes = new ArrayList<>();
        for (String part : PrefixText.split(fields.getOrDefault(NameField.PREFIX, ""))) {
            String prefix = PrefixText.read(part);
            if (Key.problemOf(prefix).isPresent()) {
                remarks.add(new Remark(NameField.PREFIX, AppProblem.of("names.prefix", part), true));
            } else {
                prefixes.add(prefix);
                PrefixText.warningFor(part).ifPresent(doubt -> remarks.add(new Remark(NameField.PREFIX, doubt, false)));
            }
        }
        return prefixes;
    }

    private List<String> ranges() {
        List<String> ranges = new ArrayList<>();
        String list = CellText.unquote(fields.getOrDefault(NameField.ADDRESSES, ""));
        for (String written : list.split("[,;\\n]", -1)) {
            String part = CellText.clean(written);
            List<String> words = List.of(part.split(" "));
            if (isRange(part)) {
                ranges.add(part);
            } else if (words.stream().allMatch(NameEntry::isRange)) {
                ranges.addAll(words);
            } else if (!part.isEmpty()) {
                remarks.add(new Remark(NameField.ADDRESSES, AppProblem.of("names.range", part), true));
            }
        }
        return ranges;
    }

    static boolean isRange(String text) {
        return AddressRange.parse(text).isPresent();
    }

    private Service service() {
        String runbook = text(NameField.RUNBOOK);
        Service service = new Service(
                text(NameField.SERVICE),
                text(NameField.TEAM),
                text(NameField.CONTACT),
                LINK_WITHOUT_SCHEME.matcher(runbook).matches() ? "https://" + runbook : runbook);
        if (!runbook.isEmpty() && service.runbookLink().isEmpty()) {
            remarks.add(new Remark(NameField.RUNBOOK, AppProblem.of("names.runbook", runbook), false));
        }
        return service;
    }
}
