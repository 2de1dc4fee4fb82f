package io.ticketing.app.export;

import java.io.IOException;
import java.io.Writer;
import java.math.BigDecimal;
import java.time.ZoneId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;

/** Writes a table as JSON, an object a line; what is nothing is left out. */
final class JsonRows {
    private static final ObjectMapper JSON = JsonMapper.builder().build();

    private final IsoTimes zoned;

    JsonRows(ZoneId zone) {
        this.zoned = new IsoTimes(zone);
    }

    void write(Sheet<?> sheet, Writer to) throws IOException {
        List<String> names = sheet.names();
        sheet.forEach(row -> {
            to.write(JSON.writeValueAsString(object(names, row)));
            to.write('\n');
        });
    }

    private Map<String, Object> object(List<String> names, List<Cell> cells) {
        Map<String, Object> object = new LinkedHashMap<>();
        for (int i = 0; i < cells.size(); i++) {
            put(object, names.get(i), cells.get(i));
        }
        return object;
    }

    private void put(Map<String, Object> object, String name, Cell cell) {
        switch (cell) {
            case Cell.Nothing _ -> {}
            case Cell.Text(String text) -> object.put(name, text);
            case Cell.Texts(List<String> texts) -> object.put(name, texts);
            case Cell.Whole(long number) -> object.put(name, number);
            case Cell.Fraction(double number) -> object.put(name, new BigDecimal(Fractions.text(number)));
            case Cell.Unsigned(long number) -> object.put(name, Long.toUnsignedString(number));
            case Cell.Flag(boolean isSet) -> object.put(name, isSet);
            case Cell.Time(long wallMillis) -> object.put(name, zoned.text(wallMillis));
        }
    }
}
