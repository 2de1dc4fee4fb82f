package io.ticketing.app.export;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** As what something is written. */
public enum Format {
    /** A table, by RFC 4180. */
    CSV("csv"),
    /** A table, an object a line. */
    JSON_LINES("jsonl");

    private final String extension;

    Format(String extension) {
        this.extension = extension;
    }

    /** What a file's name ends with, without the dot. */
    public String extension() {
        return extension;
    }

    /** Of a file with this name, if that says. */
    public static Optional<Format> of(String file) {
        return Arrays.stream(values())
                .filter(format -> file.toLowerCase(Locale.ROOT).endsWith("." + format.extension))
                .findFirst();
    }
}
