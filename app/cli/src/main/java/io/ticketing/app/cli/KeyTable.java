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
    private static final String FORMAT = "%s %-9s %9s %8s %9s %s";

    private static final int KEY_COLUMNS = 32;
    private static final int LEAST_KEY_COLUMNS = 8;
    private static final int TOKEN_COLUMNS = 20;
    private static final int ADDRESS_COLUMNS = 21;

    /** A longer key moves the rest of its own line, not of all lines. */
    static final int MOST_KEY_COLUMNS = 80;

    private final int keyColumns;
    private final int tokenColumns;
    private final boolean hasHolder;
    private final boolean cuts;

    private KeyTable(int keyColumns, int tokenColumns, boolean hasHolder, boolean cuts) {
        this.keyColumns = keyColumns;
        this.tokenColumns = tokenColumns;
        this.hasHolder = hasHolder;
        this.cuts = cuts;
    }

    /** Prints the table with nothing cut, so that a key can be searched for and copied. */
    static void print(Printer out, List<ObservedKey> keys, long nowNanos) {
        KeyTable table = new KeyTable(keyColumns(keys, KEY_COLUMNS, MOST_KEY_COLUMNS), TOKEN_COLUMNS, true, false);
        out.line(table.header());
        keys.forEach(key -> out.line(table.line(key, nowNanos)));
    }

    /**
     * For a screen of so many columns: keys get the room that the other columns leave, and are cut there. A narrow screen
     * does without holder and row, so that tokens stay whole.
     */
    static KeyTable fitting(List<ObservedKey> keys, int columns) {
        int tokens = TerminalText.widest(keys.stream().map(KeyTable::token), "TOKEN".length(), TOKEN_COLUMNS);
        boolean hasHolder = columns - besideKey(tokens, true) >= keyColumns(keys, LEAST_KEY_COLUMNS, KEY_COLUMNS);
        int room = columns - besideKey(tokens, hasHolder);
        return new KeyTable(
                keyColumns(keys, Math.clamp(room, LEAST_KEY_COLUMNS, KEY_COLUMNS), room), tokens, hasHolder, true);
    }

    private static int besideKey(int tokenColumns, boolean hasHolder) {
        return new KeyTable(KEY_COLUMNS, tokenColumns, hasHolder, true).header().length() - KEY_COLUMNS;
    }

    private static int keyColumns(List<ObservedKey> keys, int least, int most) {
        return TerminalText.widest(keys.stream().map(key -> KeyText.escaped(key.key())), least, most);
    }

    private String cell(String text, int columns) {
        return cuts ? TerminalText.left(text, columns) : TerminalText.padded(text, columns);
    }

    String header() {
        return String.format(
                FORMAT,
                cell("KEY", keyColumns),
                "STATE",
                "LEFT",
                "WAITERS",
                "WAITING",
                lastCells("TOKEN", "HOLDER", "ROW"));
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
                lastCells(token(key), holder == null ? "-" : holder.address(), String.valueOf(key.lastRow())));
    }

    private String lastCells(String token, String address, String row) {
        String aligned = " ".repeat(tokenColumns - token.length()) + token;
        return hasHolder ? String.join(" ", aligned, cell(address, ADDRESS_COLUMNS), row) : aligned;
    }

    private static String token(ObservedKey key) {
        ObservedHolder holder = key.holder();
        return holder == null ? "-" : Long.toUnsignedString(holder.fencingToken());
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
