package io.ticketing.app.ui.alarms;

import io.ticketing.app.threshold.Alarm;
import io.ticketing.app.threshold.Alarms;
import io.ticketing.app.threshold.AlarmsSnapshot;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;
import org.jspecify.annotations.Nullable;

/** The alarms in their order: those that go on before those that ended, the newest first. On the JavaFX thread. */
public final class AlarmsViewModel {
    private final Alarms alarms;
    private final ObservableList<AlarmRow> shown = FXCollections.observableArrayList();
    private Map<Long, AlarmRow> rows = Map.of();
    private AlarmsSnapshot newest = AlarmsSnapshot.NONE;

    /** Shows none yet. */
    public AlarmsViewModel(Alarms alarms) {
        this.alarms = alarms;
    }

    /** The rows in their order; a row is the same as long as its alarm is known. */
    public ObservableList<AlarmRow> shown() {
        return shown;
    }

    /** What the rows were taken from. */
    public AlarmsSnapshot newest() {
        return newest;
    }

    /** Takes what is new. */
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
        Map<Long, AlarmRow> known = rows;
        rows = new HashMap<>();
        ordered.forEach(alarm -> rows.put(alarm.number(), rowOf(known.get(alarm.number()), alarm)));
        List<AlarmRow> order =
                ordered.stream().map(alarm -> rows.get(alarm.number())).toList();
        if (!order.equals(shown)) {
            shown.setAll(order);
        }
    }

    private static AlarmRow rowOf(@Nullable AlarmRow known, Alarm alarm) {
        if (known == null) {
            return new AlarmRow(alarm);
        }
        known.update(alarm);
        return known;
    }
}
