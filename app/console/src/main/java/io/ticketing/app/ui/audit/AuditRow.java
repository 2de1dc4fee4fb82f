package io.ticketing.app.ui.audit;

import io.ticketing.app.audit.AuditLine;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * One request of an operator with the newest of what is known of it.
 *
 * @param asked when it was about to be sent
 * @param last its newest line
 */
public record AuditRow(AuditLine asked, AuditLine last) {
    /** Of the lines of a file, newest request first. */
    public static List<AuditRow> of(List<AuditLine> lines) {
        Map<String, AuditRow> rows = new LinkedHashMap<>();
        lines.forEach(
                line -> rows.merge(line.id(), new AuditRow(line, line), (row, _) -> new AuditRow(row.asked, line)));
        List<AuditRow> newestFirst = new ArrayList<>(rows.values());
        Collections.reverse(newestFirst);
        return newestFirst;
    }

    /** Whether nothing was written down of what became of it. */
    boolean isOpen() {
        return last.stage() == AuditLine.Stage.INTENT;
    }
}
