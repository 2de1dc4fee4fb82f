package io.ticketing.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that the manual's map of the code matches the source folders. */
class CodeMapTest {
    static final List<String> MODULES =
            List.of("protocol-client", "server", "app/operations", "app/drills", "app/learn", "app/console", "app/cli");

    private static final Path ROOT = Path.of("../..");

    @ParameterizedTest
    @FieldSource("MODULES")
    void theMapListsExactlyTheGroupsOfAModule(String module) throws IOException {
        Stream<String> listed = Files.readAllLines(ROOT.resolve("docs/architecture.md")).stream()
                .dropWhile(line -> !line.startsWith("| in `" + module + "`"))
                .skip(2)
                .takeWhile(line -> line.startsWith("|"))
                .flatMap(row -> quoted("\\w+", row.substring(0, row.indexOf('|', 1))));
        Path packages = ROOT.resolve(module + "/src/main/java/io/ticketing")
                .resolve(module.equals("protocol-client") ? "" : module);

        try (Stream<Path> entries = Files.list(packages)) {
            assertThat(entries.filter(Files::isDirectory)
                            .map(group -> group.getFileName().toString()))
                    .containsExactlyInAnyOrderElementsOf(listed.toList());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"docs/architecture.md", "docs/upgrading-ratis.md"})
    void everyClassThatAPageNamesExists(String page) throws IOException {
        Set<String> files = new HashSet<>();
        for (String module : MODULES) {
            try (Stream<Path> sources = Files.walk(ROOT.resolve(module).resolve("src"))) {
                sources.forEach(source -> files.add(source.getFileName().toString()));
            }
        }

        assertThat(quoted("[A-Z][a-z]\\w+", Files.readString(ROOT.resolve(page))))
                .isNotEmpty()
                .allMatch(name -> files.contains(name + ".java"));
    }

    private static Stream<String> quoted(String expression, String text) {
        return Pattern.compile("`(" + expression + ")`").matcher(text).results().map(name -> name.group(1));
    }
}
