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

/**
 * Renders lessons as one printable HTML file. Each lesson starts on a new page and lists every question with its answer
 * and the resulting stage. Any thread may use this class.
 */
final class TeacherPage {
    private static final String STYLE =
            """
        body { font: 11pt system-ui, sans-serif; max-width: 48em; margin: auto }
        section + section { break-before: page }
        table { border-collapse: collapse; width: 100% }
        tr { border-top: 1px solid #ccc; break-inside: avoid }
        td + td { width: 270px }
        """;

    /** The colors for paper, which do not depend on the screen's theme. */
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

    /** Returns the HTML in the current language. */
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
