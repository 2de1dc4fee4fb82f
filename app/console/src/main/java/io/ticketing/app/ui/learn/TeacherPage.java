package io.ticketing.app.ui.learn;

import io.ticketing.app.drawing.Html;
import io.ticketing.app.drawing.Ink;
import io.ticketing.app.drawing.Sketch;
import io.ticketing.app.scenario.Scenario;
import io.ticketing.app.scenario.ScenarioRun;
import io.ticketing.app.scenario.StepReport;
import io.ticketing.app.teaching.StoryStage;
import io.ticketing.app.ui.kit.Charts;
import io.ticketing.app.ui.stage.StageDrawing;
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
        Html html = new Html(texts.text("page.title"), COLOURS, STYLE);
        lessons.forEach(lesson -> html.within("section", () -> lesson(html, lesson)));
        return html.done();
    }

    private void lesson(Html html, Scenario lesson) {
        html.text("h1", ScenarioTexts.said(lesson.title()));
        html.text("p", ScenarioTexts.said(lesson.explanation()));
        List<StepReport> reports = ScenarioRun.reportsOf(lesson);
        html.within("table", () -> {
            for (int done = 1; done <= reports.size(); done++) {
                row(html, lesson, reports.subList(0, done));
            }
        });
        html.text("h3", words.summary(lesson));
    }

    private void row(Html html, Scenario lesson, List<StepReport> done) {
        Sketch sketch = new Sketch(270, 126, Charts.EM);
        StageDrawing.draw(sketch, StoryStage.after(lesson, done));
        html.within("tr", () -> {
            html.within("td", () -> {
                html.text("b", words.question(done.getLast().step()));
                html.text("p", words.answer(done.getLast()));
            });
            html.within("td", () -> html.drawing(sketch.done()));
        });
    }
}
