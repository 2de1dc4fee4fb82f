package io.ticketing.app.operations.output.export;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.ticketing.protocol.Key;
import java.io.IOException;
import java.io.StringWriter;
import java.io.Writer;
import java.time.ZoneId;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SheetsTest {
    private static final long SUMMER_MILLIS = 1_782_907_445_007L;

    private static Sheet<Cell> sheet(Cell... cells) {
        return new Sheet<Cell>(
                List.of(
                        new Sheet.Field<>("value", cell -> cell),
                        new Sheet.Field<>("second, \"quoted\"", _ -> new Cell.Whole(2))),
                RowSource.of(List.of(cells)));
    }

    private static String csv(String zone, Cell... cells) throws IOException {
        StringWriter text = new StringWriter();
        new SheetCsv(text, ZoneId.of(zone)).write(sheet(cells));
        return text.toString();
    }

    /** Writes a table with one row as CSV, and returns the text of its first cell. */
    private static String field(Cell cell) throws IOException {
        String line = csv("UTC", cell).split("\r\n", -1)[1];
        return line.substring(0, line.length() - ",2".length());
    }

    private static String json(Cell... cells) throws IOException {
        StringWriter text = new StringWriter();
        new JsonLinesWriter(ZoneId.of("Asia/Kolkata")).write(sheet(cells), text);
        return text.toString();
    }

    @Test
    void csvHasAHeaderAndCrLfLineEndings() throws IOException {
        assertThat(csv("UTC", new Cell.Text("a"), Cell.NOTHING))
                .isEqualTo("value,\"second, \"\"quoted\"\"\"\r\na,2\r\n,2\r\n");
    }

    @Test
    void textsWithCommasQuotesOrLineBreaksAreQuoted() throws IOException {
        assertThat(field(new Cell.Text("a,b"))).isEqualTo("\"a,b\"");
        assertThat(field(new Cell.Text("say \"x\""))).isEqualTo("\"say \"\"x\"\"\"");
        assertThat(field(new Cell.Text(" a "))).isEqualTo("\" a \"");
        assertThat(csv("UTC", new Cell.Text("a\r\nb"))).contains("\"a\r\nb\",2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"=1+1", "+1", "-1", "@SUM(A1)", "\tx", "\rx"})
    void textsThatLookLikeFormulasAreEscaped(String text) throws IOException {
        String quoted = text.startsWith("\t") || text.startsWith("\r") ? "\"'" + text + "\"" : "'" + text;
        assertThat(csv("UTC", new Cell.Text(text))).contains("\n" + quoted + ",2\r\n");
        assertThat(csv("UTC", new Cell.Texts(List.of(text, "b")))).contains("'" + text + " b");
    }

    @ParameterizedTest
    @ValueSource(strings = {"x;=1+1;", "x\t+1", "x,-1", "x\n@A1", "x\r=1", "x;\"=1\"", "x; =1", " =1", ";=1;=2,=3"})
    void noCellIsAFormulaWhereverASpreadsheetSplits(String text) throws IOException {
        String written = csv("UTC", new Cell.Text(text), new Cell.OfKey(Key.of(text.replaceAll("[ \r\n]", ";"))));

        assertThat(written.split("[,;\t\r\n]"))
                .noneMatch(cell -> cell.replace("\"", "").strip().matches("[=+@-].*"));
        assertThat(written.replace("'", "").replace("\"\"", "\"")).contains(text);
    }

    @Test
    void aTextWithASemicolonStaysOneCellAndChangesOnlyBeforeAFormula() throws IOException {
        assertThat(field(new Cell.Text("x;=1+1;"))).isEqualTo("\"x;'=1+1;\"");
        assertThat(field(new Cell.Text("a=1;b-2, @desk; +49 30"))).isEqualTo("\"a=1;b-2, @desk; +49 30\"");
    }

    @Test
    void aHashAtTheStartOfALineIsNotQuoted() throws IOException {
        assertThat(field(new Cell.Text("#1"))).isEqualTo("#1");
    }

    @Test
    void aFailedWriteIsAnIoException() throws IOException {
        Writer closed = Writer.nullWriter();
        closed.close();
        assertThatIOException().isThrownBy(() -> new SheetCsv(closed, ZoneId.of("UTC")).write(sheet()));
    }

    @Test
    void negativeNumbersAreNotEscaped() throws IOException {
        assertThat(field(new Cell.Whole(-12))).isEqualTo("-12");
        assertThat(field(new Cell.Fraction(-0.5))).isEqualTo("-0.5");
    }

    @Test
    void tokensArePlainUnsignedDigitsAndTextsInJson() throws IOException {
        assertThat(field(Cell.unsigned(-1))).isEqualTo("18446744073709551615");
        assertThat(json(Cell.unsigned(-1))).startsWith("{\"value\":\"18446744073709551615\",");
        assertThat(Cell.unsigned(0)).isEqualTo(Cell.NOTHING);
    }

    @ParameterizedTest
    @CsvSource({
        "UTC, 2026-07-01T12:04:05.007Z",
        "Europe/Berlin, 2026-07-01T14:04:05.007+02:00",
        "Asia/Kolkata, 2026-07-01T17:34:05.007+05:30"
    })
    void timesHaveTheOffsetOfTheirZone(String zone, String written) throws IOException {
        assertThat(csv(zone, new Cell.Time(SUMMER_MILLIS))).contains(written);
    }

    @Test
    void fractionsHaveAPointAndNoExponent() throws IOException {
        assertThat(field(new Cell.Fraction(1e-9))).isEqualTo("0");
        assertThat(field(new Cell.Fraction(12_345_678_901.25))).isEqualTo("12345678901.25");
        assertThat(field(new Cell.Fraction(100))).isEqualTo("100");
    }

    @Test
    void jsonHasOneObjectPerLineAndOmitsEmptyCells() throws IOException {
        assertThat(json(
                                new Cell.Text("=1 \"x\"\n"),
                                Cell.NOTHING,
                                new Cell.Texts(List.of("a", "b")),
                                new Cell.Flag(true),
                                new Cell.Fraction(0.25),
                                Cell.whole(OptionalLong.of(7)),
                                new Cell.Time(SUMMER_MILLIS))
                        .lines())
                .extracting(line -> line.replace(",\"second, \\\"quoted\\\"\":2", ""))
                .containsExactly(
                        "{\"value\":\"=1 \\\"x\\\"\\n\"}",
                        "{\"second, \\\"quoted\\\"\":2}",
                        "{\"value\":[\"a\",\"b\"]}",
                        "{\"value\":true}",
                        "{\"value\":0.25}",
                        "{\"value\":7}",
                        "{\"value\":\"2026-07-01T17:34:05.007+05:30\"}");
    }
}
