package io.ticketing.app.ui.learn;

import io.ticketing.app.drawing.Ink;
import io.ticketing.app.drawing.Sketch;
import io.ticketing.app.drawing.Svg;
import io.ticketing.app.scenario.Scenario;
import io.ticketing.app.scenario.ScenarioRun;
import io.ticketing.app.scenario.StepReport;
import io.ticketing.app.teaching.StoryStage;
import io.ticketing.app.ui.kit.Charts;
import io.ticketing.app.ui.stage.StageDrawing;
import io.ticketing.app.words.Markup;
import io.ticketing.app.words.Texts;
import java.util.List;
import java.util.Map;

/** Lessons as one HTML file to print, each from a new sheet: every question with its answer and the stage after it. On any thread. */
final class TeacherPage {
    private static final String STYLE =
            """
        body { font: 11pt system-ui, sans-serif; max-width: 48em; margin: auto }
        section + section { break-before: page }
        table { border-collapse: collapse; width: 100% }
        tr { border-top: 1px solid #ccc; break-inside: avoid }
        td + td { width: 270px }
        """;

    /** For paper, whatever the theme of the screen. */
    private static final Map<Ink, String> COLOURS = Map.of(
            Ink.SURFACE,
            "#fff",
            Ink.TEXT,
            "#000",
            Ink.MUTED,
            "#555",
            Ink.LINE,
            "#ccc",
            Ink.TRACK,
            "#ddd",
            Ink.ACCENT,
            "#0550ae",
            Ink.HELD,
            "#1f6f43",
            Ink.WAITING,
            "#8a5300",
            Ink.EXPIRED,
            "#6e4bb8",
            Ink.ALARM,
            "#b42318");

    private final Texts texts = Texts.beside(TeacherPage.class);
    private final MatrixWords words = new MatrixWords();

    /** In the language of the moment. */
    String of(List<Scenario> lessons) {
        StringBuilder page = new StringBuilder("<!DOCTYPE html>\n<html lang=\"" + (Texts.isGerman() ? "de" : "en")
                        + "\"><meta charset=\"utf-8\">")
                .append(element("title", texts.text("page.title")))
                .append(element("style", STYLE));
        for (Scenario lesson : lessons) {
            page.append("<section>")
                    .append(element("h1", ScenarioTexts.said(lesson.title())))
                    .append(element("p", ScenarioTexts.said(lesson.explanation())))
                    .append("<table>");
            List<StepReport> reports = ScenarioRun.reportsOf(lesson);
            for (int done = 1; done <= reports.size(); done++) {
                page.append(row(lesson, reports.subList(0, done)));
            }
            page.append("</table>").append(element("h3", words.summary(lesson))).append("</section>\n");
        }
        return page.append("</html>\n").toString();
    }

    private String row(Scenario lesson, List<StepReport> done) {
        Sketch sketch = new Sketch(270, 126, Charts.EM);
        StageDrawing.draw(sketch, StoryStage.after(lesson, done));

        return "<tr><td>" + element("b", words.question(done.getLast().step()))
                + element("p", words.answer(done.getLast())) + "</td><td>" + new Svg(COLOURS).element(sketch.done())
                + "</td></tr>\n";
    }

    private static String element(String name, String text) {
        return "<" + name + ">" + Markup.escaped(text) + "</" + name + ">\n";
    }
}
