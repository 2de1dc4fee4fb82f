package io.ticketing.app.ui.patterns;

import io.ticketing.app.insight.InsightQuery;
import io.ticketing.app.insight.InsightSnapshot;
import io.ticketing.app.insight.Insights;
import io.ticketing.app.insight.pattern.KeyPattern;
import io.ticketing.app.insight.pattern.PatternFigures;
import io.ticketing.app.insight.series.TimeWindow;
import io.ticketing.app.names.Names;
import io.ticketing.app.table.PatternColumns;
import io.ticketing.app.ui.kit.LiveRow;
import io.ticketing.app.ui.kit.RecentTouch;
import io.ticketing.app.ui.kit.ShownLists;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;

/**
 * Holds the sorted patterns and the selected one. Rows are updated in place, and are not sorted while the user
 * interacts with the table. Use this class only on the JavaFX thread.
 */
public final class PatternsViewModel {
    static final String FIRST_ORDER = "VERDICT";

    private final Insights insights;
    private final Names names;
    private final ObservableList<LiveRow<PatternFigures>> shown = FXCollections.observableArrayList();
    private final ObjectProperty<TimeWindow> window = new SimpleObjectProperty<>(InsightQuery.FIRST.patternWindow());
    private final RecentTouch touch = new RecentTouch();
    private List<LiveRow<PatternFigures>> rows = List.of();
    private List<PatternFigures> taken = List.of();
    private List<String> prefixes = List.of();
    private Optional<KeyPattern> chosen = Optional.empty();
    private String column = FIRST_ORDER;
    private boolean ascending = true;

    public PatternsViewModel(Insights insights, Names names) {
        this.insights = insights;
        this.names = names;
        window.addListener((_, _, next) -> insights.query(query -> query.patternsOver(next)));
    }

    /**
     * Passes the prefixes from the table of names to the statistics if they have changed. Findings also refer to
     * patterns, so this runs whichever view is open.
     */
    public void followNames() {
        List<String> next = names.prefixes();
        if (!next.equals(prefixes)) {
            prefixes = next;
            insights.query(query -> query.withPrefixes(next));
        }
    }

    ObservableList<LiveRow<PatternFigures>> shown() {
        return shown;
    }

    ObjectProperty<TimeWindow> windowProperty() {
        return window;
    }

    /** Chooses a pattern, or none. The pattern stays chosen while it has no row, and is selected when it gets one. */
    void choose(Optional<KeyPattern> pattern) {
        chosen = pattern;
    }

    Optional<KeyPattern> chosen() {
        return chosen;
    }

    /** Returns the row of the chosen pattern, or the first row while none is chosen. */
    Optional<LiveRow<PatternFigures>> selected() {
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
        touch.note(paceNanos);
    }

    /** Takes the newest statistics if they cover the chosen time window. */
    void tick(long paceNanos) {
        InsightSnapshot next = insights.newest();
        if (next.query().patternWindow() == window.get() && !next.patterns().equals(taken)) {
            taken = next.patterns();
            rows = LiveRow.updated(rows, taken, PatternFigures::pattern);
        }
        if (shown.isEmpty() || !touch.lasts(paceNanos)) {
            order();
        }
    }

    private void order() {
        Comparator<PatternFigures> order = PatternColumns.ALL
                .get(column)
                .order(ascending, 0)
                .thenComparing(row -> row.pattern().text());
        ShownLists.update(
                shown,
                rows.stream()
                        .sorted(Comparator.comparing(LiveRow::value, order))
                        .toList());
    }
}
