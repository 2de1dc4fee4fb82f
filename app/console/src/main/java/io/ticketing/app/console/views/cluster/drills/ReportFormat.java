package io.ticketing.app.console.views.cluster.drills;

import io.ticketing.app.drills.reports.DrillReportFormatter;
import io.ticketing.app.drills.reports.ReportHtml;
import io.ticketing.app.drills.reports.ReportJson;
import io.ticketing.app.drills.reports.ReportJunit;
import io.ticketing.app.drills.results.DrillRecord;
import io.ticketing.app.drills.results.DrillResult;
import java.time.Instant;
import java.util.List;

/** The file formats of the report of a drill. Each name is also the file extension. */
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
