package io.ticketing.app.scenario.read;

import io.ticketing.app.scenario.Scenario;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.JarURLConnection;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.jar.JarFile;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Loads the scenarios that are bundled with the program. */
public final class ScenarioFiles {
    private static final String FOLDER = "io/ticketing/resources/scenarios/";
    private static final String LESSON = "lesson-";
    private static final String ENDING = ".yaml";

    /** The names that lessons had in earlier releases, which users' scripts may still contain. */
    private static final Map<String, String> RENAMED = Map.of(
            "lesson-1-one-holder", "lesson-2-one-holder",
            "lesson-2-queue", "lesson-3-queue",
            "lesson-3-wait-ends", "lesson-4-wait-ends",
            "lesson-4-lease", "lesson-5-lease",
            "lesson-5-token", "lesson-6-token",
            "lesson-6-clock", "lesson-10-clock",
            "lesson-7-pause", "lesson-11-pause",
            "lesson-8-fencing", "lesson-12-fencing");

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
        URL folder = ScenarioFiles.class.getClassLoader().getResource(FOLDER);
        return folder == null ? List.of() : names(folder);
    }

    private static List<String> names(URL folder) {
        try {
            return folder.getProtocol().equals("jar") ? inJar(folder) : inFolder(folder.toURI());
        } catch (IOException | URISyntaxException broken) {
            throw new IllegalStateException("The program's own scenarios cannot be read.", broken);
        }
    }

    private static List<String> inJar(URL folder) throws IOException {
        JarFile jar = ((JarURLConnection) folder.openConnection()).getJarFile();
        return sorted(jar.stream()
                .map(entry -> entry.getName())
                .filter(name -> name.startsWith(FOLDER))
                .map(name -> name.substring(FOLDER.length())));
    }

    private static List<String> inFolder(URI folder) throws IOException {
        try (Stream<Path> files = Files.list(Path.of(folder))) {
            return sorted(files.map(file -> String.valueOf(file.getFileName())));
        }
    }

    private static List<String> sorted(Stream<String> files) {
        return files.filter(name -> name.endsWith(ENDING))
                .map(name -> name.substring(0, name.length() - ENDING.length()))
                .sorted(Comparator.comparing(ScenarioFiles::sortKey))
                .toList();
    }

    /** Pads a lesson's number, so that lesson 2 comes before lesson 10. */
    private static String sortKey(String name) {
        return name.replaceFirst("^" + LESSON + "(?=\\d-)", LESSON + "0");
    }

    /** Returns whether a bundled scenario has this name, or had it in an earlier release. */
    public static boolean has(String name) {
        return RENAMED.containsKey(name) || names().contains(name);
    }

    /** Reads the bundled scenario that {@linkplain #has has} this name. */
    public static ReadOutcome read(String name) {
        return ScenarioReader.read("scenarios/" + name + ENDING, text(RENAMED.getOrDefault(name, name) + ENDING));
    }

    private static String text(String file) {
        try (InputStream text = ScenarioFiles.class.getClassLoader().getResourceAsStream(FOLDER + file)) {
            if (text == null) {
                throw new IllegalArgumentException("The program has no scenarios/" + file + ".");
            }
            return new String(text.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException broken) {
            throw new UncheckedIOException(broken);
        }
    }

    /**
     * Returns the German translations of the scenarios' texts, keyed by the English text. In the file, each English
     * line is followed by its German line, and a blank line separates the pairs.
     */
    public static Map<String, String> german() {
        List<String> lines =
                text("german.txt").lines().filter(line -> !line.isBlank()).toList();
        return IntStream.range(0, lines.size() / 2)
                .boxed()
                .collect(Collectors.toUnmodifiableMap(i -> lines.get(2 * i), i -> lines.get(2 * i + 1)));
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
