package io.ticketing.app.drill;

import io.ticketing.history.OperationText;
import io.ticketing.history.Violation;
import java.time.Instant;
import java.util.Collections;
import java.util.List;

/** Results for people, as a page that needs nothing else. */
public final class ReportHtml {
    private static final int BAR_WIDTH = 6;
    private static final int STRIP_HEIGHT = 120;

    private ReportHtml() {}

    /** Of all runs, in order. */
    public static String of(List<DrillResult> results, Instant now) {
        StringBuilder page = new StringBuilder();
        page.append(
                """
                <!doctype html><html lang="en"><meta charset="utf-8"><title>Failover drill</title>
                <style>
                :root { color-scheme: light dark; font: 15px/1.5 system-ui, sans-serif }
                body { max-width: 60rem; margin: 2rem auto; padding: 0 1rem }
                th { text-align: left; padding-right: 2rem; font-weight: 500 } td, th { vertical-align: top }
                .sound { color: #1a7f37 } .unchecked { color: #9a6700 } .wrong { color: #cf222e } pre { overflow-x: auto }
                rect.grants { fill: #0969da } rect.fault { fill: #cf222e } rect.undone { fill: #1a7f37 }
                </style>
                """);
        page.append("<h1>Failover drill</h1><p>").append(now).append("</p>");
        page.append(verdict(Soundness.of(results)));
        table(ReportText.ENGLISH.summary(results), page);
        results.forEach(result -> append(result, page));
        page.append("<h2>Method</h2><p>")
                .append(escaped(ReportText.ENGLISH.method()))
                .append("</p></html>\n");
        return page.toString();
    }

    private static String verdict(Soundness soundness) {
        return switch (soundness) {
            case SOUND -> "<p class=\"sound\">Nothing was wrong.</p>";
            case UNCHECKED ->
                "<p class=\"unchecked\">No violation was found, but not everything could be checked; see the operations"
                        + " checked. A shorter drill or fewer workers leave less to check.</p>";
            case WRONG -> "<p class=\"wrong\">Something was wrong; see the violations.</p>";
        };
    }

    private static void append(DrillResult result, StringBuilder page) {
        page.append("<h2>").append(escaped(result.injection().fault().words())).append("</h2>");
        strip(result, page);
        table(ReportText.ENGLISH.lines(result), page);
        result.violations().forEach(violation -> append(violation, page));
    }

    private static void table(List<ReportText.Line> lines, StringBuilder page) {
        page.append("<table>");
        for (ReportText.Line line : lines) {
            page.append("<tr><th>%s</th><td>%s</td></tr>".formatted(escaped(line.name()), escaped(line.value())));
        }
        page.append("</table>");
    }

    /** Grants in each tenth of a second, and where the fault began. */
    private static void strip(DrillResult result, StringBuilder page) {
        List<Integer> grants = result.grantsPerTenth();
        int most = Math.max(1, Collections.max(grants));
        page.append("<svg role=\"img\" aria-label=\"grants in each tenth of a second\" width=\"%s\" height=\"%s\">"
                .formatted(grants.size() * BAR_WIDTH, STRIP_HEIGHT));
        bar(result.faultTenth(), STRIP_HEIGHT, "fault", page);
        result.undoneTenth().ifPresent(tenth -> bar(tenth, STRIP_HEIGHT, "undone", page));
        for (int i = 0; i < grants.size(); i++) {
            bar(i, grants.get(i) * (STRIP_HEIGHT - 10) / most, "grants", page);
        }
        page.append("</svg><p>Grants in each tenth of a second, ")
                .append(most)
                .append(" at most; the fault began at the red line")
                .append(result.undoneTenth().isPresent() ? ", and was undone at the green one" : "")
                .append(".</p>");
    }

    private static void bar(int tenth, int height, String kind, StringBuilder page) {
        page.append("<rect class=\"%s\" x=\"%s\" y=\"%s\" width=\"%s\" height=\"%s\"/>"
                .formatted(kind, tenth * BAR_WIDTH, STRIP_HEIGHT - height, BAR_WIDTH - 1, height));
    }

    private static void append(Violation violation, StringBuilder page) {
        long origin = violation.evidence().getFirst().callNanos();
        page.append("<h3 class=\"wrong\">")
                .append(escaped(violation.rule().title()))
                .append("</h3><p>")
                .append(escaped(violation.sentence()))
                .append("</p><pre>");
        violation.evidence().forEach(operation -> page.append(escaped(OperationText.line(operation, origin)))
                .append('\n'));
        page.append("</pre>");
    }

    private static String escaped(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
    }
}
