package io.ticketing.app.operations.output.export;

import io.ticketing.protocol.Key;
import java.io.IOException;
import java.io.Writer;
import java.math.BigDecimal;
import java.time.ZoneId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;

/** Writes a table as JSON with one object per line. Empty cells are omitted. */
public final class JsonLinesWriter {
    private static final ObjectMapper JSON = JsonMapper.builder().build();

    private final IsoTimeFormatter zoned;

    /** Creates a writer that formats times in this zone. */
    public JsonLinesWriter(ZoneId zone) {
        this.zoned = new IsoTimeFormatter(zone);
    }

    <R> void write(Sheet<R> sheet, Writer to) throws IOException {
        sheet.source().forEach(row -> to.write(JSON.writeValueAsString(object(sheet, row, false)) + "\n"));
    }

    /**
     * Returns a row as the JSON output of commands contains it. Unlike an exported row, it includes the empty fields
     * that are marked as {@link Cell.Blank}.
     */
    public <R> Map<String, Object> commandJson(Sheet<R> sheet, R row) {
        return object(sheet, row, true);
    }

    private <R> Map<String, Object> object(Sheet<R> sheet, R row, boolean keepsBlanks) {
        Map<String, Object> object = new LinkedHashMap<>();
        for (Sheet.Field<R> field : sheet.fields()) {
            Cell cell = field.value().apply(row);
            if (keepsBlanks || !(cell instanceof Cell.Blank)) {
                put(object, field.name(), cell);
            }
        }
        return object;
    }

    private void put(Map<String, Object> object, String name, Cell cell) {
        switch (cell) {
            case Cell.Nothing _ -> {}
            case Cell.Blank(String inJson) -> object.put(name, inJson);
            case Cell.OfKey(Key key) -> object.put(name, key.text());
            case Cell.Span span -> object.put(name, span.millis());
            case Cell.Text(String text) -> object.put(name, text);
            case Cell.Texts(List<String> texts) -> object.put(name, texts);
            case Cell.Whole(long number) -> object.put(name, number);
            case Cell.Fraction(double number) -> object.put(name, new BigDecimal(DecimalFormatter.text(number)));
            case Cell.Unsigned(long number) -> object.put(name, Long.toUnsignedString(number));
            case Cell.Flag(boolean isSet) -> object.put(name, isSet);
            case Cell.Time(long wallMillis) -> object.put(name, zoned.text(wallMillis));
        }
    }
}
