package io.ticketing.app.console.views.actions.audit;

import io.ticketing.app.operations.action.audit.AuditLine;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/**
 * One operator request in the audit file, with its latest known state.
 *
 * @param asked the line that was written just before the request was sent
 * @param last the request's newest line
 */
public record AuditRow(AuditLine asked, AuditLine last) {
    /** Groups the lines of an audit file by request, newest request first. */
    public static List<AuditRow> of(List<AuditLine> lines) {
        Map<String, AuditRow> rows = new LinkedHashMap<>();
        lines.forEach(
                line -> rows.merge(line.id(), new AuditRow(line, line), (row, _) -> new AuditRow(row.asked, line)));
        List<AuditRow> newestFirst = new ArrayList<>(rows.values());
        Collections.reverse(newestFirst);
        return newestFirst;
    }

    /** Returns the outcome as the file stores it, which is "unknown" if none was recorded. */
    public String outcome() {
        return last.stage() == AuditLine.Stage.INTENT ? "unknown" : last.outcome();
    }

    /** Returns when the request was sent, or empty if the file was edited by hand and has no valid time. */
    public OptionalLong wallMillis() {
        try {
            return OptionalLong.of(Instant.parse(asked.time()).toEpochMilli());
        } catch (DateTimeException | ArithmeticException unreadable) {
            return OptionalLong.empty();
        }
    }
}
