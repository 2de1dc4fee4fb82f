package io.ticketing.app.cli.learn;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.cli.CommandLines;
import io.ticketing.app.operations.platform.words.Texts;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScenarioPageCommandTest {
    private static final String MINE =
            "title: My own\nactors: [ada]\nsteps:\n- {acquire: k, by: ada, expect: A1 granted ada}\n";

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @TempDir
    private Path folder;

    private int save(String output, String... arguments) {
        Stream<String> command =
                Stream.of("scenario", "page", "--output", folder.resolve(output).toString());
        return CommandLines.run(
                new PrintWriter(out),
                new PrintWriter(err),
                Stream.concat(command, Stream.of(arguments)).toArray(String[]::new));
    }

    private String mine() throws IOException {
        return Files.writeString(folder.resolve("mine.yaml"), MINE).toString();
    }

    private String page() throws IOException {
        return Files.readString(folder.resolve("page.html"));
    }

    @Test
    @Tag("slow")
    void namedFilesReplaceTheBundledLessonsOrFollowThem() throws IOException {
        assertThat(save("page.html", mine())).isZero();
        assertThat(page()).contains("My own", "Show the answer").doesNotContain("#lesson-1-race");

        assertThat(save("page.html", "--all-lessons", mine())).isZero();
        assertThat(page().split("</nav>", 2)[0]).containsSubsequence("#lesson-1-race", "#lesson-mine");
    }

    @Test
    void aGermanPageLeavesTheCommandInEnglish() throws IOException {
        assertThat(save("page.html", "--teacher", "--language", "de")).isZero();

        assertThat(page())
                .contains("lang=\"de\"", "Ein Plan für 1 h 30 min", "Merke: ", ">kontostand<")
                .doesNotContain(">balance<");
        assertThat(out.toString()).startsWith("Saved ");
        assertThat(Texts.isGerman()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "--language=fr, Use --language en or de",
        "puzzle-1-no-lock, cannot contain puzzles",
        "missing.yaml, missing.yaml: The file does not exist"
    })
    void aWrongArgumentSavesNothing(String argument, String message) {
        assertThat(save("page.html", argument)).isEqualTo(2);
        assertThat(err.toString()).contains(message);
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void aScenarioFileIsNotOverwrittenWithAPage() throws IOException {
        assertThat(save(mine())).isEqualTo(2);
        assertThat(folder.resolve("mine.yaml")).hasContent(MINE);
    }
}
