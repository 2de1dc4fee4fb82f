package io.ticketing.app.ui.alarms;

import io.ticketing.app.threshold.Alarm;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.value.ObservableValue;

/** A row of the table; belongs to its alarm. A plain object: cells read it again on the pulse. */
public final class AlarmRow {
    private final ReadOnlyObjectWrapper<AlarmRow> self = new ReadOnlyObjectWrapper<>(this);
    private Alarm alarm;

    AlarmRow(Alarm alarm) {
        this.alarm = alarm;
    }

    /** As last judged. */
    public Alarm alarm() {
        return alarm;
    }

    void update(Alarm next) {
        alarm = next;
    }

    ObservableValue<AlarmRow> self() {
        return self;
    }
}
