package io.ticketing.app.cli;

import io.ticketing.app.export.KeySheet;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ObservedKey;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeyText;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Keys as lines of a table, and as JSON. */
final class KeyTable {
    private static final String FORMAT = "%s %-9s %9s %8s %9s %20s %s %s";

    private static final int KEY_COLUMNS = 32;
    private static final int ADDRESS_COLUMNS = 21;

    /** A longer key moves the rest of its own line, not of all lines. */
    static final int MOST_KEY_COLUMNS = 80;

    private final int keyColumns;
    private final boolean cuts;

    private KeyTable(int keyColumns, boolean cuts) {
        this.keyColumns = keyColumns;
        this.cuts = cuts;
    }

    /** Prints the table with nothing cut, so that a key can be searched for and copied. */
    static void print(Printer out, List<ObservedKey> keys, long nowNanos) {
        KeyTable table = new KeyTable(keyColumns(keys, MOST_KEY_COLUMNS), false);
        out.line(table.header());
        keys.forEach(key -> out.line(table.line(key, nowNanos)));
    }

    /** For a screen of so many columns: keys get the room that the other columns leave, and are cut there. */
    static KeyTable fitting(List<ObservedKey> keys, int columns) {
        int spare = columns - new KeyTable(KEY_COLUMNS, true).header().length();
        return new KeyTable(keyColumns(keys, KEY_COLUMNS + spare), true);
    }

    private static int keyColumns(List<ObservedKey> keys, int most) {
        return Columns.widest(keys.stream().map(key -> KeyText.escaped(key.key())), KEY_COLUMNS, most);
    }

    private String cell(String text, int columns) {
        return cuts ? Columns.left(text, columns) : Columns.padded(text, columns);
    }

    String header() {
        return String.format(
                FORMAT,
                Columns.left("KEY", keyColumns),
                "STATE",
                "LEFT",
                "WAITERS",
                "WAITING",
                "TOKEN",
                Columns.left("HOLDER", ADDRESS_COLUMNS),
                "ROW");
    }

    String line(ObservedKey key, long nowNanos) {
        ObservedHolder holder = key.holder();
        return String.format(
                Locale.ROOT,
                FORMAT,
                cell(KeyText.escaped(key.key()), keyColumns),
                KeySheet.state(key, nowNanos),
                holder == null ? "-" : seconds(Math.max(0, holder.leaseEndsNanos() - nowNanos)),
                key.waiters(),
                key.waiters() == 0 ? "-" : seconds(nowNanos - key.oldestWaiterSinceNanos()),
                holder == null ? "-" : Long.toUnsignedString(holder.fencingToken()),
                cell(holder == null ? "-" : holder.address(), ADDRESS_COLUMNS),
                key.lastRow());
    }

    private static String seconds(long nanos) {
        return String.format(Locale.ROOT, "%.1f s", nanos / 1e9);
    }

    static Map<String, ?> json(ObservedKey key, long nowNanos) {
        ObservedHolder holder = key.holder();
        Map<String, Object> object = new LinkedHashMap<>();
        object.put("key", key.key().text());
        object.put("state", KeySheet.state(key, nowNanos));
        if (holder != null) {
            object.put("fencingToken", Long.toUnsignedString(holder.fencingToken()));
            object.put("owner", Long.toUnsignedString(holder.owner()));
            object.put("connection", Long.toUnsignedString(holder.connection()));
            object.put("address", holder.address());
            object.put("leaseMillis", holder.leaseMillis());
            object.put("leaseRemainingMillis", Math.max(0, (holder.leaseEndsNanos() - nowNanos) / 1_000_000));
            object.put("wire", holder.wire().label());
        }
        object.put("waiters", key.waiters());
        object.put("lastRow", key.lastRow().name());
        if (!key.setKeys().isEmpty()) {
            object.put("setKeys", key.setKeys().stream().map(Key::text).toList());
        }
        return object;
    }
}
