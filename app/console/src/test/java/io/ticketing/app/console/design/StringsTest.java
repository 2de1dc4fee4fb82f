package io.ticketing.app.console.design;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.console.testing.Bundles;
import io.ticketing.problem.Template;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that every string that the code asks for is in its bundle, and that every string in a bundle is used. German
 * must have the same strings with the same placeholders, and no sentence may be concatenated from pieces. Reading a
 * bundle fails if it is not UTF-8.
 */
class StringsTest {

    private static final Pattern PLACEHOLDER = Pattern.compile("\\{\\d+}");
    private static final Pattern WORD = Pattern.compile("\\p{L}{2,}");
    private static final int WORDS_OF_A_SENTENCE = 3;
    private static final Pattern ONE_AS_PLURAL = Pattern.compile(
            "\\b1 (keys|events|rows|lines|grants|waiters|connections|alarms|entries|Ereignisse|Zeilen|Vergaben|Verbindungen)\\b");

    static Stream<Path> withProblems() {
        return Stream.concat(bundles().stream(), Bundles.files("problems.properties").stream());
    }

    static List<Path> bundles() {
        return Bundles.files("strings.properties");
    }

    @ParameterizedTest
    @MethodSource("bundles")
    void everyStringIsUsed(Path bundle) throws IOException {
        StringUses uses =
                new StringUses(codeBeside(bundle), ComputedNames::sourcesOf, ComputedNames.of(bundle.getParent()));

        assertThat(names(bundle).stream().filter(name -> !uses.isUsed(name)))
                .as("strings that nothing in %s asks for", bundle.getParent())
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "title, true",
        "kind.HELD, true",
        "kind.held, true",
        "kind.HELD.hint, true",
        "planted, false",
        "commented, false",
        "kind.PLANTED, false",
        "kind.HELD.planted, false",
        "planted.hint, false",
        "column.title, false",
        "title.text, false"
    })
    void aPlantedStringIsUnusedEvenIfItsPrefixOrSuffixIsALiteral(String name, boolean isUsed) {
        String code = """
                // text("commented")
                void show(Kind kind) { text("title"); text("kind." + kind); text("kind." + kind + ".hint"); }
                """;
        StringUses uses = new StringUses(
                code, type -> type.equals("Kind") ? List.of("enum Kind { HELD, FREE }") : List.of(), List.of());

        assertThat(uses.isUsed(name)).isEqualTo(isUsed);
    }

    @ParameterizedTest
    @MethodSource("bundles")
    void everyStringThatIsAskedForExists(Path bundle) throws IOException {
        TreeSet<String> missing = new TreeSet<>();
        Matcher asked = Pattern.compile("texts(?:\\(\\))?\\.text\\(\\s*\"([^\"]+)\"\\s*[,)]")
                .matcher(codeBeside(bundle));
        while (asked.find()) {
            if (!names(bundle).contains(asked.group(1))) {
                missing.add(asked.group(1));
            }
        }
        assertThat(missing).as("strings that %s lacks", bundle).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("withProblems")
    void germanHasTheSameStrings(Path bundle) throws IOException {
        assertThat(names(german(bundle))).as("names in %s", german(bundle)).isEqualTo(names(bundle));
    }

    @ParameterizedTest
    @MethodSource("withProblems")
    void germanHasTheSamePlaceholders(Path bundle) throws IOException {
        Properties translated = strings(german(bundle));
        strings(bundle)
                .forEach((name, english) -> assertThat(placeholders(translated.getProperty((String) name, "")))
                        .as("places for values of %s in %s", name, german(bundle))
                        .isEqualTo(placeholders((String) english)));
    }

    @ParameterizedTest
    @MethodSource("withProblems")
    void noGermanSentenceIsACopyOfTheEnglishOne(Path bundle) throws IOException {
        Properties translated = strings(german(bundle));
        strings(bundle).forEach((name, english) -> {
            if (WORD.matcher((String) english).results().count() >= WORDS_OF_A_SENTENCE) {
                assertThat(translated.getProperty((String) name))
                        .as("%s in %s", name, german(bundle))
                        .isNotEqualTo(english);
            }
        });
    }

    @ParameterizedTest
    @MethodSource("withProblems")
    void everyPlaceholderIsFilledAndNoCountIsAlwaysPlural(Path bundle) throws IOException {
        for (Path file : List.of(bundle, german(bundle))) {
            strings(file)
                    .forEach((name, text) -> assertThat(Template.fill((String) text, Collections.nCopies(10, "1"))
                                    // The placeholders of a tunnel command are meant to be shown.
                                    .replaceAll("\\{(host|name|port|local)}", ""))
                            .as("%s in %s", name, file)
                            .doesNotContain("{", "}", "''")
                            .doesNotContainPattern(ONE_AS_PLURAL));
        }
    }

    @ParameterizedTest
    @CsvSource({"Problem, problem", "AppProblem, words"})
    void problemCodesMatchTheirMessagesAndPlaceholders(String maker, String folder) throws IOException {
        Properties words = strings(
                Bundles.files(Path.of(folder, "problems.properties").toString()).getFirst());
        Pattern making = Pattern.compile("\\b" + maker + "\\.of\\(\\s*\"([^\"]+)\"");
        Set<String> codes = new TreeSet<>();
        for (Path file : Bundles.files(".java")) {
            String source = Files.readString(file);
            making.matcher(source).results().forEach(made -> {
                codes.add(made.group(1));
                assertThat(placeholders(words.getProperty(made.group(1), "")))
                        .as("places of %s in %s", made.group(1), file)
                        .hasSize(furtherArguments(source, made.end()));
            });
        }
        assertThat(codes).containsExactlyInAnyOrderElementsOf(words.stringPropertyNames());
    }

    private static int furtherArguments(String code, int from) {
        int commas = 0;
        for (int at = from; code.charAt(at) != ')'; at = code.charAt(at) == '(' ? endOfCall(code, at + 1) : at + 1) {
            commas += code.charAt(at) == ',' ? 1 : 0;
        }
        return commas;
    }

    @ParameterizedTest
    @MethodSource("bundles")
    void noStringIsConcatenatedFromPieces(Path bundle) throws IOException {
        String code = codeBeside(bundle);
        Matcher asked = Pattern.compile("texts(?:\\(\\))?\\.text\\(").matcher(code);
        while (asked.find()) {
            String before = code.substring(0, asked.start()).stripTrailing();
            String after = code.substring(endOfCall(code, asked.end())).stripLeading();
            assertThat(before.endsWith("+") || after.startsWith("+"))
                    .as(
                            "%s puts text(%s… and something else together: make it one string with places for values",
                            bundle.getParent(), code.substring(asked.end(), Math.min(code.length(), asked.end() + 30)))
                    .isFalse();
        }
    }

    private static int endOfCall(String code, int from) {
        int depth = 1;
        int at = from;
        while (depth > 0) {
            char next = code.charAt(at++);
            depth += next == '(' ? 1 : next == ')' ? -1 : 0;
        }
        return at;
    }

    private static Set<String> placeholders(String text) {
        return PLACEHOLDER
                .matcher(text)
                .results()
                .map(MatchResult::group)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static Path german(Path bundle) {
        return bundle.resolveSibling(bundle.getFileName().toString().replace(".", "_de."));
    }

    private static Set<String> names(Path bundle) throws IOException {
        return new TreeSet<>(strings(bundle).stringPropertyNames());
    }

    private static Properties strings(Path bundle) throws IOException {
        Properties strings = new Properties();
        try (Reader reader = Files.newBufferedReader(bundle)) {
            strings.load(reader);
        }
        return strings;
    }

    /** A package without strings of its own shares those of the package above it. */
    private static String codeBeside(Path bundle) throws IOException {
        StringBuilder code = new StringBuilder();
        try (Stream<Path> files = Files.walk(bundle.getParent(), 2)) {
            for (Path file : files.filter(path -> path.toString().endsWith(".java"))
                    .filter(path -> path.getParent().equals(bundle.getParent())
                            || Files.notExists(path.resolveSibling(bundle.getFileName())))
                    .toList()) {
                code.append(Files.readString(file));
            }
        }
        return code.toString();
    }
}
