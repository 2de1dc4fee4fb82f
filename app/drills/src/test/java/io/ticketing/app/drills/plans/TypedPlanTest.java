package io.ticketing.app.drills.plans;

import static io.ticketing.app.drills.plans.PlanReaderTest.valid;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.ticketing.app.operations.state.keys.KeyPattern;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads plans as people type them. Scenarios and puzzles have the same reader of YAML. */
class TypedPlanTest {
    private static final String EVENT = "grant of account:*";
    private static final String PLAN = """
            nodes: 3
            wire: 0.4
            faults:
              - fault: delay-reply
                on: grant of account:*
                # It's slow: [very
                for: 2s
              - {fault: cut, node: leader}
              - fault: "sigkill"
            """;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "grant of \"account:*\"",
                "grant of 'account:*'",
                "grant of `account:*`",
                "grant of “account:*”",
                "grant of „account:*“",
                "grant of ‘account:*’",
                "grant of »account:*«",
                "“grant of account:*”",
                "'grant of \"account:*\"'"
            })
    void quotesAreNotPartOfTheKey(String event) {
        assertThat(valid(PLAN.replace(EVENT, event))).isEqualTo(valid(PLAN));
    }

    @ParameterizedTest
    @ValueSource(strings = {"\"a\"", "'a", "a'", "\"", "it's", "a\u00A0b", "a\u200B"})
    void aKeyBetweenQuotesIsTakenLiterallyAndWrittenBack(String key) {
        FaultPlan plan = valid(PLAN.replace(EVENT, "grant of `" + key + "`"));

        assertThat(plan.faults().getFirst().event().orElseThrow().keys()).contains(new KeyPattern(key));
        assertThat(valid(PlanWriter.write(plan))).isEqualTo(plan);
    }

    static Stream<Arguments> slips() {
        return Stream.of(
                arguments("nodes: 3", "nodes:3", "2 yaml.syntax"),
                arguments("wire: ", "wire:", "3 yaml.syntax"),
                arguments(": delay", ":delay", "5 yaml.syntax"),
                arguments("on: ", "on:", "6 yaml.syntax"),
                arguments("node: ", "node:", "8 scenario.unknown"),
                arguments(": \"sig", ":\"sig", "9 plan.entry"),
                arguments("nodes: ", "nodes：", "2 yaml.syntax"),
                arguments("for: ", "for： ", "8 yaml.syntax"),
                arguments("node: ", "node：", "8 scenario.unknown"),
                arguments("nodes:", "nodes", "2 yaml.syntax"),
                arguments("faults:", "faults", "4 yaml.syntax"),
                arguments("for:", "for =", "8 yaml.syntax"),
                arguments("account:*", "account: 1", "5 yaml.syntax"),
                arguments("account:*", "account:", "5 yaml.syntax"),
                arguments("- fault: d", "-fault: d", "5 yaml.syntax"),
                arguments("- {", "-{", "8 yaml.syntax"),
                arguments("- ", "– ", "5 yaml.syntax"),
                arguments("nodes: ", "nodes:\u00A0", "2 yaml.syntax"),
                arguments("  ", "\u00A0\u00A0", "7 yaml.syntax"),
                arguments("    on", "\u00A0   on", "7 yaml.syntax"),
                arguments("account:*", "account:*\u00A0", "5 yaml.invisible"),
                arguments(", node", ",\u00A0node", "8 yaml.invisible"),
                arguments("leader}", "leader}\u00A0", "8 yaml.syntax"),
                arguments("wire", "\u200Bwire", "2 yaml.invisible"),
                arguments("account", "\u200Baccount", "5 yaml.invisible"),
                arguments("2s", "2\bs", "7 yaml.invisible"),
                arguments("    on", "\ton", "5 yaml.syntax"),
                arguments("  ", "\t", "4 yaml.syntax"),
                arguments("2s", "*two", "7 yaml.syntax"),
                arguments("2s", "#2", "7 scenario.is"),
                arguments("nodes", "// My plan\nnodes", "2 yaml.syntax"),
                arguments("# It's slow: [very", "// slow", "7 yaml.syntax"),
                arguments("account:*", "'a','b'", "5 scenario.isnot"),
                arguments("2s", "*", "7 yaml.syntax"),
                arguments("2s", "@two", "7 yaml.syntax"),
                arguments("2s", "%two", "7 yaml.syntax"),
                arguments("leader", "@leader", "8 yaml.syntax"),
                arguments("0.4", "\"0.4", "9 yaml.syntax"),
                arguments("0.4", "'0.4", "6 yaml.syntax"),
                arguments("2s", "'2s", "10 yaml.syntax"),
                arguments("leader", "\"leader”", "9 yaml.syntax"),
                arguments("0.4", "“0.4”", "2 yaml.quote.typographic"),
                arguments("2s", "\"2\" s", "7 yaml.syntax"),
                arguments("2s", "\"C:\\data\"", "7 yaml.syntax"),
                arguments("0.4", "[0.4", "3 yaml.syntax"),
                arguments("leader}", "leader", "9 yaml.syntax"),
                arguments("leader}", "leader]", "8 yaml.syntax"),
                arguments("cut,", "cut", "8 yaml.syntax"),
                arguments("leader}", "leader,\n      at: 1 for: 2}", "9 yaml.syntax"),
                arguments("    on", "     on", "5 yaml.syntax"),
                arguments("    for", "   for", "7 yaml.syntax"),
                arguments("  - {", " - {", "8 yaml.syntax"),
                arguments("faults:", "---\nfaults:", "4 yaml.documents"),
                arguments("nodes", "```yaml\nnodes", "1 yaml.syntax"),
                arguments("for: 2s", "on: grant", "7 scenario.twice"),
                arguments("wire: 0.4", "wires:\n  - 0.4", "2 scenario.unknown"),
                arguments("account:*", "\"account:*", "5 scenario.isnot"),
                arguments("account:*", "key account:*", "5 scenario.isnot"));
    }

    @ParameterizedTest
    @MethodSource("slips")
    void aSlipIsRefusedWithALine(String right, String typed, String expected) {
        assertThat(problems(PLAN.replace(right, typed))).first().isEqualTo("p:" + expected);
    }

    @Test
    void aSyntaxErrorHasTheParsersPositionAndReasonAndAHint() {
        assertThat(PlanReader.read("p", "nodes: 3\nwire: '0.4\nfaults: []"))
                .asString()
                .contains(
                        "p:3: This is not valid YAML in column 11 (found unexpected end of stream,",
                        "quoted scalar that begins in line 2). Check this line");
    }

    private static List<String> problems(String text) {
        return ((PlanReader.Unreadable) PlanReader.read("p", text))
                .problems().stream()
                        .map(found -> found.location() + " " + found.problem().code())
                        .toList();
    }
}
