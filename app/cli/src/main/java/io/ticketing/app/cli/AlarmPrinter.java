package io.ticketing.app.cli;

import io.ticketing.app.names.NameTable;
import io.ticketing.app.names.NamedFields;
import io.ticketing.app.names.Names;
import io.ticketing.app.threshold.Alarm;
import io.ticketing.app.threshold.AlarmSubject;
import io.ticketing.app.threshold.AlarmWords;
import io.ticketing.app.threshold.Moment;
import io.ticketing.app.words.Formats;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Prints one line when an alarm starts and one when it ends. */
final class AlarmPrinter {
    private static final double NANOS_PER_SECOND = 1e9;

    private final AlarmWords words = new AlarmWords();
    private final Printer out;
    private final Names names;

    AlarmPrinter(Printer out, Names names) {
        this.names = names;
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
        Moment when = alarm.end().orElse(alarm.start());
        String lasted = alarm.end()
                .map(end -> ", for " + words.lasted(alarm, end.nanos()))
                .orElse("");
        return String.join(
                        "\t",
                        Formats.timeOfDay(when.wallMillis()),
                        alarm.stands() ? "started" : "ended",
                        alarm.threshold().text(),
                        words.about(alarm, NameTable.EMPTY),
                        words.worst(alarm) + lasted)
                + (alarm.about() instanceof AlarmSubject.OfKey(Key key)
                        ? NamedFields.behindLine(List.of(key), "", names).stripTrailing()
                        : "");
    }

    private Map<String, Object> json(Alarm alarm) {
        Map<String, Object> object = new LinkedHashMap<>();
        Moment when = alarm.end().orElse(alarm.start());
        object.put("time", Instant.ofEpochMilli(when.wallMillis()).toString());
        object.put("alarm", alarm.stands() ? "started" : "ended");
        object.put("number", alarm.number());
        object.put("threshold", alarm.threshold().text());
        switch (alarm.about()) {
            case AlarmSubject.OfKey(Key key) -> object.putAll(NamedFields.json(key, names));
            case AlarmSubject.OfNode(HostPort client) -> object.put("node", client.toString());
            case AlarmSubject.OfServer _ -> {}
        }
        object.put("worst", alarm.worstInSeconds());
        alarm.end()
                .ifPresent(end ->
                        object.put("seconds", (end.nanos() - alarm.start().nanos()) / NANOS_PER_SECOND));
        return object;
    }
}
