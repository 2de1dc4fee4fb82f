package io.ticketing.app.ui.alarms;

import io.ticketing.app.export.Cell;
import io.ticketing.app.names.Names;
import io.ticketing.app.table.Columns;
import io.ticketing.app.threshold.Alarm;
import io.ticketing.app.threshold.AlarmSubject;
import io.ticketing.app.threshold.AlarmWords;
import io.ticketing.app.threshold.Moment;
import io.ticketing.protocol.HostPort;

/** The columns of the alarm table. */
public final class AlarmColumns extends Columns<Alarm> {

    public AlarmColumns(Names names) {
        AlarmWords words = new AlarmWords();
        shown("ABOUT", 210, (alarm, _) -> words.about(alarm, names)).styled("subject-cell");
        field("started", alarm -> time(alarm.start()))
                .shown("STARTED", 110, (alarm, now) -> words.when(alarm.start(), now));
        field("ended", alarm -> alarm.end().map(AlarmColumns::time).orElse(Cell.NOTHING))
                .shown("ENDED", 110, (alarm, now) -> alarm.end()
                        .map(end -> words.when(end, now))
                        .orElseGet(() -> texts().text("state.going")));
        field("threshold", alarm -> new Cell.Text(alarm.threshold().text())).shown("THRESHOLD", 110);
        field("key", alarm -> alarm.about() instanceof AlarmSubject.OfKey of ? new Cell.OfKey(of.key()) : Cell.NOTHING);
        field(
                "node",
                alarm -> alarm.about() instanceof AlarmSubject.OfNode(HostPort client)
                        ? new Cell.Text(client.toString())
                        : Cell.NOTHING);
        field("worst", alarm -> new Cell.Fraction(alarm.worstInSeconds()))
                .shown("WORST", 100, (alarm, _) -> words.worst(alarm));
        shown("LASTED", 90, words::lasted).figure();
        screenOrder("ABOUT", "WORST", "THRESHOLD");
    }

    private static Cell time(Moment moment) {
        return new Cell.Time(moment.wallMillis());
    }
}
