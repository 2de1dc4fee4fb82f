package io.ticketing.app.export;

import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/** Times by ISO 8601 to the millisecond, with the offset of a zone. */
public record IsoTimes(ZoneId zone) {
    private static final DateTimeFormatter ISO =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSXXX", Locale.ROOT);

    /** An instant in milliseconds since 1970. */
    public String text(long wallMillis) {
        return ISO.format(Instant.ofEpochMilli(wallMillis).atZone(zone));
    }
}
