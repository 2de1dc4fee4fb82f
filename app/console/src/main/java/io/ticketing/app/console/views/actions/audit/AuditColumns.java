package io.ticketing.app.console.views.actions.audit;

import io.ticketing.app.operations.action.audit.AuditLine;
import io.ticketing.app.operations.columns.Columns;
import io.ticketing.app.operations.output.export.Cell;
import java.util.OptionalLong;
import java.util.function.Function;

/** The fields of the audit file's export. */
public final class AuditColumns extends Columns<AuditRow> {
    /** Creates the columns. */
    public AuditColumns() {
        field("time", AuditColumns::time);
        field("operator", requestCell(AuditLine::operator));
        field("profile", requestCell(AuditLine::profile));
        field("node", row -> Cell.text(row.last().node()));
        field("action", requestCell(AuditLine::action));
        field("key", requestCell(AuditLine::key));
        field(
                "otherKeys",
                row -> row.asked().otherKeys().isEmpty()
                        ? Cell.NOTHING
                        : new Cell.Texts(row.asked().otherKeys()));
        field("tokenSeen", row -> token(row.asked().tokenSeen()));
        field("tokenAfter", row -> token(row.last().tokenAfter()));
        field("reason", requestCell(AuditLine::reason));
        field("outcome", row -> Cell.text(row.outcome()));
        field("detail", row -> Cell.text(row.last().detail()));
        field("holder", requestCell(AuditLine::holder));
    }

    private static Function<AuditRow, Cell> requestCell(Function<AuditLine, String> value) {
        return row -> Cell.text(value.apply(row.asked()));
    }

    private static Cell time(AuditRow row) {
        OptionalLong millis = row.wallMillis();
        return millis.isPresent()
                ? new Cell.Time(millis.getAsLong())
                : Cell.text(row.asked().time());
    }

    private static Cell token(String digits) {
        try {
            return digits.isEmpty() ? Cell.NOTHING : new Cell.Unsigned(Long.parseUnsignedLong(digits));
        } catch (NumberFormatException unreadable) {
            return new Cell.Text(digits);
        }
    }
}
