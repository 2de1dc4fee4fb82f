package io.ticketing.app.operations.output.export;

import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/** Formats times as ISO 8601 with milliseconds and the offset of a time zone. */
public record IsoTimeFormatter(ZoneId zone) {
    private static final DateTimeFormatter ISO =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSXXX", Locale.ROOT);

    /** Formats a time that is given in milliseconds since 1970. */
    public String text(long wallMillis) {
        return ISO.format(Instant.ofEpochMilli(wallMillis).atZone(zone));
    }
}
