package io.ticketing.app.operations.settings.names;

import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.problem.InvalidValue;
import io.ticketing.problem.Problem;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToIntFunction;

/**
 * Collects the rows and warnings while a CSV or YAML file that maps key prefixes and addresses to services is read.
 * Line numbers start at 1.
 */
final class NamesCollector {
    static final int MAX_ROWS = 10_000;
    private static final int MAX_WARNINGS = 20;
    private static final int MAX_REASONS_OF_REFUSAL = 3;

    private record Warning(int line, Problem problem) {}

    private final Set<NameRow> rows = new LinkedHashSet<>();
    private final Conflicts conflicts = new Conflicts();
    private final Set<String> unusedHeadings = new HashSet<>();
    private final List<Warning> firstWarnings = new ArrayList<>();
    private final UseColumn useColumn = new UseColumn();
    private final boolean readsUses;
    private int warningCount;
    private boolean isRewritable = true;
    private boolean hasLeftOut;

    NamesCollector(boolean readsUses) {
        this.readsUses = readsUses;
    }

    /** Returns whether the column "use" holds free text, so that the file must be read again without that column. */
    boolean hasFreeTextUses() {
        return useColumn.isFreeText();
    }

    /** Returns false for the heading of a column that has turned out to hold free text. */
    boolean reads(String heading) {
        return readsUses || !NameField.ofHeading(heading).equals(Optional.of(NameField.USE));
    }

    /**
     * Parses one entry of the file, and returns whether it has at least one valid row.
     *
     * @param line the line on which the entry begins
     * @param lineOf returns the line of each field
     * @throws InvalidValue if the table has too many rows
     */
    boolean add(int line, Headings headings, Map<NameField, String> fields, ToIntFunction<NameField> lineOf) {
        useColumn.count(fields);
        NameEntry entry;
        try {
            entry = new NameEntry(fields, headings.mayListWholeKeys());
        } catch (InvalidValue wrong) {
            leaveOutEntry(line, wrong.problem());
            return false;
        }
        for (NameEntry.Remark remark : entry.remarks()) {
            if (remark.isLeftOut()) {
                leaveOut(lineOf.applyAsInt(remark.field()), AppProblem.of("names.without.value", remark.problem()));
            } else {
                warn(lineOf.applyAsInt(remark.field()), remark.problem());
            }
        }
        for (NameRow row : entry.rows()) {
            if (rows.add(row)) {
                conflicts.add(row).forEach(conflict -> warn(line, AppProblem.of("names.first", conflict)));
            }
        }
        if (rows.size() > MAX_ROWS) {
            throw errorAt(line, AppProblem.of("names.many", MAX_ROWS));
        }
        return !entry.rows().isEmpty();
    }

    /**
     * Records that the values under this heading are skipped. Each heading causes one warning, however many entries use
     * it.
     */
    void skipHeading(int line, String written) {
        forbidRewriting();
        String heading = CellText.clean(written);
        if (!Headings.isForNotes(heading) && unusedHeadings.add(heading)) {
            warn(line, whySkipped(heading));
        }
    }

    private Problem whySkipped(String heading) {
        if (!reads(heading)) {
            return AppProblem.of("names.heading.text", heading);
        }
        return NameField.ofHeading(heading).isPresent()
                ? AppProblem.of("names.heading.second", heading)
                : AppProblem.of("names.heading.unknown", heading);
    }

    void leaveOutEntry(int line, Problem why) {
        leaveOut(line, AppProblem.of("names.without.entry", why));
    }

    /**
     * Warns about content that was skipped. Rewriting the file would delete that content, so the console may no longer
     * save changes to the file.
     */
    void leaveOut(int line, Problem problem) {
        hasLeftOut = true;
        forbidRewriting();
        warn(line, problem);
    }

    void warn(int line, Problem problem) {
        warningCount++;
        firstWarnings.add(new Warning(line, problem));
        firstWarnings.sort(Comparator.comparingInt(Warning::line));
        if (firstWarnings.size() > MAX_WARNINGS) {
            firstWarnings.removeLast();
        }
    }

    /**
     * Records that the console must not save changes to the file, because rewriting the file would lose some of its
     * content, such as comments.
     */
    void forbidRewriting() {
        isRewritable = false;
    }

    static InvalidValue errorAt(int line, Problem problem) {
        return new InvalidValue(AppProblem.of("names.line", line, problem));
    }

    /**
     * Returns the mappings that were read from the file, and the warnings.
     *
     * @throws InvalidValue if the file has entries but none of them is valid
     */
    NamesFile.Content content() {
        List<Problem> warnings = new ArrayList<>();
        firstWarnings.forEach(warning -> warnings.add(AppProblem.of("names.line", warning.line(), warning.problem())));
        if (rows.isEmpty() && hasLeftOut) {
            throw new InvalidValue(warnings.stream()
                    .limit(MAX_REASONS_OF_REFUSAL)
                    .reduce((first, next) -> AppProblem.of("names.both", first, next))
                    .orElseThrow());
        }
        if (warningCount > MAX_WARNINGS) {
            warnings.add(AppProblem.of("names.more", warningCount - MAX_WARNINGS));
        }
        return new NamesFile.Content(List.copyOf(rows), List.copyOf(warnings), isRewritable);
    }
}
