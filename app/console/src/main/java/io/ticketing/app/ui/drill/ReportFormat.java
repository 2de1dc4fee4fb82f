package io.ticketing.app.ui.drill;

import io.ticketing.app.drill.DrillRecord;
import io.ticketing.app.drill.DrillResult;
import io.ticketing.app.drill.ReportHtml;
import io.ticketing.app.drill.ReportJson;
import io.ticketing.app.drill.ReportJunit;
import io.ticketing.app.drill.ReportText;
import java.time.Instant;
import java.util.List;

/** How a result is saved; named as its files end. */
enum ReportFormat {
    HTML,
    JSON,
    XML;

    /** The page is in the console's language; what programs read is English. */
    String text(DrillRecord kept) {
        List<DrillResult> runs = List.of(kept.result());
        return switch (this) {
            case HTML -> ReportHtml.of(runs, Instant.ofEpochMilli(kept.wallMillis()), ReportText.SPOKEN);
            case JSON -> ReportJson.of(runs);
            case XML -> ReportJunit.of(runs);
        };
    }
}
