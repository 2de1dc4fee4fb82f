package io.ticketing.app.drill;

import io.ticketing.app.drawing.Html;
import io.ticketing.app.drawing.ThemeColour;
import io.ticketing.app.words.Texts;
import io.ticketing.history.Violation;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;

/** Writes the results of drills as a self-contained HTML page. */
public final class ReportHtml {
    /** The system colours Canvas and CanvasText follow the browser's light or dark theme; the others suit both. */
    private static final Map<ThemeColour, String> COLOURS = Map.of(
            ThemeColour.SURFACE, "Canvas",
            ThemeColour.TEXT, "CanvasText",
            ThemeColour.ACCENT, "#4c8fdc",
            ThemeColour.HELD, "#1a7f37",
            ThemeColour.WAITING, "#9a6700",
            ThemeColour.ALARM, "#cf222e");

    private static final String STYLE =
            """
            :root { color-scheme: light dark; font: 15px/1.5 system-ui, sans-serif }
            body { max-width: 60rem; margin: 2rem auto; padding: 0 1rem }
            th { text-align: left; padding-right: 2rem; font-weight: 500 } td, th { vertical-align: top }
            h2::first-letter, th::first-letter { text-transform: uppercase } pre { overflow-x: auto }
            .SOUND { color: var(--HELD) } .UNCHECKED { color: var(--WAITING) } .WRONG { color: var(--ALARM) }
            figure { margin: 0 0 1rem } svg { width: 100%; height: auto; overflow: visible }
            """;

    private final DrillReportFormatter formatter;
    private final Texts texts;
    private final Html html;

    private ReportHtml(DrillReportFormatter formatter) {
        this.formatter = formatter;
        this.texts = formatter.texts();
        this.html = new Html(formatter.language(), texts.text("page.title"), COLOURS, STYLE);
    }

    /** Returns a page with all runs in the given order, in the language of {@code formatter}. */
    public static String of(List<DrillResult> results, Instant when, DrillReportFormatter formatter) {
        return new ReportHtml(formatter).page(results, when);
    }

    private String page(List<DrillResult> results, Instant when) {
        DrillVerdict verdict = DrillVerdict.of(results);
        html.text("h1", texts.text("page.title"));
        html.text("p", when.truncatedTo(ChronoUnit.SECONDS).toString());
        html.text("p class=" + verdict, formatter.verdict(verdict));
        table(formatter.summary(results));
        results.forEach(this::run);
        html.text("h2", texts.text("page.method"));
        html.text("p", formatter.method());
        return html.done();
    }

    private void run(DrillResult result) {
        html.text("h2", formatter.faults(result));
        chart(result);
        table(formatter.lines(result));
        result.violations().forEach(this::violation);
    }

    private void chart(DrillResult result) {
        ReportChart chart = new ReportChart(result, formatter);
        html.within("figure", () -> {
            html.drawing(chart.draw());
            html.within("figcaption", () -> {
                html.text("span", texts.text("page.strip", chart.peak()));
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
