package io.ticketing.app.ui.alarms;

import io.ticketing.app.threshold.Alarm;
import io.ticketing.app.threshold.Alarms;
import io.ticketing.app.threshold.AlarmsSnapshot;
import io.ticketing.app.ui.kit.LiveRow;
import io.ticketing.app.ui.kit.ShownLists;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;

/** The alarms in their order: those that go on before those that ended, the newest first. On the JavaFX thread. */
public final class AlarmsViewModel {
    private final Alarms alarms;
    private final ObservableList<LiveRow<Alarm>> shown = FXCollections.observableArrayList();

    private AlarmsSnapshot newest = AlarmsSnapshot.NONE;

    /** Shows none yet. */
    public AlarmsViewModel(Alarms alarms) {
        this.alarms = alarms;
    }

    /** The rows in their order; a row is the same as long as its alarm is known. */
    public ObservableList<LiveRow<Alarm>> shown() {
        return shown;
    }

    /** What the rows were taken from. */
    public AlarmsSnapshot newest() {
        return newest;
    }

    /** Takes what is new. */
    @SuppressWarnings("ReferenceEquality") // An unchanged value is the same object, and a large one.
    public void tick() {
        AlarmsSnapshot next = alarms.newest();
        if (next != newest) {
            newest = next;
            take(next);
        }
    }

    private void take(AlarmsSnapshot next) {
        List<Alarm> ordered = new ArrayList<>(next.current());
        ordered.sort(Comparator.comparingLong(Alarm::number).reversed());
        ordered.addAll(next.ended());
        ShownLists.update(shown, LiveRow.updated(shown, ordered, Alarm::number));
    }
}
