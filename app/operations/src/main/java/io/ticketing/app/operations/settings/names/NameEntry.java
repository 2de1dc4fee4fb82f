package io.ticketing.app.operations.settings.names;

import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.problem.InvalidValue;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeyText;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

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
    private final boolean mayListWholeKeys;
    private final List<Remark> remarks = new ArrayList<>();
    private final List<NameRow> rows = new ArrayList<>();

    /**
     * Parses an entry.
     *
     * @param mayListWholeKeys whether a declaration for a prefix such as "leader" is meant for that one key
     * @throws InvalidValue if a value is too long, or if the entry has neither a service nor a declaration, or neither
     *     keys nor addresses
     */
    NameEntry(Map<NameField, String> fields, boolean mayListWholeKeys) {
        if (fields.values().stream().anyMatch(text -> text.length() > MAX_VALUE_LENGTH)) {
            throw new InvalidValue(AppProblem.of("names.long", MAX_VALUE_LENGTH));
        }
        this.fields = fields;
        this.mayListWholeKeys = mayListWholeKeys;
        Expectation expectation = expectation();
        boolean hasService = !text(NameField.SERVICE).isEmpty();
        if (!hasService && (expectation.isEmpty() || !text(NameField.ADDRESSES).isEmpty())) {
            throw new InvalidValue(
                    remarks.isEmpty()
                            ? AppProblem.of("names.incomplete")
                            : remarks.getFirst().problem());
        }
        Service service = service();
        addPrefixes(service, text(NameField.PATTERN).isEmpty() ? expectation : Expectation.NONE);
        addPatterns(rows.isEmpty() ? service : Service.NONE, expectation);
        addRanges(service);
        if (rows.isEmpty() && remarks.stream().noneMatch(Remark::isLeftOut)) {
            throw new InvalidValue(AppProblem.of("names.incomplete"));
        }
    }

    /** Returns the entry's rows. The list is empty if all its keys and addresses were invalid. */
    List<NameRow> rows() {
        return rows;
    }

    List<Remark> remarks() {
        return remarks;
    }

    private String text(NameField field) {
        return CellText.clean(fields.getOrDefault(field, ""));
    }

    private void leaveOut(NameField field, Problem why) {
        remarks.add(new Remark(field, why, true));
    }

    private Expectation expectation() {
        Expectation read = new Expectation(
                value(NameField.USE, ExpectationText::use, text -> AppProblem.of("names.use", text)),
                value(NameField.LONGEST_HOLD, ExpectationText::hold, text -> AppProblem.of("names.hold", text)));
        if (!read.isEmpty()
                && text(NameField.PREFIX).isEmpty()
                && text(NameField.PATTERN).isEmpty()) {
            leaveOut(read.use().isPresent() ? NameField.USE : NameField.LONGEST_HOLD, AppProblem.of("names.keyless"));
            return Expectation.NONE;
        }
        if (read.isEmpty() && remarks.isEmpty() && !text(NameField.PATTERN).isEmpty()) {
            leaveOut(NameField.PATTERN, AppProblem.of("names.pattern.alone"));
        }
        return read;
    }

    private <T> Optional<T> value(
            NameField field, Function<String, Optional<T>> parser, Function<String, Problem> wrong) {
        String text = text(field);
        Optional<T> value = parser.apply(text);
        if (value.isEmpty() && !text.isEmpty()) {
            leaveOut(field, wrong.apply(text));
        }
        return value;
    }

    private void addPrefixes(Service service, Expectation expectation) {
        for (String part : PrefixText.split(fields.getOrDefault(NameField.PREFIX, ""))) {
            String prefix = PrefixText.read(part);
            if (Key.problemOf(prefix).isPresent()) {
                leaveOut(NameField.PREFIX, AppProblem.of("names.prefix", part));
            } else if (!expectation.isEmpty()) {
                addDeclared(part, new NameRow(prefix, "", service, "", expectation));
            } else if (service.name().isEmpty()) {
                leaveOut(NameField.PREFIX, AppProblem.of("names.prefix.unused", part));
            } else {
                addPrefix(part, new NameRow(prefix, "", service));
            }
        }
    }

    private void addPrefix(String part, NameRow row) {
        rows.add(row);
        PrefixText.warningFor(part).ifPresent(doubt -> remarks.add(new Remark(NameField.PREFIX, doubt, false)));
    }

    /** Adds a declaration from the column of prefixes. It silences warnings, so it must not cover more than was meant. */
    private void addDeclared(String part, NameRow row) {
        Optional<String> pattern = PrefixText.asPattern(part);
        if (pattern.isPresent()) {
            addPattern(NameField.PREFIX, pattern.get(), row.service(), row.expectation());
        } else if (PrefixText.isOpenEnded(part)) {
            addPrefix(part, row);
        } else if (!mayListWholeKeys) {
            addPrefix(part, row);
            remarks.add(new Remark(NameField.PREFIX, AppProblem.of("names.prefix.word", part), false));
        } else if (row.hasService()) {
            addPrefix(part, row.with(Expectation.NONE));
            rows.add(NameRow.declaring(row.prefix(), row.expectation()));
        } else {
            addPattern(NameField.PREFIX, row.prefix(), row.service(), row.expectation());
        }
    }

    private void addPatterns(Service service, Expectation expectation) {
        if (!expectation.isEmpty()) {
            PatternText.read(text(NameField.PATTERN))
                    .forEach(pattern -> addPattern(NameField.PATTERN, pattern, service, expectation));
        }
    }

    private void addPattern(NameField field, String pattern, Service service, Expectation expectation) {
        if (Key.problemOf(pattern).isPresent()) {
            leaveOut(field, AppProblem.of("names.pattern", KeyText.escaped(pattern)));
        } else {
            rows.add(new NameRow("", "", service, pattern, expectation));
            if (PatternText.hasPlaceholder(pattern)) {
                remarks.add(
                        new Remark(field, AppProblem.of("names.pattern.placeholder", KeyText.escaped(pattern)), false));
            }
        }
    }

    /** Puts each range into a row that the service already has, as long as there is one. */
    private void addRanges(Service service) {
        Iterator<String> ranges = ranges().iterator();
        rows.replaceAll(row -> row.hasService() && ranges.hasNext()
                ? new NameRow(row.prefix(), ranges.next(), service, row.pattern(), row.expectation())
                : row);
        ranges.forEachRemaining(range -> rows.add(new NameRow("", range, service)));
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
                leaveOut(NameField.ADDRESSES, AppProblem.of("names.range", part));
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
