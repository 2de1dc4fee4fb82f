package io.ticketing.app.console.views.blocking.contention;

import io.ticketing.app.console.kit.ItemLists;
import io.ticketing.app.console.kit.LiveRow;
import io.ticketing.app.console.kit.RecentInteraction;
import io.ticketing.app.operations.analysis.InsightSnapshot;
import io.ticketing.app.operations.analysis.InsightSource;
import io.ticketing.app.operations.analysis.series.TimeWindow;
import io.ticketing.app.operations.analysis.statistics.contention.ContentionStatistics;
import io.ticketing.app.operations.settings.names.NameLookup;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;

/**
 * Holds the contention rows with their time window and sort order. Rows are updated in place and sorted once
 * per second, but never while the user interacts with the table. Use this class only on the JavaFX thread.
 */
public final class ContentionViewModel {

    private final InsightSource source;
    private final ObservableList<LiveRow<ContentionStatistics>> shown = FXCollections.observableArrayList();
    private final ContentionColumns columns;
    private final RecentInteraction interaction = new RecentInteraction();
    private final ObjectProperty<TimeWindow> window = new SimpleObjectProperty<>(TimeWindow.FIVE_MINUTES);
    private InsightSnapshot newest = InsightSnapshot.NONE;
    private List<LiveRow<ContentionStatistics>> rows = List.of();
    private String column = "WAITING";
    private boolean ascending;

    public ContentionViewModel(InsightSource source, NameLookup lookup) {
        this.source = source;
        this.columns = new ContentionColumns(lookup, () -> newest().query().window());
        window.addListener((_, _, next) -> source.query(query -> query.withWindow(next)));
    }

    /** Returns the rows in display order. */
    public ObservableList<LiveRow<ContentionStatistics>> shown() {
        return shown;
    }

    ContentionColumns columns() {
        return columns;
    }

    /** Returns the time window that the statistics cover. */
    public ObjectProperty<TimeWindow> windowProperty() {
        return window;
    }

    /** Returns the snapshot of the statistics that the table rows were built from. */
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
        interaction.note(nowNanos);
    }

    /** Takes the newest statistics if they match the selected time window. */
    public void tick(long nowNanos) {
        InsightSnapshot next = source.newest();
        boolean answers = next.query().window() == window.get();
        boolean anew = next.statisticsNanos() != newest.statisticsNanos()
                || next.query().window() != newest.query().window();
        if (answers && anew) {
            newest = next;
            take(next.rows(), nowNanos);
        } else if (answers) {
            newest = next;
        }
    }

    private void take(List<ContentionStatistics> figures, long nowNanos) {
        rows = LiveRow.updated(rows, figures, ContentionStatistics::key);
        if (!interaction.isRecent(nowNanos)) {
            order();
        }
    }

    /** Sorts the rows. Ties are broken by name, so that equal rows keep their positions. */
    private void order() {
        List<LiveRow<ContentionStatistics>> next = new ArrayList<>(rows);
        Comparator<ContentionStatistics> order =
                columns.get(column).order(ascending, newest.statisticsNanos()).thenComparing(ContentionStatistics::key);
        next.sort(Comparator.comparing(LiveRow::value, order));
        ItemLists.update(shown, next);
    }
}
