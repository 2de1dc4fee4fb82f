package io.ticketing.app.console.views.cluster.drills;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.console.testing.HeadlessBrowser;
import io.ticketing.app.drills.reports.DrillReportFormatter;
import io.ticketing.app.drills.reports.ReportHtml;
import io.ticketing.app.drills.run.DrillStories;
import io.ticketing.app.operations.platform.words.Formats;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Opens the report of a drill in a browser, and takes its screenshot for the manual. */
class DrillReportTest {
    @Test
    @Tag("pictures")
    void theOutageIsShadedAndNamedWhereItWas(@TempDir Path folder) throws Exception {
        String page = ReportHtml.of(
                List.of(DrillStories.withoutViolations()),
                Instant.parse("2025-12-01T12:00:00.123Z"),
                DrillReportFormatter.ENGLISH);

        String document =
                HeadlessBrowser.render(Files.writeString(folder.resolve("drill.html"), page), "drill-report", 920);

        // The chart shows 14 s in 900 pixels, and the outage starts 1.992 s into it and lasts 1.012 s.
        assertThat(document)
                .contains(
                        "<rect x=\"128.06\" y=\"23.66\" width=\"65.06\"",
                        DrillReportFormatter.ENGLISH.millis(1_012.0) + "</text>",
                        Formats.zonedDateTime(Instant.parse("2025-12-01T12:00:00Z")));
    }
}
