package io.ticketing.app.cli.inspect;

import io.ticketing.app.cli.base.terminal.Printer;
import io.ticketing.app.operations.analysis.alarms.Alarm;
import io.ticketing.app.operations.analysis.alarms.AlarmFormatter;
import io.ticketing.app.operations.analysis.alarms.AlarmSubject;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.app.operations.settings.names.NamedFields;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Prints one line when an alarm starts and one when it ends. */
final class AlarmPrinter {
    private static final double NANOS_PER_SECOND = 1e9;

    private final AlarmFormatter formatter = new AlarmFormatter();
    private final Printer out;
    private final NameLookup lookup;

    AlarmPrinter(Printer out, NameLookup lookup) {
        this.lookup = lookup;
        this.out = out;
    }

    void print(Alarm alarm) {
        if (out.isJson()) {
            out.document(json(alarm));
        } else {
            out.line(line(alarm));
        }
    }

    boolean isClosed() {
        return out.isClosed();
    }

    private String line(Alarm alarm) {
        ClockMapping when = alarm.end().orElse(alarm.start());
        String lasted = alarm.end()
                .map(end -> ", for " + formatter.duration(alarm, end.nowNanos()))
                .orElse("");
        return String.join(
                        "\t",
                        Formats.timeOfDay(when.nowWallMillis()),
                        alarm.isActive() ? "started" : "ended",
                        alarm.threshold().text(),
                        formatter.subject(alarm, NameTable.EMPTY),
                        formatter.worst(alarm) + lasted)
                + (alarm.about() instanceof AlarmSubject.OfKey(Key key)
                        ? NamedFields.extraColumns(List.of(key), "", lookup).stripTrailing()
                        : "");
    }

    private Map<String, Object> json(Alarm alarm) {
        Map<String, Object> object = new LinkedHashMap<>();
        ClockMapping when = alarm.end().orElse(alarm.start());
        object.put("time", Instant.ofEpochMilli(when.nowWallMillis()).toString());
        object.put("alarm", alarm.isActive() ? "started" : "ended");
        object.put("number", alarm.number());
        object.put("threshold", alarm.threshold().text());
        switch (alarm.about()) {
            case AlarmSubject.OfKey(Key key) -> object.putAll(NamedFields.json(key, lookup));
            case AlarmSubject.OfNode(HostPort client) -> object.put("node", client.toString());
            case AlarmSubject.OfServer _ -> {}
        }
        object.put("worst", alarm.worstInSeconds());
        alarm.end()
                .ifPresent(end ->
                        object.put("seconds", (end.nowNanos() - alarm.start().nowNanos()) / NANOS_PER_SECOND));
        return object;
    }
}
