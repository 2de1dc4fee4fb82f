package io.ticketing.app.console.views.overview.alarms;

import io.ticketing.app.console.kit.ItemLists;
import io.ticketing.app.console.kit.LiveRow;
import io.ticketing.app.operations.analysis.alarms.Alarm;
import io.ticketing.app.operations.analysis.alarms.AlarmSource;
import io.ticketing.app.operations.analysis.alarms.AlarmsSnapshot;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;

/**
 * Sorts the alarms for display: active alarms before ended ones, each newest first. Use it only on the JavaFX thread.
 */
public final class AlarmsViewModel {
    private final AlarmSource source;
    private final ObservableList<LiveRow<Alarm>> shown = FXCollections.observableArrayList();

    private AlarmsSnapshot newest = AlarmsSnapshot.NONE;

    public AlarmsViewModel(AlarmSource source) {
        this.source = source;
    }

    /** Returns the rows in display order. An alarm keeps the same row object for as long as the alarm is known. */
    public ObservableList<LiveRow<Alarm>> shown() {
        return shown;
    }

    /** Returns the snapshot of the alarms that the table rows were built from. */
    public AlarmsSnapshot newest() {
        return newest;
    }

    /** Updates the rows if there is a new snapshot. */
    @SuppressWarnings("ReferenceEquality") // The snapshot is large, and is the same object while unchanged.
    public void tick() {
        AlarmsSnapshot next = source.newest();
        if (next != newest) {
            newest = next;
            take(next);
        }
    }

    private void take(AlarmsSnapshot next) {
        List<Alarm> ordered = new ArrayList<>(next.current());
        ordered.sort(Comparator.comparingLong(Alarm::number).reversed());
        ordered.addAll(next.ended());
        ItemLists.update(shown, LiveRow.updated(shown, ordered, Alarm::number));
    }
}
