package io.ticketing.app.console.views.patterns;

import io.ticketing.app.console.kit.ItemLists;
import io.ticketing.app.console.kit.LiveRow;
import io.ticketing.app.console.kit.RecentInteraction;
import io.ticketing.app.operations.analysis.InsightQuery;
import io.ticketing.app.operations.analysis.InsightSnapshot;
import io.ticketing.app.operations.analysis.InsightSource;
import io.ticketing.app.operations.analysis.series.TimeWindow;
import io.ticketing.app.operations.analysis.statistics.pattern.PatternSummary;
import io.ticketing.app.operations.columns.PatternColumns;
import io.ticketing.app.operations.state.keys.KeyPattern;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;

/**
 * Holds the sorted key patterns (such as {@code order:*}) and the selected one. Rows are updated in place, and are not
 * sorted while the user interacts with the table. Use this class only on the JavaFX thread.
 */
public final class PatternsViewModel {
    static final String DEFAULT_SORT_COLUMN = "VERDICT";

    private final InsightSource source;
    private final ObservableList<LiveRow<PatternSummary>> shown = FXCollections.observableArrayList();
    private final ObjectProperty<TimeWindow> window = new SimpleObjectProperty<>(InsightQuery.DEFAULT.patternWindow());
    private final RecentInteraction interaction = new RecentInteraction();
    private List<LiveRow<PatternSummary>> rows = List.of();
    private List<PatternSummary> taken = List.of();
    private Optional<KeyPattern> chosen = Optional.empty();
    private String column = DEFAULT_SORT_COLUMN;
    private boolean ascending = true;
    private boolean isSorted = true;

    public PatternsViewModel(InsightSource source) {
        this.source = source;
        window.addListener((_, _, next) -> source.query(query -> query.withPatternWindow(next)));
    }

    ObservableList<LiveRow<PatternSummary>> shown() {
        return shown;
    }

    ObjectProperty<TimeWindow> windowProperty() {
        return window;
    }

    /**
     * Chooses a key pattern, or none. The pattern stays chosen while it has no table row, and is selected when it gets
     * one.
     */
    void choose(Optional<KeyPattern> pattern) {
        chosen = pattern;
    }

    Optional<KeyPattern> chosen() {
        return chosen;
    }

    /** Returns the row of the chosen pattern, or the first row while none is chosen. */
    Optional<LiveRow<PatternSummary>> selected() {
        return shown.stream()
                .filter(row -> chosen.map(row.value().pattern()::equals).orElse(true))
                .findFirst();
    }

    void sortBy(String next, boolean isAscending) {
        column = next;
        ascending = isAscending;
        order();
    }

    void touch(long paceNanos) {
        interaction.note(paceNanos);
    }

    /** Takes the newest statistics if they cover the chosen time window. */
    void tick(long paceNanos) {
        InsightSnapshot next = source.newest();
        if (next.query().patternWindow() == window.get() && !next.patterns().equals(taken)) {
            taken = next.patterns();
            rows = LiveRow.updated(rows, taken, PatternSummary::pattern);
            isSorted = false;
        }
        if (!isSorted && (shown.isEmpty() || !interaction.isRecent(paceNanos))) {
            order();
        }
    }

    private void order() {
        isSorted = true;
        Comparator<PatternSummary> order = PatternColumns.ALL
                .get(column)
                .order(ascending, 0)
                .thenComparing(row -> row.pattern().text());
        ItemLists.update(
                shown,
                rows.stream()
                        .sorted(Comparator.comparing(LiveRow::value, order))
                        .toList());
    }
}
