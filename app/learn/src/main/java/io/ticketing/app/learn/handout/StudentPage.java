package io.ticketing.app.learn.handout;

import io.ticketing.app.learn.lessons.run.StepReport;
import io.ticketing.app.learn.stage.Playhead;
import io.ticketing.app.operations.output.drawing.Html;
import io.ticketing.app.operations.platform.words.Markup;
import io.ticketing.app.operations.platform.words.Texts;
import java.net.URI;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Renders the page on which students step through the lessons. Every picture is drawn in advance, and the page's script
 * only chooses the slide to show. Mail previews run no script, so each answer is a {@code details} element that also opens without one.
 */
final class StudentPage {
    private final Texts texts = Texts.forPackageOf(StudentPage.class);
    private final Html html = Html.themed(
            texts.text("students.title"),
            Assets.read("handout.css") + Assets.read("students.css"),
            Assets.read("students.js"));
    private final Pictures pictures = new Pictures(html);
    private final Captions captions;

    private StudentPage(Captions captions) {
        this.captions = captions;
    }

    static String render(List<PlayedLesson> lessons, Captions captions) {
        return new StudentPage(captions).page(byAnchor(lessons));
    }

    /** Names each lesson after its file, so that a link stays valid when other lessons are added to the page. */
    private static Map<String, PlayedLesson> byAnchor(List<PlayedLesson> lessons) {
        Map<String, PlayedLesson> anchored = new LinkedHashMap<>();
        for (PlayedLesson lesson : lessons) {
            // Without this, a path on Windows would put the teacher's directories into the page.
            String file = lesson.scenario().name().replaceFirst(".*\\\\", "");
            String name = "lesson-" + file.replaceFirst("^lesson-", "").replaceAll("[^A-Za-z0-9_]+", "-");
            String anchor = name;
            for (int copy = 2; anchored.containsKey(anchor); copy++) {
                anchor = name + "-" + copy;
            }
            anchored.put(anchor, lesson);
        }
        return anchored;
    }

    private String page(Map<String, PlayedLesson> lessons) {
        html.within("main", () -> {
            html.within("section id=contents", () -> slide("start", () -> contents(lessons)));
            lessons.forEach((anchor, lesson) -> html.within("section id=" + anchor, () -> lesson(lesson)));
        });
        html.within("footer hidden", () -> {
            html.text("button id=back", texts.text("back"));
            html.text("button id=next", "");
            html.text("p id=announcement role=status", "");
        });
        return html.done();
    }

    private void contents(Map<String, PlayedLesson> lessons) {
        html.text("h1", texts.text("students.title"));
        html.text("p class=prompt", texts.text("students.introduction"));
        html.within(
                "nav",
                () -> lessons.forEach(
                        (anchor, lesson) -> html.link(URI.create("#" + anchor), captions.title(lesson.scenario()))));
        html.text("p class=\"note keys\"", texts.text("students.keys"));
    }

    private void lesson(PlayedLesson lesson) {
        html.within("header", () -> {
            html.text("h2", captions.title(lesson.scenario()));
            html.link(URI.create("#contents"), texts.text("contents"));
        });
        slide("first", () -> introduction(lesson));
        int steps = lesson.reports().size();
        IntStream.rangeClosed(1, steps)
                .forEach(step -> slide(step < steps ? "question" : "summary", () -> question(lesson, step)));
        slide("continue", () -> summary(lesson));
    }

    /** Adds a slide. {@code next} names the text of the button that leaves it. */
    private void slide(String next, Runnable content) {
        String label = Markup.escaped(texts.text("next." + next));
        html.within("div class=slide data-next=\"%s\"".formatted(label), content);
    }

    private void introduction(PlayedLesson lesson) {
        html.within("div class=caption", () -> {
            html.text("p class=note", texts.text("introduction"));
            html.text("p class=prompt", captions.introduction(lesson.scenario()));
        });
        figure(lesson.after(0), pictures::recentSequence);
    }

    private void question(PlayedLesson lesson, int step) {
        StepReport report = lesson.reports().get(step - 1);
        html.text("p class=note", texts.text("question", step, lesson.reports().size()));
        html.text("h3 class=prompt", captions.question(report.step()));
        html.within("details class=solution", () -> {
            html.text("summary", texts.text("reveal"));
            html.text("p class=answer", captions.answer(report));
            figure(lesson.after(step), pictures::recentSequence);
        });
    }

    private void summary(PlayedLesson lesson) {
        html.within("details class=recap", () -> {
            html.text("summary", texts.text("summary"));
            html.within("div class=caption", () -> {
                html.text("p class=note", texts.text("summary"));
                html.text("h3 class=prompt", captions.summary(lesson.scenario()));
            });
            figure(lesson.end(), pictures::wholeSequence);
        });
    }

    private void figure(Playhead playhead, Consumer<Playhead> sequence) {
        html.within("figure", () -> {
            pictures.wideStage(playhead);
            pictures.narrowStage(playhead);
            sequence.accept(playhead);
        });
    }
}
