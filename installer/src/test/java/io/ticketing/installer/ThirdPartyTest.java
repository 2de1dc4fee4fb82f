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

class ThirdPartyTest {
    @TempDir
    private Path directory = Path.of("");

    @BeforeEach
    void createDirectories() throws IOException {
        Files.createDirectory(directory.resolve("jars"));
    }

    private String write(String components) throws IOException {
        Files.writeString(directory.resolve("bom.json"), "{\"components\": [" + components + "]}");
        WriteThirdParty.main(new String[] {
            directory.resolve("bom.json").toString(),
            directory.resolve("jars").toString(),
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
        jar("c.jar", "META-INF/NOTICE", "Made by C.");
        jar("d.jar", "licences/Licence.class", "no text");
        assertThat(write(component("a", "{\"license\": {\"id\": \"MIT\"}}")))
                .containsOnlyOnce("Do as you like.")
                .contains("==== a.jar, b.jar\n\nDo as you like.\n", "==== c.jar\n\nMade by C.\n")
                .doesNotContain("no text");
    }
}
