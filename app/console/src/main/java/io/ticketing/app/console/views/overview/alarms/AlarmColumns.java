package io.ticketing.app.console.views.overview.alarms;

import io.ticketing.app.operations.analysis.alarms.Alarm;
import io.ticketing.app.operations.analysis.alarms.AlarmFormatter;
import io.ticketing.app.operations.analysis.alarms.AlarmSubject;
import io.ticketing.app.operations.columns.Columns;
import io.ticketing.app.operations.output.export.Cell;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.protocol.HostPort;

/** The columns of the alarm table. */
public final class AlarmColumns extends Columns<Alarm> {

    public AlarmColumns(NameLookup lookup) {
        AlarmFormatter formatter = new AlarmFormatter();
        shown("ABOUT", 210, (alarm, _) -> formatter.subject(alarm, lookup))
                .styled("subject-cell")
                .essential()
                .cutInMiddle();
        shown("STATE", 80, (alarm, _) -> texts().text(alarm.isActive() ? "state.active" : "state.ended"))
                .essential();
        field("started", alarm -> time(alarm.start()))
                .shown("STARTED", 110, (alarm, now) -> formatter.timestamp(alarm.start(), now));
        field("ended", alarm -> alarm.end().map(AlarmColumns::time).orElse(Cell.NOTHING))
                .shown(
                        "ENDED",
                        110,
                        (alarm, now) -> alarm.end()
                                .map(end -> formatter.timestamp(end, now))
                                .orElse("–"));
        field("threshold", alarm -> new Cell.Text(alarm.threshold().text())).shown("THRESHOLD", 110);
        field("key", alarm -> alarm.about() instanceof AlarmSubject.OfKey of ? new Cell.OfKey(of.key()) : Cell.NOTHING);
        field(
                "node",
                alarm -> alarm.about() instanceof AlarmSubject.OfNode(HostPort client)
                        ? new Cell.Text(client.toString())
                        : Cell.NOTHING);
        field("worst", alarm -> new Cell.Fraction(alarm.worstInSeconds()))
                .shown("WORST", 100, (alarm, _) -> formatter.worst(alarm))
                .cutAtEnd();
        shown("LASTED", 90, formatter::duration).alignedRight();
        screenOrder("ABOUT", "STATE", "WORST", "THRESHOLD");
    }

    private static Cell time(ClockMapping reading) {
        return new Cell.Time(reading.nowWallMillis());
    }
}
