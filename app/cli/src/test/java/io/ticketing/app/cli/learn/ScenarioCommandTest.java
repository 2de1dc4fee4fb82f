package io.ticketing.app.cli.learn;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.cli.CommandLines;
import io.ticketing.app.learn.lessons.read.ScenarioFiles;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScenarioCommandTest {
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @TempDir
    Path folder;

    private int run(String... arguments) {
        return CommandLines.run(new PrintWriter(out), new PrintWriter(err), arguments);
    }

    private String file(String text) throws IOException {
        return Files.writeString(folder.resolve("mine.yaml"), text).toString();
    }

    @Test
    void allBuiltInScenariosPass() {
        assertThat(run("scenario", "run")).isZero();
        assertThat(out.toString().lines())
                .hasSize(ScenarioFiles.names().size())
                .allMatch(line -> line.startsWith("passed  "));
    }

    @Test
    void aScenarioIsRunByItsName() {
        assertThat(run("scenario", "run", "a1-new-key")).isZero();
        assertThat(out.toString()).isEqualTo("passed  a1-new-key, 3 steps\n");
    }

    @Test
    void aMismatchExitsWithCode11AndNamesTheStep() throws IOException {
        String path = file("""
                title: t
                rows: [A2]
                actors: [ada]
                steps:
                - {acquire: k, by: ada, expect: A2 granted ada}
                """);

        assertThat(run("scenario", "run", "a1-new-key", path)).isEqualTo(11);
        assertThat(out.toString())
                .contains("passed  a1-new-key", "mine.yaml:5: expected A2 granted ada; got A1 granted ada.");
    }

    @Test
    void nothingIsRunWhenOneFileCannotBeRead() throws IOException {
        assertThat(run("scenario", "run", "a1-new-key", file("steps: 3\n"))).isEqualTo(2);
        assertThat(out.toString()).isEmpty();
        assertThat(err.toString()).contains("mine.yaml:1: ");
    }

    @Test
    void aMissingFileIsNamed() {
        assertThat(run("scenario", "run", "no-such-scenario")).isEqualTo(2);
        assertThat(err.toString()).contains("no-such-scenario: The file does not exist");
    }

    @Test
    void theListShowsTheScenariosWithTheirRows() {
        assertThat(run("scenario", "list")).isZero();
        assertThat(out.toString()).contains("r2-release-without-waiters", "[R2]");
    }

    @Test
    void aLessonIsListedAndRunByItsName() {
        assertThat(run("scenario", "list")).isZero();
        assertThat(run("scenario", "run", "lesson-12-fencing")).isZero();
        assertThat(out.toString()).contains("12. Fencing tokens").endsWith("passed  lesson-12-fencing, 11 steps\n");
    }

    @Test
    void theListIsJsonOnDemand() {
        assertThat(run("scenario", "list", "--json")).isZero();
        assertThat(out.toString())
                .contains("{\"name\":\"r4-unknown-key\",\"title\":\"A release of a key that nobody knows changes"
                        + " nothing\",\"rows\":[\"R4\"]}");
    }

    @Test
    void aBundledPuzzleIsCheckedByItsName() {
        assertThat(run("scenario", "run", "puzzle-1-no-lock")).isZero();
        assertThat(out.toString()).isEqualTo("passed  puzzle-1-no-lock, can be won in 4 moves\n");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "yes | acquire: b, acquire: a | 0 | can be won in 4 moves",
                "no | acquire: b, acquire: a | 11 | these moves win: step ada, step ben, step ada, step ben.",
                "no | acquire: a, acquire: b | 0 | mine, cannot be won (searched all",
                "yes | acquire: a, acquire: b | 11 | mine.yaml: The puzzle cannot be won",
                "yes | release: a | 2 | mine.yaml:7: The program does not hold"
            })
    void aPuzzlesClaimIsCheckedBySearch(String winnable, String ben, int exitCode, String said) throws IOException {
        String puzzle = """
                title: t
                goal: deadlock
                faults: []
                winnable: %s
                programs:
                  ada: [acquire: a, acquire: b]
                  ben: [%s]
                """.formatted(winnable, ben);

        assertThat(run("scenario", "run", file(puzzle))).isEqualTo(exitCode);
        assertThat(out.toString() + err).contains(said);
    }
}
