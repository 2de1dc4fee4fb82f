package io.ticketing.app.drills.reports;

import io.ticketing.app.drills.results.DrillResult;
import io.ticketing.app.drills.results.DrillVerdict;
import io.ticketing.app.operations.output.drawing.DrawingBuilder;
import io.ticketing.app.operations.output.drawing.Html;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.history.Violation;
import java.time.Instant;
import java.util.List;

/** Writes the results of drills as a self-contained HTML page. */
public final class ReportHtml {
    private static final double CHART_WIDTH = 900;
    private static final double CHART_HEIGHT = 160;
    private static final double CHART_EM = 13;

    private final DrillReportFormatter formatter;
    private final Texts texts;
    private final Html html;

    private ReportHtml(DrillReportFormatter formatter, Html html) {
        this.formatter = formatter;
        this.texts = formatter.texts();
        this.html = html;
    }

    /** Returns a page with all runs in the given order, in the language of {@code formatter}. */
    public static String of(List<DrillResult> results, Instant when, DrillReportFormatter formatter) {
        String title = formatter.texts().text("page.title");
        Html html = ReportPage.start(formatter.language(), title, "");
        html.text("h1", title);
        html.text("p", Formats.zonedDateTime(when));
        addRuns(html, results, formatter);
        return html.done();
    }

    /** Adds the verdict, the runs and the method to a page that {@link ReportPage} has started. */
    public static void addRuns(Html html, List<DrillResult> results, DrillReportFormatter formatter) {
        new ReportHtml(formatter, html).runs(results);
    }

    private void runs(List<DrillResult> results) {
        DrillVerdict verdict = DrillVerdict.of(results);
        html.text("p class=" + verdict, formatter.verdict(verdict));
        table(formatter.summary(results));
        results.forEach(this::run);
        html.text("h2", texts.text("page.method"));
        html.text("p", formatter.method());
    }

    private void run(DrillResult result) {
        html.text("h2", formatter.faults(result));
        chart(result);
        table(formatter.lines(result));
        result.violations().forEach(this::violation);
    }

    private void chart(DrillResult result) {
        DrawingBuilder builder = new DrawingBuilder(CHART_WIDTH, CHART_HEIGHT, CHART_EM);
        GrantChart chart = new GrantChart(builder, List.of(result), 1);
        chart.draw();
        chart.labelOutage(formatter.millis(result.outageMillis()));
        html.within("figure", () -> {
            html.drawing(builder.build());
            html.within("figcaption", () -> {
                html.text("span", texts.text("page.strip", GrantChart.peak(result)));
                html.text("span", markerLegend(result));
            });
        });
    }

    private String markerLegend(DrillResult result) {
        if (!result.otherFaults().isEmpty()) {
            return texts.text("page.several");
        }
        return texts.text(result.undoneTenth().isPresent() ? "page.undone" : "page.fault");
    }

    private void table(List<DrillReportFormatter.Line> lines) {
        html.within("table", () -> lines.forEach(this::row));
    }

    private void row(DrillReportFormatter.Line line) {
        html.within("tr", () -> {
            html.text("th", line.name());
            html.text("td", line.value());
        });
    }

    private void violation(Violation violation) {
        html.text(
                "h3 class=" + DrillVerdict.WRONG,
                formatter.localize(violation.rule().problem()));
        html.text("p", formatter.localize(violation.problem()));
        html.text("pre", formatter.evidence(violation));
    }
}
