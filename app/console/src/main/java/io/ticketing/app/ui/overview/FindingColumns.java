package io.ticketing.app.ui.overview;

import io.ticketing.app.diagnosis.Finding;
import io.ticketing.app.diagnosis.FindingWords;
import io.ticketing.app.export.Cell;
import io.ticketing.app.table.Columns;

/** The columns for exporting findings. */
final class FindingColumns extends Columns<Finding> {
    FindingColumns(FindingWords words) {
        field("kind", finding -> new Cell.Text(finding.kind().id()));
        field("severity", finding -> new Cell.Text(finding.severity().id()));
        field("subject", finding -> Cell.text(finding.subject()));
        field("clients", finding -> new Cell.Texts(Callees.addresses(finding)));
        field("since", (finding, now) -> now.time(finding.sinceNanos()));
        field(
                "until",
                (finding, now) -> finding.stands()
                        ? Cell.NOTHING
                        : now.time(finding.untilNanos().getAsLong()));
        field("summary", finding -> new Cell.Text(words.summary(finding)));
        field("advice", finding -> new Cell.Text(words.advice(finding)));
    }
}
