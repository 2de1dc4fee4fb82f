package io.ticketing.app.console.views.cluster.drills;

import io.ticketing.app.drills.faults.Injection;
import io.ticketing.app.drills.reports.DrillReportFormatter;
import io.ticketing.app.drills.results.DrillRecord;
import io.ticketing.app.operations.columns.Columns;
import io.ticketing.app.operations.output.export.Cell;
import io.ticketing.app.operations.platform.words.Formats;
import java.time.Instant;
import java.util.stream.Collectors;

/** The columns of the list of finished drills. */
final class ResultColumns extends Columns<DrillRecord> {

    ResultColumns() {
        DrillReportFormatter words = DrillReportFormatter.LOCALIZED;
        field("time", kept -> new Cell.Time(kept.wallMillis())).shown("DATE", 150, (kept, _) -> date(kept));
        field(
                        "fault",
                        kept -> new Cell.Text(kept.result().faults().stream()
                                .map(each -> each.fault().label())
                                .collect(Collectors.joining("+"))))
                .shown("FAULT", 126, (kept, _) -> fault(kept))
                .essential();
        field("cluster", kept -> new Cell.Text(kept.setup().cluster()))
                .shown("CLUSTER", 140)
                .cutInMiddle();
        field("release", kept -> new Cell.Text(kept.release()))
                .shown("RELEASE", 80)
                .optional();
        field("outageMillis", kept -> new Cell.Fraction(kept.result().outageMillis()))
                .shown("GAP", 96, (kept, _) -> words.millis(kept.result().outageMillis()))
                .alignedRight()
                .essential();
        // This field is only exported. Beside the outage, it would read as a second number for the same thing.
        field("firstGrantMillis", kept -> Cell.whole(kept.result().firstGrantMillis()));
    }

    private static String date(DrillRecord kept) {
        return Formats.dateTime(Instant.ofEpochMilli(kept.wallMillis()));
    }

    private String fault(DrillRecord kept) {
        Injection injection = kept.result().injection();
        String action = DrillReportFormatter.LOCALIZED.action(injection.placed());
        if (!kept.result().otherFaults().isEmpty()) {
            return kept.result().faults().stream()
                    .map(each -> DrillReportFormatter.LOCALIZED.action(each.placed()))
                    .collect(Collectors.joining(" + "));
        }
        if (kept.combined()) {
            return texts().text("fault.combined", action);
        }
        return injection.onLeader() ? action : texts().text("fault.follower", action);
    }

    /** Summarizes a finished drill in one line: its date, its fault and the length of the outage. */
    String summary(DrillRecord kept) {
        return texts().text(
                        "summary",
                        date(kept),
                        fault(kept),
                        DrillReportFormatter.LOCALIZED.millis(kept.result().outageMillis()));
    }
}
