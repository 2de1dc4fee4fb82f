package io.ticketing.app.operations.output.export;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** The file format of an exported table. */
public enum TableFormat {
    /** CSV according to RFC 4180. */
    CSV("csv"),
    /** One JSON object per line. */
    JSON_LINES("jsonl");

    private final String extension;

    TableFormat(String extension) {
        this.extension = extension;
    }

    /** Returns the file extension, without the dot. */
    public String extension() {
        return extension;
    }

    /** Returns the format that the file name's extension indicates, if any. */
    public static Optional<TableFormat> of(String file) {
        return Arrays.stream(values())
                .filter(format -> file.toLowerCase(Locale.ROOT).endsWith("." + format.extension))
                .findFirst();
    }
}
