package io.ticketing.app.learn.handout;

import io.ticketing.app.learn.lessons.Scenario;
import java.util.List;

/** The timetable of a lecture. It allows about a minute for each question, so only some of the lessons fit. */
final class LecturePlan {
    /**
     * A part of the lecture.
     *
     * @param name selects the strings for the part's topic and activity
     * @param lessons the names of bundled lessons
     * @param puzzles the names of bundled puzzles
     */
    record Part(String name, int minutes, List<String> lessons, List<String> puzzles) {
        boolean includes(Scenario lesson) {
            return lessons.contains(lesson.name());
        }
    }

    static final List<Part> PARTS = List.of(
            new Part("race", 13, List.of("lesson-1-race", "lesson-2-one-holder"), List.of("puzzle-1-no-lock")),
            new Part("class", 10, List.of(), List.of()),
            new Part("lease", 5, List.of("lesson-5-lease"), List.of()),
            new Part("deadlock", 11, List.of("lesson-7-deadlock"), List.of()),
            new Part("pause", 17, List.of("lesson-11-pause"), List.of("puzzle-4-check-the-lease")),
            new Part("fencing", 18, List.of("lesson-12-fencing"), List.of("puzzle-7-fencing")),
            new Part("failover", 10, List.of("lesson-14-failover"), List.of()),
            new Part("end", 6, List.of(), List.of()));

    private LecturePlan() {}

    static int totalMinutes() {
        return PARTS.stream().mapToInt(Part::minutes).sum();
    }

    static int startMinuteOf(Part part) {
        return PARTS.stream().limit(PARTS.indexOf(part)).mapToInt(Part::minutes).sum();
    }

    static boolean includes(Scenario lesson) {
        return PARTS.stream().anyMatch(part -> part.includes(lesson));
    }

    /** Returns whether every lesson of the plan is among these. */
    static boolean isCoveredBy(List<Scenario> lessons) {
        List<String> names = lessons.stream().map(Scenario::name).toList();
        return PARTS.stream().allMatch(part -> names.containsAll(part.lessons()));
    }
}
