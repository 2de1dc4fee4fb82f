package io.ticketing.app.console.design;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.console.testing.Bundles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Checks that the window, the findings and the reports leave the formatting of values to {@code Formats}. */
class OneFormatTest {
    private static final String UNIT =
            "((ms|s|min|h|[KMG]i?B|seconds|minutes|hours|days|Sekunden|Minuten)(?!\\p{L})|%)";

    /** These classes write style sheets, file names, and text that programs parse. */
    private static final Set<String> FOR_PROGRAMS = Set.of(
            "CssScaler",
            "DatedName",
            "ExpectationText",
            "ExportViewModel",
            "IsoTimeFormatter",
            "JunitSuite",
            "RecordingsView",
            "SystemFacts",
            "TerminalFormats");

    /** The doctor's measurements are the parts of problems, whose meaning never changes. */
    private static final String DOCTOR = "/doctor/";

    @Test
    void noStringPutsAUnitAfterAValue() throws IOException {
        Pattern unit = Pattern.compile("\\{\\d+}\\h?(\\{\\d+\\|\\w+\\|)?" + UNIT);

        assertThat(linesWith(unit, Bundles.files("strings.properties"))).isEmpty();
        assertThat(linesWith(unit, Bundles.files("strings_de.properties"))).isEmpty();
    }

    @Test
    void noClassHasAFormatOfItsOwn() throws IOException {
        Pattern format =
                Pattern.compile("DateTimeFormatter\\.|new DecimalFormat\\(|%,d|%\\.\\df(?!em)|(\\+ \"|%d) " + UNIT);
        List<Path> sources = Bundles.files(".java").stream()
                .filter(OneFormatTest::mustUseFormats)
                .toList();

        assertThat(sources).isNotEmpty();
        assertThat(linesWith(format, sources)).isEmpty();
    }

    private static boolean mustUseFormats(Path source) {
        String path = source.toString().replace('\\', '/');
        String name = source.getFileName().toString().replace(".java", "");
        return path.matches(".*/app/(operations|drills|learn|console)/.*")
                && !path.contains(DOCTOR)
                && !name.equals("Formats")
                && !FOR_PROGRAMS.contains(name);
    }

    private static List<String> linesWith(Pattern pattern, List<Path> files) throws IOException {
        List<String> found = new ArrayList<>();
        for (Path file : files) {
            Files.readAllLines(file).stream()
                    .filter(pattern.asPredicate())
                    .forEach(line -> found.add(file + ": " + line.strip()));
        }
        return found;
    }
}
