package io.ticketing.app.cli.inspect;

import io.ticketing.app.cli.base.terminal.Printer;
import io.ticketing.app.cli.base.terminal.TerminalText;
import io.ticketing.app.operations.columns.KeyColumns;
import io.ticketing.app.operations.columns.KeyStatus;
import io.ticketing.app.operations.recording.compare.AlignedState;
import io.ticketing.app.operations.recording.compare.KeyPair;
import io.ticketing.app.operations.recording.compare.KeyTotals;
import io.ticketing.app.operations.recording.compare.RecordingTotals;
import io.ticketing.app.operations.recording.compare.Totals;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.app.operations.settings.names.NamedFields;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeyText;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** Formats the comparison of two recordings as text or JSON. */
final class ComparisonReport {
    private static final int KEY_COLUMNS = 28;
    private static final String KEY_ROW = "%s %13s %11s %11s %11s %15s %15s";
    private static final int SIDE_COLUMNS = 36;

    private ComparisonReport() {}

    static void print(
            Printer out, RecordingTotals first, RecordingTotals second, List<KeyTotals> keys, NameLookup lookup) {
        out.line(row("", name(first), name(second)));
        out.line(row("length", seconds(first.lengthNanos() / 1_000_000), seconds(second.lengthNanos() / 1_000_000)));
        out.line(row("events", count(first.events()), count(second.events())));
        out.line(row("events not seen", count(first.missed()), count(second.missed())));
        out.line(row("grants", rate(first, Totals::grants), rate(second, Totals::grants)));
        out.line(row("answers T", rate(first, Totals::timeOuts), rate(second, Totals::timeOuts)));
        out.line(row("answers B", rate(first, Totals::busy), rate(second, Totals::busy)));
        out.line(row("expiries", rate(first, Totals::expiries), rate(second, Totals::expiries)));
        times(out, "wait p50", first, second, Totals::waitP50Millis);
        times(out, "wait p99", first, second, Totals::waitP99Millis);
        times(out, "hold p50", first, second, Totals::holdP50Millis);
        times(out, "hold p99", first, second, Totals::holdP99Millis);
        out.line("");
        int keyColumns = keyColumns(keys.stream().map(KeyTotals::key));
        out.line(String.format(
                KEY_ROW,
                TerminalText.padded("KEY", keyColumns),
                "GRANTS",
                "T",
                "B",
                "EXPIRED",
                "WAIT P99",
                "HOLD P99"));
        keys.forEach(key -> out.line(line(key, keyColumns) + service(key.key(), lookup)));
    }

    private static String service(Key key, NameLookup lookup) {
        return lookup.ofKey(key.text())
                .map(service -> " (" + service.name() + ")")
                .orElse("");
    }

    private static int keyColumns(Stream<Key> keys) {
        return TerminalText.widest(keys.map(KeyText::escaped), KEY_COLUMNS, KeyTable.MAX_KEY_COLUMNS);
    }

    private static String name(RecordingTotals recording) {
        String name = String.valueOf(recording.file().getFileName());
        return name.length() <= 18 ? name : "…" + name.substring(name.length() - 17);
    }

    private static String row(String name, String first, String second) {
        return String.format("%-22s %18s %18s", name, first, second).stripTrailing();
    }

    private static void times(
            Printer out, String name, RecordingTotals first, RecordingTotals second, ToLongFunction<Totals> millis) {
        out.line(row(name, seconds(millis.applyAsLong(first.all())), seconds(millis.applyAsLong(second.all()))));
    }

    private static String count(long number) {
        return Long.toString(number);
    }

    private static String seconds(long millis) {
        return String.format(Locale.ROOT, "%.3f s", millis / 1e3);
    }

    /** Formats a count with its rate per second, so that recordings of different lengths can be compared. */
    private static String rate(RecordingTotals recording, ToLongFunction<Totals> count) {
        long counted = count.applyAsLong(recording.all());
        double seconds = Math.max(1e-3, recording.lengthNanos() / 1e9);
        return String.format(Locale.ROOT, "%d, %.2f/s", counted, counted / seconds);
    }

