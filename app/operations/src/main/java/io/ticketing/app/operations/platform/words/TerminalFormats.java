package io.ticketing.app.operations.platform.words;

import java.time.Duration;
import java.util.Locale;

/**
 * The formats of the columns that commands print. Scripts may parse them, so a column keeps its unit and does not
 * follow changes of {@link Formats}.
 */
public final class TerminalFormats {
    private TerminalFormats() {}

    /** Formats a duration like "1800.0 s". */
    public static String seconds(long nanos) {
        return decimal(nanos / 1e9) + " s";
    }

    /** Formats a range like "1–600 s", or like "600 s" if its ends are equal. */
    public static String secondsRange(long shortest, long longest) {
        return (shortest == longest ? "" : shortest + "–") + longest + " s";
    }

    /** Formats a duration like "1,312 ms". */
    public static String millis(Duration length) {
        return String.format(Locale.ROOT, "%,d ms", length.toMillis());
    }

    /** Formats a number with one decimal. */
    public static String decimal(double number) {
        return String.format(Locale.ROOT, "%.1f", number);
    }
}
