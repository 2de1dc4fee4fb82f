package io.ticketing.app.console.design;

import io.ticketing.app.console.testing.Bundles;
import io.ticketing.app.learn.simulation.NodeAction;
import io.ticketing.app.operations.state.Link;
import io.ticketing.observer.ObservedKey;
import io.ticketing.observer.proto.Role;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Says where the values come from for the names that {@link StringUses} cannot justify from a package's own literals and
 * the enums that it names.
 */
final class ComputedNames {
    private static final List<Path> SOURCES = Bundles.files(".java");
    private static final Map<String, List<Path>> BY_FILE_NAME = SOURCES.stream()
            .collect(Collectors.groupingBy(file -> file.getFileName().toString()));

    private ComputedNames() {}

    /** Returns the names that the package in this directory builds from values that are defined elsewhere. */
    static List<String> of(Path directory) {
        String name = directory.getParent().getFileName() + "/" + directory.getFileName();
        return (switch (name) {
                    case "drills/reports" ->
                        named(
                                "outcome.",
                                Stream.concat(literalsOf("OperationCounts"), literalsOf("ClientHistoryJson")));
                    case "analysis/findings" ->
                        Stream.concat(literalsOf("IncidentFindings"), literalsOf("Suffering"))
                                .flatMap(sentence -> Stream.of(sentence, sentence + ".past"));
                    case "learn/lessons" -> named("name.", wordsOfExamples());
                    case "views/actions" -> named("stored.", literalsOf("AuditOutcome"));
                    case "views/learn" -> named("step.node.", constants(NodeAction.values()));
                    case "views/cluster" ->
                        Stream.concat(
                                named("span.", Stream.of("0", "30", "120", "600")),
                                named("start.", Stream.of("3", "5")));
                    case "cluster/nodes" ->
                        Stream.concat(
                                named("role.", constants(Role.values())),
                                named(
                                        "link.",
                                        Stream.of(Link.class.getPermittedSubclasses())
                                                .map(type ->
                                                        type.getSimpleName().toLowerCase(Locale.ROOT))));
                    case "pages/recordings" -> named("state.", constants(ObservedKey.Holding.values()));
                    case "pages/connect" ->
                        Stream.concat(named("step.", literalsOfDoctor()), named("advice.", literalsOfDoctor()));
                    case "shell/export" ->
                        named(
                                "what.",
                                literalsIn(SOURCES.stream()
                                        .map(ComputedNames::read)
                                        .filter(code -> code.contains("new Exportable."))));
                    case "shell/help" ->
                        named("word.", literalsOf("HelpDialog").flatMap(terms -> Stream.of(terms.split(" "))));
                    case "shell/tour" -> named("step.", Stream.concat(literalsOf("TourStops"), literalsOf("Views")));
                    default -> Stream.<String>empty();
                })
                .toList();
    }

    /** Returns the code of the main top-level types that have this simple name. */
    static List<String> sourcesOf(String type) {
        return BY_FILE_NAME.getOrDefault(type + ".java", List.of()).stream()
                .map(ComputedNames::read)
                .toList();
    }

    /** Spells the values as {@code Texts.ofStored} does. */
    private static Stream<String> named(String prefix, Stream<String> values) {
        return values.map(value -> prefix + value.replaceAll("[ ,]+", "-"));
    }

    private static Stream<String> constants(Enum<?>[] values) {
        return Stream.of(values).map(Enum::name);
    }

    private static Stream<String> literalsOf(String type) {
        return literalsIn(sourcesOf(type).stream());
    }

    private static Stream<String> literalsOfDoctor() {
        return literalsIn(SOURCES.stream()
                .filter(file -> file.getParent().endsWith("doctor"))
                .map(ComputedNames::read));
    }

    private static Stream<String> literalsIn(Stream<String> sources) {
        return sources.flatMap(code -> StringUses.literalsIn(code).stream());
    }

    private static Stream<String> wordsOfExamples() {
        try (Stream<Path> files = Files.walk(Path.of("../../resources"))) {
            return files.filter(file -> file.toString().endsWith(".yaml")).toList().stream()
                    .flatMap(file -> Stream.of(read(file).split("[^a-z]+")));
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
