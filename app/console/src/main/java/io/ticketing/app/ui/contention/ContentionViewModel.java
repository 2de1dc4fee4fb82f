package io.ticketing.app.ui.contention;

import io.ticketing.app.insight.InsightSnapshot;
import io.ticketing.app.insight.Insights;
import io.ticketing.app.insight.client.Grouping;
import io.ticketing.app.insight.client.Subject;
import io.ticketing.app.insight.client.Subjects;
import io.ticketing.app.insight.contention.Figures;
import io.ticketing.app.insight.series.TimeWindow;
import io.ticketing.app.names.Names;
import io.ticketing.app.ui.kit.LiveRow;
import io.ticketing.app.ui.kit.RecentTouch;
import io.ticketing.app.ui.kit.ShownLists;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;

/**
 * Holds the contention rows with their grouping, time window and sort order. Rows are updated in place and sorted once
 * per second, but never while the user interacts with the table. Use this class only on the JavaFX thread.
 */
public final class ContentionViewModel {

    private final Insights insights;
    private final ObservableList<LiveRow<Figures>> shown = FXCollections.observableArrayList();
    private final ContentionColumns columns;
    private final RecentTouch touch = new RecentTouch();
    private final ObjectProperty<Grouping> grouping = new SimpleObjectProperty<>(Grouping.KEY);
    private final ObjectProperty<TimeWindow> window = new SimpleObjectProperty<>(TimeWindow.FIVE_MINUTES);
    private InsightSnapshot newest = InsightSnapshot.NONE;
    private List<LiveRow<Figures>> rows = List.of();
    private String column = "WAITING";
    private boolean ascending;

    public ContentionViewModel(Insights insights, Names names) {
        this.insights = insights;
        this.columns = new ContentionColumns(names, () -> newest().query().window());
        grouping.addListener((_, _, next) -> insights.query(query -> query.by(next)));
        window.addListener((_, _, next) -> insights.query(query -> query.over(next)));
    }

    /** Returns the rows in display order. */
    public ObservableList<LiveRow<Figures>> shown() {
        return shown;
    }

    ContentionColumns columns() {
        return columns;
    }

    public ObjectProperty<Grouping> groupingProperty() {
        return grouping;
    }

    /** Returns the time window that the statistics cover. */
    public ObjectProperty<TimeWindow> windowProperty() {
        return window;
    }

    /** Returns the snapshot that the rows were built from. */
    public InsightSnapshot newest() {
        return newest;
    }

    /** Sorts by another column at once. */
    void sortBy(String next, boolean isAscending) {
        column = next;
        ascending = isAscending;
        order();
    }

    /** Records a user interaction with the table, which suspends sorting for a second. */
    public void touch(long nowNanos) {
        touch.note(nowNanos);
    }

    /** Takes the newest statistics if they match the selected grouping and time window. */
    public void tick(long nowNanos) {
        InsightSnapshot next = insights.newest();
        boolean answers =
                next.query().grouping() == grouping.get() && next.query().window() == window.get();
        boolean anew = next.figuresNanos() != newest.figuresNanos()
                || next.query().grouping() != newest.query().grouping();
        if (answers && anew) {
            newest = next;
            take(next.rows(), nowNanos);
        } else if (answers) {
            newest = next;
        }
    }

    private void take(List<Figures> figures, long nowNanos) {
        rows = LiveRow.updated(rows, figures, Figures::subject);
        if (!touch.lasts(nowNanos)) {
            order();
        }
    }

    /** Sorts the rows. Ties are broken by name, so that equal rows keep their positions. */
    private void order() {
        List<LiveRow<Figures>> next = new ArrayList<>(rows);
        Map<Subject, String> names = new HashMap<>();
        Comparator<Figures> order = columns.get(column)
                .order(ascending, newest.figuresNanos())
                .thenComparing(row -> names.computeIfAbsent(row.subject(), Subjects::name));
        next.sort(Comparator.comparing(LiveRow::value, order));
        ShownLists.update(shown, next);
    }
}
