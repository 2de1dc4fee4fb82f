package io.ticketing.app.drill;

import io.ticketing.app.words.Markup;
import io.ticketing.app.words.Texts;
import io.ticketing.history.Violation;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Locale;

/** Results for people, as a page that needs nothing else. */
public final class ReportHtml {
    private static final int LABEL_HEIGHT = 20;
    private static final int MOST_AXIS_LABELS = 10;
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
                h2::first-letter, th::first-letter { text-transform: uppercase } pre { overflow-x: auto }
                .sound, .undone { color: #1a7f37 } .unchecked { color: #9a6700 } .wrong, .fault, .outage { color: #cf222e }
                svg { fill: currentColor; font-size: 13px; overflow: visible } .grants { color: #4c8fdc } rect.outage { opacity: .15 }
                </style>
                """);
        Soundness soundness = Soundness.of(results);
        page.append("<h1>%s</h1><p>%s</p><p class=\"%s\">%s</p>"
                .formatted(
                        texts.text("page.title"),
                        when.truncatedTo(ChronoUnit.SECONDS),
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

    /** Grants in each tenth of a second, the fault, its end, and the outage. */
    private void strip(DrillResult result, StringBuilder page) {
        List<Integer> grants = result.grantsPerTenth();
        int most = Math.max(1, Collections.max(grants));
        page.append("<svg role=\"img\" aria-label=\"%s\" width=\"100%%\" height=\"%s\">"
                .formatted(texts.text("page.strip", most), STRIP_HEIGHT + 2 * LABEL_HEIGHT));
        Strip strip = new Strip(grants.size(), page);
        for (int tenth = 0; tenth < grants.size(); tenth++) {
            strip.bar(tenth, 0.8, grants.get(tenth) * (STRIP_HEIGHT - 10) / most, "grants");
        }
        result.firstGrantMillis().ifPresent(endMillis -> {
            double from = result.faultTenth() + (endMillis - result.outageMillis()) / 100;
            strip.bar(from, result.outageMillis() / 100, STRIP_HEIGHT, "outage");
            strip.label(from, 0, words.millis(result.outageMillis()), "outage");
        });
        strip.line(result.faultTenth(), "fault");
        result.undoneTenth().ifPresent(tenth -> strip.line(tenth, "undone"));
        int step = 10 * Math.ceilDiv(grants.size(), 10 * MOST_AXIS_LABELS);
        for (int tenth = result.faultTenth(); tenth < grants.size(); tenth += step) {
            strip.label(tenth, LABEL_HEIGHT + STRIP_HEIGHT, (tenth - result.faultTenth()) / 10 + " s", "axis");
        }
        page.append("</svg><p>%s %s</p>"
                .formatted(
                        texts.text("page.strip", most),
                        texts.text(result.undoneTenth().isPresent() ? "page.undone" : "page.fault")));
    }

    /** Places are tenths of a second, written as shares of the width, so that letters keep their shape in any window. */
    private record Strip(int tenths, StringBuilder page) {
        void bar(double from, double length, int height, String kind) {
            page.append("<rect class=\"%s\" x=\"%s\" y=\"%s\" width=\"%s\" height=\"%s\"/>"
                    .formatted(kind, share(from), LABEL_HEIGHT + STRIP_HEIGHT - height, share(length), height));
        }

        void line(int at, String kind) {
            bar(at, tenths / 400.0, STRIP_HEIGHT, kind);
        }

        void label(double from, int top, String text, String kind) {
            page.append("<text class=\"%s\" x=\"%s\" y=\"%s\" dy=\"1.1em\">%s</text>"
                    .formatted(kind, share(from), top, text));
        }

        private String share(double length) {
            return String.format(Locale.ROOT, "%.3f%%", 100 * length / tenths);
        }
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
