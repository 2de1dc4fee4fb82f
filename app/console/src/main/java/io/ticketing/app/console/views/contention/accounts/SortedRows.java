package io.ticketing.app.console.views.contention.accounts;

import io.ticketing.app.console.kit.ItemLists;
import io.ticketing.app.console.kit.LiveRow;
import io.ticketing.app.console.kit.RecentInteraction;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.findings.Diagnosis;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.columns.Columns;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.output.export.Sheet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;

/**
 * The filtered and sorted rows of one table, of which one may be chosen. Rows with a finding come first, and all keep
 * their places while the user interacts with the table. Use this class only on the JavaFX thread.
 */
final class SortedRows<V> {
    /** Stands for the order of a table in which the user has chosen no column. */
    static final String NO_COLUMN = "";

    private final Columns<V> columns;
    private final Function<V, Subject> subject;
    private final Comparator<V> defaultOrder;
    private final ObservableList<LiveRow<V>> shown = FXCollections.observableArrayList();
    private final RecentInteraction interaction = new RecentInteraction();

    /** The place of each row's finding among the active ones. */
    private final Map<Subject, Integer> places = new HashMap<>();

    private List<V> taken = List.of();
    private List<Finding> active = List.of();
    private List<LiveRow<V>> rows = List.of();
    private Predicate<V> filter = _ -> true;
    private Comparator<V> order;
    private boolean isSorted = true;
    private boolean isArranging;
    private final Choice choice;

    private static final class Choice {
        Optional<Subject> subject = Optional.empty();
        boolean isRevealing;
    }

    /**
     * Creates an empty list.
     *
     * @param worstFirst orders the rows that have the same finding or none, and leaves no ties
     */
    SortedRows(Columns<V> columns, Function<V, Subject> subject, Comparator<V> worstFirst) {
        this(columns, subject, worstFirst, new Choice());
    }

    /** Creates an empty list of other figures about the same subjects, which arrive in order. Both lists have one choice. */
    <W> SortedRows<W> sibling(Columns<W> otherColumns, Function<W, Subject> otherSubject) {
        return new SortedRows<>(otherColumns, otherSubject, (_, _) -> 0, choice);
    }

    private SortedRows(Columns<V> columns, Function<V, Subject> subject, Comparator<V> worstFirst, Choice choice) {
        this.choice = choice;
        this.columns = columns;
        this.subject = subject;
        this.defaultOrder = Comparator.<V>comparingInt(row -> places.getOrDefault(subjectOf(row), Integer.MAX_VALUE))
                .thenComparing(worstFirst);
        this.order = defaultOrder;
    }

    Columns<V> columns() {
        return columns;
    }

    ObservableList<LiveRow<V>> shown() {
        return shown;
    }

    /** Returns the rows as they were taken, without the filter. */
    List<V> all() {
        return taken;
    }

    Subject subjectOf(V row) {
        return subject.apply(row);
    }

    Optional<Finding> findingOf(V row) {
        return Optional.ofNullable(places.get(subjectOf(row))).map(active::get);
    }

    /** Returns whether there are rows, but none passes the filter. */
    boolean isFilteredOut() {
        return shown.isEmpty() && !rows.isEmpty();
    }

    void sortBy(String column, boolean isAscending) {
        order = column.equals(NO_COLUMN)
                ? defaultOrder
                : columns.get(column).order(isAscending, 0).thenComparing(defaultOrder);
        arrange();
    }

    /** Shows only the rows that pass. The chosen row is given up, because it may not be among them. */
    void filter(Predicate<V> next) {
        filter = next;
        choose(Optional.empty());
        arrange();
    }

    /** Chooses a subject, or none. It stays chosen while it has no row, and is selected when it gets one. */
    void choose(Optional<Subject> next) {
        choice.subject = next;
        choice.isRevealing = false;
    }

    /** Returns whether the subject has a row that does not pass the filter. */
    boolean isHidden(Subject wanted) {
        return rows.stream().map(LiveRow::value).anyMatch(row -> subjectOf(row).equals(wanted) && !filter.test(row));
    }

    void clear() {
        choose(Optional.empty());
        taken = List.of();
        rows = List.of();
        arrange();
    }

    /** Chooses a subject whose row may be out of sight. */
    void reveal(Subject next) {
        choice.subject = Optional.of(next);
        choice.isRevealing = true;
    }

    /** Returns the row that is to be scrolled into sight, once. */
    Optional<LiveRow<V>> takeRevealed() {
        Optional<LiveRow<V>> row = choice.isRevealing ? selected() : Optional.empty();
        choice.isRevealing &= row.isEmpty();
        return row;
    }

    /** Returns whether the list of shown rows is being changed at this moment. */
    boolean isArranging() {
        return isArranging;
    }

    /** Returns the row of the chosen subject, or the first row while none is chosen. */
    Optional<LiveRow<V>> selected() {
        return shown.stream()
                .filter(row ->
                        choice.subject.map(subjectOf(row.value())::equals).orElse(true))
                .findFirst();
    }

    Optional<Subject> chosen() {
        return choice.subject;
    }

    /** Returns the subject whose details are shown, even if it has no row. */
    Optional<Subject> detailed() {
        return choice.subject.or(() -> selected().map(LiveRow::value).map(subject));
    }

    void touch(long paceNanos) {
        interaction.note(paceNanos);
    }

    void take(List<V> values, Diagnosis diagnosis, long paceNanos) {
        if (!values.equals(taken) || !diagnosis.active().equals(active)) {
            taken = values;
            active = diagnosis.active();
            places.clear();
            values.stream()
                    .map(subject)
                    .forEach(one -> diagnosis.about(one).ifPresent(found -> places.put(one, active.indexOf(found))));
            rows = LiveRow.updated(rows, values, subject);
            isSorted = false;
        }
        if (!isSorted && (shown.isEmpty() || !interaction.isRecent(paceNanos))) {
            arrange();
        }
    }

    private void arrange() {
        isSorted = true;
        isArranging = true;
        ItemLists.update(
                shown,
                rows.stream()
                        .filter(row -> filter.test(row.value()))
                        .sorted(Comparator.comparing(LiveRow::value, order))
                        .toList());
        isArranging = false;
    }

    Sheet<V> sheet(Columns<V> exported, ClockMapping now) {
        return exported.sheet(LiveRow.values(shown), now);
    }
}
