package io.ticketing.app.ui.audit;

import io.ticketing.app.audit.AuditLine;
import io.ticketing.app.export.Cell;
import io.ticketing.app.export.Columns;
import io.ticketing.app.export.Rows;
import io.ticketing.app.export.Sheet;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.function.Function;

/** What operators did, as a table to be exported. */
final class AuditSheet {
    private AuditSheet() {}

    static Sheet<AuditRow> of(Rows<AuditRow> rows) {
        return new Columns<AuditRow>()
                .with("time", row -> time(row.asked().time()))
                .with("operator", asked(AuditLine::operator))
                .with("profile", asked(AuditLine::profile))
                .with("node", asked(AuditLine::node))
                .with("action", asked(AuditLine::action))
                .with("key", asked(AuditLine::key))
                .with(
                        "otherKeys",
                        row -> row.asked().otherKeys().isEmpty()
                                ? Cell.NOTHING
                                : new Cell.Texts(row.asked().otherKeys()))
                .with("tokenSeen", row -> token(row.asked().tokenSeen()))
                .with("tokenAfter", row -> token(row.last().tokenAfter()))
                .with("reason", asked(AuditLine::reason))
                .with(
                        "outcome",
                        row -> Cell.text(row.isOpen() ? "unknown" : row.last().outcome()))
                .with("detail", row -> Cell.text(row.last().detail()))
                .over(rows);
    }

    private static Function<AuditRow, Cell> asked(Function<AuditLine, String> value) {
        return row -> Cell.text(value.apply(row.asked()));
    }

    /** The file may have been edited by hand. */
    private static Cell time(String text) {
        try {
            return new Cell.Time(Instant.parse(text).toEpochMilli());
        } catch (DateTimeException unreadable) {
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
