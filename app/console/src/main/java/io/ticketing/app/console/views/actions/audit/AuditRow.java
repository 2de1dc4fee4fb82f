package io.ticketing.app.console.views.actions.audit;

import io.ticketing.app.operations.action.audit.AuditLine;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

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

    /** Returns whether no outcome was recorded for the request. */
    boolean hasNoOutcome() {
        return last.stage() == AuditLine.Stage.INTENT;
    }
}
