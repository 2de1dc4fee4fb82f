package io.ticketing.app.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.ticketing.app.cli.base.ExitCode;
import io.ticketing.app.cli.testing.RunningCommand;
import io.ticketing.app.system.manual.Example;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/**
 * Checks the help and the manual against the real commands. It only parses the examples; {@code ExamplesTest} runs
 * them.
 */
class HelpTest {
    private static final Pattern FLAG = Pattern.compile("(?<![\\w-])--[a-z][a-z0-9-]*");

    /** The flags of other programs that the manual mentions. */
    private static final Set<String> FOREIGN_FLAGS = Set.of(
            "--no-install-recommends",
            "--cask",
            "--now",
            "--secret",
            "--context",
            "--name",
            "--health-cmd",
            "--stop-timeout",
            "--from-file",
            "--from-literal",
            "--all-namespaces",
            "--field-selector",
            "--all-containers",
            "--tail");

    /** The scripts that list their flags in their first comment. */
    private static final List<String> SCRIPTS = List.of("package", "test", "bench");

    /** Building the model takes far longer than parsing, and picocli resets it for each command line. */
    private static final CommandLine PARSER = CommandLines.describe();

    static Stream<String> commands() {
        return Example.commands().map(command -> command.getCommandSpec().qualifiedName());
    }

    static Stream<Example> examples() throws IOException {
        return Example.all().stream().filter(example -> !example.isMention());
    }

    private static String help(String command) {
        return new RunningCommand(
                        Stream.of((command + " --help").split(" ")).skip(1).toArray(String[]::new))
                .assertExitCode(0)
                .out();
    }

    private static List<String> unknownFlags(String text) {
        return FLAG.matcher(text)
                .results()
                .map(MatchResult::group)
                .filter(flag -> !FOREIGN_FLAGS.contains(flag)
                        && Example.commands()
                                .allMatch(command -> command.getCommandSpec().findOption(flag) == null))
                .toList();
    }

    @ParameterizedTest
    @MethodSource("commands")
    void everyCommandHasHelpThatNamesOnlyFlagsThatExist(String command) {
        String help = help(command);

        assertThat(help).contains("Usage: " + command);
        assertThat(unknownFlags(help.replaceAll("(?<=\\w-)\\R +", ""))).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("io.ticketing.app.system.manual.Example#pages")
    void theManualNamesOnlyFlagsThatExist(Path page) throws IOException {
        assertThat(unknownFlags(Files.readString(page))).isSubsetOf(flagsOfScripts());
    }

    private static List<String> flagsOfScripts() throws IOException {
        List<String> flags = new ArrayList<>();
        for (String script : SCRIPTS) {
            Files.readAllLines(Path.of("../..", script)).stream()
                    .takeWhile(line -> line.startsWith("#"))
                    .flatMap(line -> FLAG.matcher(line).results())
                    .forEach(flag -> flags.add(flag.group()));
        }
        return flags;
    }

    @ParameterizedTest
    @MethodSource("examples")
    void everyExampleCanBeParsed(Example example) {
        assertThatCode(() -> PARSER.parseArgs(example.arguments().toArray(String[]::new)))
                .doesNotThrowAnyException();
    }

    @ParameterizedTest
    @MethodSource("io.ticketing.app.system.manual.Example#commands")
    void helpIsTheSameAsWhenAllCommandsAreRead(CommandLine command) {
        assertThat(help(command.getCommandSpec().qualifiedName()))
                .isEqualTo(command.getUsageMessage(CommandHelp.colours()));
    }

    @Test
    void theHelpCommandKnowsTheOptionsOfAnother() {
        assertThat(new RunningCommand("help", "serve").assertExitCode(0).out()).contains("--listen=", "--check");
    }

    @Test
    void theCommandsAreGroupedByTask() {
        assertThat(new RunningCommand("--help").assertExitCode(0).out())
                .containsSubsequence(
                        "See who holds",
                        "  keys ",
                        "Acquire and release",
                        "  force-release ",
                        "Run servers",
                        "  serve ",
                        "Test failovers",
                        "  drill ",
                        "Teach and learn",
                        "  scenario ",
                        "Get help",
                        "  help ")
                .containsOnlyOnce("  drill ");
    }

    @Test
    void aLongExampleStaysOnOneLine() {
        assertThat(help("ticketing record").lines())
                .contains("  ticketing record --server a:5225,b:5225,c:5225 --limit 500 --seconds 3600 monday.rec");
    }

    @ParameterizedTest
    @EnumSource
    void everyExitCodeIsInHelpAndManual(ExitCode code) throws IOException {
        assertThat(help("ticketing")).containsPattern("(?s)Exit codes:.*  " + code.number() + " [a-z]");
        assertThat(Files.readString(Path.of("../../docs/command-line.md"))).contains("\n| " + code.number() + " | ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"waiters-per-key", "waiters", "keys", "connections", "pipelined-per-connection"})
    void aWrongLimitIsNamedByAFlagThatCanBeTyped(String limit) {
        for (String name : List.of(limit, limit.toUpperCase(Locale.ROOT).replace('-', '_'))) {
            assertThat(new RunningCommand(
                                    "serve",
                                    "--check",
                                    "--listen",
                                    "0.3=127.0.0.1:0",
                                    "--observer",
                                    "off",
                                    "--limit",
                                    name + "=many")
                            .assertExitCode(2))
                    .satisfies(ended -> assertThat(ended.out() + ended.err()).contains("--limit " + limit + ":"));
        }
    }
}
