package io.ticketing.installer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ThirdPartyTest {
    private static final String MIT = component("a", "{\"license\": {\"id\": \"MIT\"}}");

    @TempDir
    private Path directory = Path.of("");

    @BeforeEach
    void createDirectories() throws IOException {
        Files.createDirectory(directory.resolve("jars"));
        Files.writeString(directory.resolve(LicenceTexts.TABLE), "bare = ours.txt font.txt");
        Files.writeString(directory.resolve("ours.txt"), "Keep this notice.");
        Files.writeString(directory.resolve("font.txt"), "Do not sell the font.");
    }

    private String write(String components) throws IOException {
        Files.writeString(directory.resolve("bom.json"), "{\"components\": [" + components + "]}");
        WriteThirdParty.main(new String[] {
            directory.resolve("bom.json").toString(),
            directory.resolve("jars").toString(),
            directory.toString(),
            directory.resolve("doc").toString()
        });
        return Files.readString(directory.resolve("doc/third-party.txt"));
    }

    private static String component(String name, String licenses) {
        return "{\"group\": \"g\", \"name\": \"%s\", \"version\": \"1.0\", \"licenses\": [%s]}"
                .formatted(name, licenses);
    }

    private void jar(String name, String entry, String text) throws IOException {
        try (OutputStream file = Files.newOutputStream(directory.resolve("jars").resolve(name));
                JarOutputStream out = new JarOutputStream(file)) {
            out.putNextEntry(new JarEntry(entry));
            out.write(text.getBytes(StandardCharsets.UTF_8));
        }
    }

    @Test
    void eachLibraryIsListedWithItsLicenceHoweverThatIsWritten() throws Exception {
        String written = write(String.join(
                ",",
                component("by-id", "{\"license\": {\"id\": \"MIT\"}}"),
                component("by-name", "{\"license\": {\"name\": \"The Some Licence\"}}"),
                component("one-of-two", "{\"license\": {\"id\": \"EPL-1.0\"}}, {\"license\": {\"id\": \"LGPL-2.1\"}}"),
                component("expression", "{\"expression\": \"Apache-2.0 WITH LLVM-exception\"}")));
        assertThat(written)
                .containsPattern("g:by-id +1\\.0 +MIT\n")
                .containsPattern("g:by-name +1\\.0 +The Some Licence\n")
                .containsPattern("g:one-of-two +1\\.0 +EPL-1\\.0 or LGPL-2\\.1\n")
                .containsPattern("g:expression +1\\.0 +Apache-2\\.0 WITH LLVM-exception\n");
    }

    @Test
    void jLineHasItsRealLicenceInTheListAndInTheBill() throws Exception {
        String guessed = component("jline", "{\"license\": {\"id\": \"BSD-4-Clause\"}}");

        assertThat(write(guessed.replace("\"g\"", "\"org.jline\""))).contains("BSD-3-Clause");
        assertThat(directory.resolve("doc/ticketing.cdx.json")).content().contains("BSD-3-Clause");
        assertThat(write(guessed)).contains("BSD-4-Clause");
    }

    @Test
    void aLibraryWithSeveralJarsIsListedOnce() throws Exception {
        assertThat(write(MIT + "," + MIT)).containsOnlyOnce("g:a ");
    }

    @Test
    void ourOwnModulesAreNotListed() throws Exception {
        String ours = component("ticketing-app", "").replace("\"g\"", "\"io.ticketing\"");
        assertThat(write(ours + "," + component("other", "{\"license\": {\"id\": \"MIT\"}}")))
                .contains("g:other")
                .doesNotContain("ticketing-app");
    }

    @Test
    void aLibraryWithoutALicenceIsNotShipped() {
        assertThatThrownBy(() -> write(component("nobody-knows", "")))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("nobody-knows");
    }

    @Test
    void textsAreWrittenOnceWithTheNamesOfAllJarsThatCarryThem() throws Exception {
        jar("a.jar", "META-INF/LICENSE.txt", "Do as you like.");
        jar("b.jar", "LICENSE", "Do as you like.\n");
        jar("ticketing-c.jar", "META-INF/NOTICE", "Made by C.");
        jar("ticketing-d.jar", "licences/Licence.class", "no text");
        assertThat(write(MIT))
                .containsOnlyOnce("Do as you like.")
                .contains("==== a.jar, b.jar\n\nDo as you like.\n", "==== ticketing-c.jar\n\nMade by C.\n")
                .doesNotContain("no text");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"META-INF/parser-LICENSE", "META-INF/license/LICENSE.ssl.txt", "a/icons/license.txt", "NOTICE"})
    void aFileAboutABundledWorkIsListedButDoesNotReplaceTheLibrarysOwnText(String entry) throws Exception {
        jar("bare-1.0.jar", entry, "Credit the painter.");
        assertThat(write(MIT)).contains("Keep this notice.", "Do not sell the font.", "Credit the painter.");

        jar("barely-1.0.jar", entry, "Credit the painter.");
        assertThatThrownBy(() -> write(MIT)).hasMessageContaining("barely-1.0.jar has no licence text");
    }
}
