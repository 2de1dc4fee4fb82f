package io.ticketing.app.learn.lessons.read;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.platform.yaml.YamlProblem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScenarioReaderTest {
    private static final String HEAD = "title: t\nrows: [A1]\nactors: [ada]\nsteps:\n";
    private static final String FIRST = "- {acquire: k, by: ada, as: one, expect: A1 granted ada}\n";

    @TempDir
    Path folder;

    private static List<String> problems(ReadOutcome outcome) {
        return outcome instanceof ReadOutcome.Unreadable(List<YamlProblem> problems)
                ? problems.stream().map(YamlProblem::toString).toList()
                : List.of();
    }

    private static List<String> problemsOf(String text) {
        return problems(ScenarioReader.read("x.yaml", text));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "acquier: k, by: ada | A step must have exactly one of these fields: acquire, release, pass, await,",
                "acquire: k, release: k | A step must have exactly one of these fields",
                "acquire: k | The field \"by\" is missing; it must be the name of an actor.",
                "acquire: k, by: adda | There is no actor \"adda\" in this scenario; did you mean \"ada\"?",
                "acquire: k, by: ada, wiat: 3 | The field \"wiat\" is not known here; did you mean \"wait\"?",
                "acquire: k, by: ada, wait: soon | \"wait\" must be a whole number from 0 to 65535, not \"soon\".",
                "acquire: k, by: ada, lease: 0 | \"lease\" must be a whole number from 1 to 65535, not \"0\".",
                "acquire: k, by: [ada, ada] | \"by\" must be the name of an actor.",
                "acquire: a b, by: ada | A key cannot contain a space.",
                "acquire: [k, k], by: ada | The keys of a set must be distinct",
                "acquire: k, by: ada, expect: A1 granted | \"A1 granted\" is not a valid expectation. Write a row, an outcome",
                "acquire: k, by: ada, expect: A9 granted ada | \"A9\" is not a row; the rows are A1, A2,",
                "acquire: k, by: ada, expect: A1 grantd ada | \"grantd\" is not an outcome; did you mean \"granted\"?",
                "release: k, by: ada, token: two | No earlier step defines a token \"two\"; valid names: one.",
                "pass: 90000 | \"pass\" must be a whole number from 1 to 86400, not \"90000\".",
                "pass: 1, timers: never | \"timers\" must be one of on-time, late, not \"never\".",
                "write: r, by: ada, expect: maybe | \"expect\" must be one of accepted, rejected, not \"maybe\".",
                "repeat: forever, steps: [{pass: 1}] | \"repeat\" must be a whole number from 1 to 1000, not \"forever\".",
                "repeat: 2 | A repeat needs its own \"steps\"."
            })
    void anInvalidStepIsReportedWithItsLineAndTheAllowedValues(String step, String sentence) {
        assertThat(problemsOf(HEAD + FIRST + "- {" + step + "}\n"))
                .anySatisfy(
                        problem -> assertThat(problem).startsWith("x.yaml:6: ").contains(sentence));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "title | The field \"title\" is missing",
                "actors | The field \"actors\" is missing; it lists the clients",
                "steps | The field \"steps\" is missing"
            })
    void aMissingFieldIsReported(String name, String sentence) {
        String text = (HEAD + FIRST).replace(name + ":", "other:");

        assertThat(problemsOf(text)).anySatisfy(problem -> assertThat(problem).contains(sentence));
    }

    @Test
    void aRowThatNoStepExpectsIsReported() {
        assertThat(problemsOf((HEAD + FIRST).replace("[A1]", "[A1, R2]")))
                .containsExactly(
                        "x.yaml:2: No step expects [R2]; remove it from \"rows\", or add a step that expects it.");
    }

    @Test
    void repeatsBeyondTheLimitAreReportedAndNotExpanded() {
        String many = "- {repeat: 1000, steps: [{repeat: 1000, steps: [{pass: 1}]}]}\n";

        assertThat(problemsOf(HEAD + FIRST + many))
                .containsExactly("x.yaml:6: There are more than 1000 steps, including repeats; remove some or"
                        + " repeat less often.");
    }

    @Test
    void recursiveStepsAreReported() {
        assertThat(problemsOf(HEAD + FIRST + "- &again {repeat: 2, steps: [*again]}\n"))
                .singleElement()
                .asString()
                .startsWith("x.yaml:6: ");
    }

    @Test
    void allProblemsAreReportedTogether() {
        assertThat(problemsOf(HEAD + "- {acquire: k, by: bob}\n- {await: cem}\n- {pass: x}\n"))
                .hasSizeGreaterThanOrEqualTo(3);
    }

    @Test
    void invalidYamlIsReportedWithItsLine() {
        assertThat(problemsOf("title: t\nrows: [A1\n"))
                .singleElement()
                .asString()
                .contains("x.yaml:", "not valid YAML");
    }

    @Test
    void anEmptyFileIsReported() {
        assertThat(problemsOf("")).singleElement().asString().startsWith("x.yaml: The file is empty");
    }

    @Test
    void aMissingBinaryOrOversizedFileIsReported() throws IOException {
        Path binary = Files.write(folder.resolve("b.yaml"), new byte[] {(byte) 0xC3, 0x28});
        Path big = Files.write(folder.resolve("c.yaml"), new byte[300 * 1_024]);

        assertThat(problems(ScenarioReader.read(folder.resolve("none.yaml"))).getFirst())
                .contains("does not exist");
        assertThat(problems(ScenarioReader.read(binary)).getFirst()).contains("not valid UTF-8");
        assertThat(problems(ScenarioReader.read(big)).getFirst()).contains("256 KiB");
    }

    @Test
    void durationsMayHaveUnits() {
        String steps = HEAD + "- {acquire: k, by: ada, wait: %s, lease: %s, expect: A1 granted ada}\n- {pass: %s}\n";

        assertThat(ScenarioReader.read("x.yaml", steps.formatted("10 s", "2min", "1m")))
                .isNotInstanceOf(ReadOutcome.Unreadable.class)
                .isEqualTo(ScenarioReader.read("x.yaml", steps.formatted(10, 120, 60)));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "nodes: 2 | pass: 1 | \"nodes\" must be one of 1, 3, not \"2\".",
                "nodes: 1 | crash: 0 | \"crash\" needs a cluster; add \"nodes: 3\"",
                "nodes: 3 | crash: 3 | \"crash\" must be a whole number from 0 to 2",
                "nodes: 3 | pass: 1, timers: late | \"timers: late\" works only with a single server",
                "nodes: 3, server: single | pass: 1 | \"server: single\" works only with a single server",
                "nodes: 3 | check-node: 1 | This step needs the field \"role\"",
                "nodes: 1 | acquire: [], by: ada | \"acquire\" must be a key, or a list of keys.",
                "nodes: 1 | acquire: k, by: ada, reply: slow | must be one of delivered, delayed, lost",
                "nodes: 1 | write: r, by: ada, request: delayed, expect: rejected | move it to the \"deliver\" step",
                "nodes: 1 | deliver: ada, expect: refused | must be one of accepted, rejected",
                "nodes: 1 | read: r, by: ada | The resource \"r\" has no value",
                "clocks: {adda: {rate: 50}} | pass: 1 | did you mean \"ada\"?",
                "clocks: {ada: {rate: 0.5}} | pass: 1 | \"rate\" must be a whole number from 0 to 1000",
                "resources: [r] | pass: 1 | such as {balance: {value: 100}}.",
                "resources: {r: 100} | pass: 1 | such as {balance: {value: 100}}.",
                "resources: {a: {}, b: {}, c: {}, d: {}, e: {}} | pass: 1 | at most 4 resources",
                "resources: {balance: {value: 1}} | read: balanse, by: ada | did you mean \"balance\"?",
                "resources: {r: {value: 1}} | write: r, by: ada | This step needs the field \"add\"",
                "resources: {r: {}} | write: r, by: ada, fencing: off | set \"fencing\" there"
            })
    void aMistakeAboutNodesMessagesClocksOrResourcesGivesOneProblem(String setting, String step, String sentence) {
        assertThat(problemsOf("{title: t, actors: [ada], %s, steps: [{%s}]}".formatted(setting, step)))
                .singleElement()
                .asString()
                .contains(sentence);
    }

    @Test
    void problemsAreInTheOrderOfTheirLines() {
        assertThat(problemsOf("title: []\nsteps: [{pass: x}]\nactors: [Ada]\n"))
                .extracting(problem -> problem.substring(0, problem.indexOf(' ')))
                .containsExactly("x.yaml:1:", "x.yaml:2:", "x.yaml:3:");
    }
}