    private static String line(KeyTotals key, int keyColumns) {
        Totals first = key.first();
        Totals second = key.second();
        return String.format(
                KEY_ROW,
                TerminalText.padded(KeyText.escaped(key.key()), keyColumns),
                change(count(first.grants()), count(second.grants())),
                change(count(first.timeOuts()), count(second.timeOuts())),
                change(count(first.busy()), count(second.busy())),
                change(count(first.expiries()), count(second.expiries())),
                change(shortSeconds(first.waitP99Millis()), shortSeconds(second.waitP99Millis())),
                change(shortSeconds(first.holdP99Millis()), shortSeconds(second.holdP99Millis())));
    }

    private static String shortSeconds(long millis) {
        return String.format(Locale.ROOT, "%.1fs", millis / 1e3);
    }

    private static String change(String first, String second) {
        return first.equals(second) ? first : first + "→" + second;
    }

    static Map<String, ?> json(RecordingTotals first, RecordingTotals second, List<KeyTotals> keys, NameLookup lookup) {
        Map<String, Object> object = new LinkedHashMap<>();
        object.put("first", json(first));
        object.put("second", json(second));
        object.put("keys", keys.stream().map(key -> json(key, lookup)).toList());
        return object;
    }

    private static Map<String, ?> json(KeyTotals key, NameLookup lookup) {
        Map<String, Object> object = new LinkedHashMap<>(NamedFields.json(key.key(), lookup));
        object.put("first", key.first());
        object.put("second", key.second());
        return object;
    }

    private static Map<String, ?> json(RecordingTotals recording) {
        Map<String, Object> object = new LinkedHashMap<>();
        object.put("file", recording.file().toString());
        object.put("lengthMillis", recording.lengthNanos() / 1_000_000);
        object.put("events", recording.events());
        object.put("missed", recording.missed());
        object.putAll(Printer.fields(recording.all()));
        return object;
    }

    /** Prints the state of the given keys in both recordings at one moment. */
    static void print(Printer out, AlignedState then, List<KeyPair> keys, NameLookup lookup) {
        int keyColumns = keyColumns(keys.stream().map(KeyPair::key));
        out.line(sides(keyColumns, "KEY", "FIRST", "SECOND", "DIFFERS"));
        keys.forEach(key -> out.line(sides(
                        keyColumns,
                        KeyText.escaped(key.key()),
                        side(key.first(), then.first().nowNanos()),
                        side(key.second(), then.second().nowNanos()),
                        String.join(", ", differences(key)))
                + service(key.key(), lookup)));
    }

    private static String sides(int keyColumns, String key, String first, String second, String differs) {
        return String.join(
                " ",
                TerminalText.padded(key, keyColumns),
                TerminalText.padded(first, SIDE_COLUMNS),
                TerminalText.padded(second, SIDE_COLUMNS),
                differs);
    }

    private static List<String> differences(KeyPair key) {
        return key.differences().stream()
                .map(difference -> difference.name().toLowerCase(Locale.ROOT))
                .toList();
    }

    private static String side(Optional<ReportedKey> key, long nowNanos) {
        return key.map(there -> {
                    String token = there.holder() == null
                            ? "-"
                            : Long.toUnsignedString(there.holder().fencingToken());
                    return KeyStatus.of(there, nowNanos).label() + " " + token + ", " + there.waiters() + " waiting";
                })
                .orElse("-");
    }

    static Map<String, ?> json(AlignedState then, KeyPair key, NameLookup lookup) {
        Map<String, Object> object = new LinkedHashMap<>();
        object.putAll(NamedFields.json(key.key(), lookup));
        object.put("differs", differences(key));
        key.first().map(KeyColumns.ALL.json(then.first(), lookup)).ifPresent(there -> object.put("first", there));
        key.second().map(KeyColumns.ALL.json(then.second(), lookup)).ifPresent(there -> object.put("second", there));
        return object;
    }
}
