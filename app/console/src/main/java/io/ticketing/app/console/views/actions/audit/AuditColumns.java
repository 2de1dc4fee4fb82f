package io.ticketing.app.console.views.actions.audit;

import io.ticketing.app.operations.action.audit.AuditLine;
import io.ticketing.app.operations.columns.Columns;
import io.ticketing.app.operations.output.export.Cell;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.function.Function;

/** The columns of the audit table. */
public final class AuditColumns extends Columns<AuditRow> {

    /** Creates the columns, with titles in the current language. */
    public AuditColumns() {
        field("time", row -> time(row.asked().time()))
                .shown("time", 150, (row, _) -> localTime(row.asked().time()));
        field("operator", requestCell(AuditLine::operator))
                .shown("operator", 100)
                .cutAtEnd();
        field("profile", requestCell(AuditLine::profile))
                .shown("profile", 120)
                .optional()
                .cutAtEnd();
        field("node", requestCell(AuditLine::node))
                .shown("node", 130)
                .optional()
                .cutInMiddle();
        field("action", requestCell(AuditLine::action))
                .shown("action", 100, (row, _) -> texts().ofStored(
                                "stored.", row.asked().action()))
                .essential();
        field("key", requestCell(AuditLine::key))
                .shown("key", 190)
                .styled("key-cell")
                .essential()
                .cutInMiddle();
        field(
                "otherKeys",
                row -> row.asked().otherKeys().isEmpty()
                        ? Cell.NOTHING
                        : new Cell.Texts(row.asked().otherKeys()));
        field("tokenSeen", row -> token(row.asked().tokenSeen()))
                .shown("seen", 110)
                .styled("mono", "figure");
        field("tokenAfter", row -> token(row.last().tokenAfter()))
                .shown("after", 110)
                .styled("mono", "figure")
                .optional();
        field("reason", requestCell(AuditLine::reason)).shown("reason", 160).cutAtEnd();
        field(
                        "outcome",
                        row -> Cell.text(
                                row.hasNoOutcome() ? "unknown" : row.last().outcome()))
                .shown("outcome", 120, (row, _) -> outcome(row))
                .essential();
        field("detail", row -> Cell.text(row.last().detail()))
                .shown("detail", 220, (row, _) -> Texts.localized(row.last().detailAsProblem()))
                .optional()
                .cutAtEnd();
        screenOrder("time", "operator", "action", "key", "outcome", "seen", "after", "reason", "profile", "detail");
    }

    private String outcome(AuditRow row) {
        return row.hasNoOutcome()
                ? texts().text("open")
                : texts().ofStored("stored.", row.last().outcome());
    }

    private static String localTime(String text) {
        return time(text) instanceof Cell.Time(long millis) ? Formats.dateTime(Instant.ofEpochMilli(millis)) : text;
    }

    private static Function<AuditRow, Cell> requestCell(Function<AuditLine, String> value) {
        return row -> Cell.text(value.apply(row.asked()));
    }

    /** Parses a time, or keeps the text if it is invalid, because the file may have been edited by hand. */
    private static Cell time(String text) {
        try {
            return new Cell.Time(Instant.parse(text).toEpochMilli());
        } catch (DateTimeException | ArithmeticException unreadable) {
            return Cell.text(text);
        }
    }

    private static Cell token(String digits) {
        try {
            return digits.isEmpty() ? Cell.NOTHING : new Cell.Unsigned(Long.parseUnsignedLong(digits));
        } catch (NumberFormatException unreadable) {
            return new Cell.Text(digits);
        }
    }
}
