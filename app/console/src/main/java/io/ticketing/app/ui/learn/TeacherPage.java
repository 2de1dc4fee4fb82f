package io.ticketing.app.ui.learn;

import io.ticketing.app.drawing.DrawingBuilder;
import io.ticketing.app.drawing.Html;
import io.ticketing.app.drawing.ThemeColour;
import io.ticketing.app.scenario.Scenario;
import io.ticketing.app.scenario.run.ScenarioRun;
import io.ticketing.app.scenario.run.StepReport;
import io.ticketing.app.ui.kit.Charts;
import io.ticketing.app.ui.stage.Playhead;
import io.ticketing.app.ui.stage.StageRenderer;
import io.ticketing.app.words.Texts;
import java.util.List;
import java.util.Map;

/**
 * Renders lessons as one printable HTML file. Each lesson starts on a new page and lists every question with its answer
 * and a picture of the resulting lock state. Any thread may use this class.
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
    private static final Map<ThemeColour, String> COLOURS = Map.of(
            ThemeColour.SURFACE,
            "#fff",
            ThemeColour.TEXT,
            "#000",
            ThemeColour.MUTED,
            "#555",
            ThemeColour.LINE,
            "#ccc",
            ThemeColour.TRACK,
            "#ddd",
            ThemeColour.ACCENT,
            "#0550ae",
            ThemeColour.HELD,
            "#1f6f43",
            ThemeColour.WAITING,
            "#8a5300",
            ThemeColour.EXPIRED,
            "#6e4bb8",
            ThemeColour.ALARM,
            "#b42318");

    private final Texts texts = Texts.forPackageOf(TeacherPage.class);
    private final MatrixFormatter formatter = new MatrixFormatter();

    /** Returns the HTML in the current language. */
    String of(List<Scenario> lessons) {
        Html html = new Html(texts.text("page.title"), COLOURS, STYLE);
        lessons.forEach(lesson -> html.within("section", () -> lesson(html, lesson)));
        return html.done();
    }

    private void lesson(Html html, Scenario lesson) {
        html.text("h1", ScenarioTexts.translate(lesson.title()));
        html.text("p", ScenarioTexts.translate(lesson.explanation()));
        List<StepReport> reports = ScenarioRun.reportsOf(lesson);
        html.within("table", () -> {
            for (int done = 1; done <= reports.size(); done++) {
                row(html, lesson, reports.subList(0, done));
            }
        });
        html.text("h3", formatter.summary(lesson));
    }

    private void row(Html html, Scenario lesson, List<StepReport> done) {
        DrawingBuilder builder = new DrawingBuilder(270, 126, Charts.EM);
        StageRenderer.draw(
                builder,
                Playhead.after(
                        new ScenarioRun(lesson).scene(),
                        done.stream().map(StepReport::transitions).toList()));
        html.within("tr", () -> {
            html.within("td", () -> {
                html.text("b", formatter.question(done.getLast().step()));
                html.text("p", formatter.answer(done.getLast()));
            });
            html.within("td", () -> html.drawing(builder.build()));
        });
    }
}
