package io.ticketing.app.console.views.overview;

import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingFormatter;
import io.ticketing.app.operations.columns.Columns;
import io.ticketing.app.operations.output.export.Cell;

/** The columns for exporting findings. */
final class FindingColumns extends Columns<Finding> {
    FindingColumns(FindingFormatter formatter) {
        field("kind", finding -> new Cell.Text(finding.kind().id()));
        field("severity", finding -> new Cell.Text(finding.severity().id()));
        field("subject", finding -> Cell.text(finding.subject()));
        field("clients", finding -> new Cell.Texts(FindingContacts.addresses(finding)));
        field("since", (finding, now) -> now.time(finding.sinceNanos()));
        field(
                "until",
                (finding, now) -> finding.isActive()
                        ? Cell.NOTHING
                        : now.time(finding.untilNanos().getAsLong()));
        field("summary", finding -> new Cell.Text(formatter.summary(finding)));
        field("advice", finding -> new Cell.Text(formatter.advice(finding)));
    }
}
