package io.ticketing.app.learn.handout;

import io.ticketing.app.learn.lessons.Scenario;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.app.operations.platform.yaml.YamlProblem;
import io.ticketing.file.WholeFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** The kinds of page that can be made from lessons. Any thread may use this class. */
public enum Handout {
    STUDENTS,
    TEACHER;

    /** The limit for all lessons of a page together. Each step has its own pictures, and a page is built in memory. */
    private static final int MAX_STEPS = 1_500;

    /**
     * Plays the lessons and saves their page in the current language.
     *
     * @return the reasons why nothing was saved; empty on success
     */
    public List<YamlProblem> save(List<Scenario> scenarios, Captions captions, Path file) {
        int steps =
                scenarios.stream().mapToInt(scenario -> scenario.steps().size()).sum();
        if (steps > MAX_STEPS) {
            return List.of(new YamlProblem(file.toString(), AppProblem.of("handout.steps", steps, MAX_STEPS)));
        }
        List<PlayedLesson> lessons = scenarios.stream().map(PlayedLesson::of).toList();
        List<YamlProblem> mismatches = lessons.stream()
                .flatMap(lesson -> lesson.firstMismatch().stream())
                .toList();
        if (!mismatches.isEmpty()) {
            return mismatches;
        }
        try {
            WholeFile.writeDocument(file, WholeFile.Contents.of(render(lessons, captions)));
            return List.of();
        } catch (IOException failed) {
            return List.of(new YamlProblem(file.toString(), AppProblem.ofWriting(failed)));
        }
    }

    private String render(List<PlayedLesson> lessons, Captions captions) {
        return switch (this) {
            case STUDENTS -> StudentPage.render(lessons, captions);
            case TEACHER -> TeacherPage.render(lessons, captions);
        };
    }
}
