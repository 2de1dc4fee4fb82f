package io.ticketing.app.learn.lessons.read;

import io.ticketing.app.learn.lessons.Scenario;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Loads the scenarios that are bundled with the program. */
public final class ScenarioFiles {
    private static final BundledFolder FOLDER = new BundledFolder("scenarios");
    private static final String LESSON = "lesson-";

    private ScenarioFiles() {}

    /** Returns all scenarios, including the lessons, sorted by name. */
    public static List<Scenario> all() {
        return readAll(names().stream());
    }

    /** Returns the lessons in teaching order. */
    public static List<Scenario> lessons() {
        return readAll(names().stream().filter(name -> name.startsWith(LESSON)));
    }

    /** Returns the sorted names of all scenarios, without the file extension. */
    public static List<String> names() {
        return FOLDER.names();
    }

    /** Returns whether a bundled scenario has this name. */
    public static boolean has(String name) {
        return names().contains(name);
    }

    /** Reads the bundled scenario that {@linkplain #has has} this name. */
    public static ReadOutcome read(String name) {
        return ScenarioReader.read(FOLDER.sourceOf(name), FOLDER.yaml(name));
    }

    /** Returns a bundled scenario with the names of the current language, and a user's scenario as it is. */
    public static Scenario inCurrentLanguage(Scenario scenario) {
        return readAll(FOLDER.nameOf(scenario.source()).stream()).stream()
                .findFirst()
                .orElse(scenario);
    }

    /** Returns the German translations of the scenarios' texts, keyed by the English text. */
    public static Map<String, String> german() {
        return FOLDER.german();
    }

    /** Returns the scenarios that demonstrate a rule of the specification (all except the lessons), sorted by name. */
    public static List<Scenario> ofSpecification() {
        return readAll(names().stream().filter(name -> !name.startsWith(LESSON)));
    }

    private static List<Scenario> readAll(Stream<String> names) {
        return names.map(ScenarioFiles::read)
                .filter(ReadOutcome.Valid.class::isInstance)
                .map(outcome -> ((ReadOutcome.Valid) outcome).scenario())
                .toList();
    }
}
