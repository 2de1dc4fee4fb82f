package io.ticketing.installer;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Collects the texts of the real libraries. All tests here fail if one of them has no licence text. */
class ShippedLicencesTest {
    private static final Path SUPPLIED = Path.of("licences");

    private static List<Path> jars = List.of();
    private static String written = "";

    @BeforeAll
    static void collect() throws Exception {
        Path list = Path.of(
                ShippedLicencesTest.class.getResource("/shipped-libraries.txt").toURI());
        jars = Stream.of(Files.readString(list).split(File.pathSeparator))
                .map(Path::of)
                .toList();
        LicenceTexts texts = new LicenceTexts(SUPPLIED);
        for (Path jar : jars) {
            texts.addFrom(jar);
        }
        written = texts.asText();
    }

    @ParameterizedTest
    @CsvSource({
        "controlsfx, Neither the name of ControlsFX",
        "controlsfx, SIL OPEN FONT LICENSE",
        "controlsfx, Oxygen icon set",
        "controlsfx, Attribution-ShareAlike 3.0 Unported",
        "atlantafx-base, mkpaz",
        "jline, Neither the name of JLine",
        "logback-core, Eclipse Public License - v 2.0",
        "javafx-graphics, CLASSPATH",
        "javafx-graphics, Independent JPEG Group",
        "netty-common, The Netty Project",
        "jackson-core, Werner Randelshofer"
    })
    void aLibraryHasItsOwnTextAndThoseOfWhatItBundles(String library, String words) {
        assertThat(Stream.of(written.split("\n==== "))
                        .filter(text -> text.lines().findFirst().orElse("").contains(library + "-")))
                .anyMatch(text -> text.contains(words));
    }

    @Test
    void nothingIsSuppliedForALibraryThatIsNoLongerShipped() throws IOException {
        Path table = SUPPLIED.resolve(LicenceTexts.TABLE);
        assertThat(Files.readAllLines(table))
                .filteredOn(line -> line.matches("[^#].* = .*"))
                .map(line -> line.replaceAll(" = .*", "-"))
                .allMatch(start -> jars.stream()
                        .anyMatch(jar -> jar.getFileName().toString().startsWith(start)));
        assertThat(table).content().contains(SUPPLIED.toFile().list((_, name) -> name.endsWith(".txt")));
    }
}
