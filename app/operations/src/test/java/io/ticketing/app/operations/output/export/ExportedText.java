package io.ticketing.app.operations.output.export;

import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.time.ZoneId;
import java.util.List;

/** Formats tables as they would be written to a file. */
public final class ExportedText {
    private ExportedText() {}

    /** Returns the lines of the CSV, with times in the Berlin time zone. */
    public static List<String> csv(Sheet<?> sheet) {
        try {
            StringWriter text = new StringWriter();
            new SheetCsv(text, ZoneId.of("Europe/Berlin")).write(sheet);
            return List.of(text.toString().split("\r\n"));
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }
}
