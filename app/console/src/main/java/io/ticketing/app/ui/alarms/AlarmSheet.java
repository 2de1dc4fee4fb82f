package io.ticketing.app.ui.alarms;

import io.ticketing.app.export.Cell;
import io.ticketing.app.export.Columns;
import io.ticketing.app.export.Sheet;
import io.ticketing.app.threshold.Alarm;
import io.ticketing.app.threshold.AlarmSubject;
import io.ticketing.app.threshold.Moment;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import java.util.List;

/** Alarms as a table to be exported. */
final class AlarmSheet {
    private AlarmSheet() {}

    static Sheet<Alarm> of(List<Alarm> alarms) {
        return new Columns<Alarm>()
                .with("started", alarm -> time(alarm.start()))
                .with("ended", alarm -> alarm.end().map(AlarmSheet::time).orElse(Cell.NOTHING))
                .with("threshold", alarm -> new Cell.Text(alarm.threshold().text()))
                .with(
                        "key",
                        alarm -> alarm.about() instanceof AlarmSubject.OfKey(Key key)
                                ? new Cell.Text(key.text())
                                : Cell.NOTHING)
                .with(
                        "node",
                        alarm -> alarm.about() instanceof AlarmSubject.OfNode(HostPort client)
                                ? new Cell.Text(client.toString())
                                : Cell.NOTHING)
                .with("worst", alarm -> new Cell.Fraction(alarm.worstInSeconds()))
                .over(alarms);
    }

    private static Cell time(Moment moment) {
        return new Cell.Time(moment.wallMillis());
    }
}
