package io.ticketing.app.ui.drill;

import io.ticketing.app.drill.DrillRecord;
import io.ticketing.app.drill.DrillReportFormatter;
import io.ticketing.app.drill.DrillResult;
import io.ticketing.app.drill.ReportHtml;
import io.ticketing.app.drill.ReportJson;
import io.ticketing.app.drill.ReportJunit;
import java.time.Instant;
import java.util.List;

/** The file formats of the report of a drill (a failover test). Each name is also the file extension. */
enum ReportFormat {
    HTML,
    JSON,
    XML;

    /** Returns the report. HTML uses the console's language, and the machine-readable formats use English. */
    String text(DrillRecord kept) {
        List<DrillResult> runs = List.of(kept.result());
        return switch (this) {
            case HTML -> ReportHtml.of(runs, Instant.ofEpochMilli(kept.wallMillis()), DrillReportFormatter.LOCALIZED);
            case JSON -> ReportJson.of(runs);
            case XML -> ReportJunit.of(runs);
        };
    }
}
