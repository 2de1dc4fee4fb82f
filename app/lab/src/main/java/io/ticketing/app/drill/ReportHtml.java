package io.ticketing.app.drill;

import io.ticketing.app.words.Markup;
import io.ticketing.app.words.Texts;
import io.ticketing.history.Violation;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Locale;

/** Results for people, as a page that needs nothing else. */
public final class ReportHtml {
    private static final int BAR_WIDTH = 6;
    private static final int STRIP_HEIGHT = 120;

    private final ReportText words;
    private final Texts texts;

    private ReportHtml(ReportText words) {
        this.words = words;
        this.texts = words.texts();
    }

    /** Of all runs, in order, in the language of these words. */
    public static String of(List<DrillResult> results, Instant when, ReportText words) {
        return new ReportHtml(words).page(results, when);
    }

    private String page(List<DrillResult> results, Instant when) {
        StringBuilder page =
                new StringBuilder("<!doctype html><html lang=\"%s\"><meta charset=\"utf-8\"><title>%s</title>\n"
                        .formatted(texts.text("language"), texts.text("page.title")));
        page.append(
                """
                <style>
                :root { color-scheme: light dark; font: 15px/1.5 system-ui, sans-serif }
                body { max-width: 60rem; margin: 2rem auto; padding: 0 1rem }
                th { text-align: left; padding-right: 2rem; font-weight: 500 } td, th { vertical-align: top }
                .sound { color: #1a7f37 } .unchecked { color: #9a6700 } .wrong { color: #cf222e } pre { overflow-x: auto }
                rect.grants { fill: #0969da } rect.fault { fill: #cf222e } rect.undone { fill: #1a7f37 }
                </style>
                """);
        Soundness soundness = Soundness.of(results);
        page.append("<h1>%s</h1><p>%s</p><p class=\"%s\">%s</p>"
                .formatted(
                        texts.text("page.title"),
                        when,
                        soundness.name().toLowerCase(Locale.ROOT),
                        words.verdict(soundness)));
        table(words.summary(results), page);
        results.forEach(result -> append(result, page));
        page.append("<h2>%s</h2><p>".formatted(texts.text("page.method")))
                .append(Markup.escaped(words.method()))
                .append("</p></html>\n");
        return page.toString();
    }

    private void append(DrillResult result, StringBuilder page) {
        page.append("<h2>")
                .append(Markup.escaped(words.fault(result.injection())))
                .append("</h2>");
        strip(result, page);
        table(words.lines(result), page);
        result.violations().forEach(violation -> append(violation, page));
    }

    private static void table(List<ReportText.Line> lines, StringBuilder page) {
        page.append("<table>");
        for (ReportText.Line line : lines) {
            page.append("<tr><th>%s</th><td>%s</td></tr>"
                    .formatted(Markup.escaped(line.name()), Markup.escaped(line.value())));
        }
        page.append("</table>");
    }

    /** Grants in each tenth of a second, and where the fault began. */
    private void strip(DrillResult result, StringBuilder page) {
        List<Integer> grants = result.grantsPerTenth();
        int most = Math.max(1, Collections.max(grants));
        page.append(
                "<svg role=\"img\" aria-label=\"%s\" width=\"100%%\" height=\"%3$s\" viewBox=\"0 0 %2$s %3$s\" preserveAspectRatio=\"none\">"
                        .formatted(texts.text("page.strip", most), grants.size() * BAR_WIDTH, STRIP_HEIGHT));
        bar(result.faultTenth(), STRIP_HEIGHT, "fault", page);
        result.undoneTenth().ifPresent(tenth -> bar(tenth, STRIP_HEIGHT, "undone", page));
        for (int i = 0; i < grants.size(); i++) {
            bar(i, grants.get(i) * (STRIP_HEIGHT - 10) / most, "grants", page);
        }
        page.append("</svg><p>%s %s</p>"
                .formatted(
                        texts.text("page.strip", most),
                        texts.text(result.undoneTenth().isPresent() ? "page.undone" : "page.fault")));
    }

    private static void bar(int tenth, int height, String kind, StringBuilder page) {
        page.append("<rect class=\"%s\" x=\"%s\" y=\"%s\" width=\"%s\" height=\"%s\"/>"
                .formatted(kind, tenth * BAR_WIDTH, STRIP_HEIGHT - height, BAR_WIDTH - 1, height));
    }

    private void append(Violation violation, StringBuilder page) {

        page.append("<h3 class=\"wrong\">")
                .append(Markup.escaped(words.said(violation.rule().problem())))
                .append("</h3><p>")
                .append(Markup.escaped(words.said(violation.problem())))
                .append("</p><pre>");
        page.append(Markup.escaped(words.evidence(violation))).append("</pre>");
    }
}
