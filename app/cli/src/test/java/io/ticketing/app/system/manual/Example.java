package io.ticketing.app.system.manual;

import io.ticketing.app.cli.CommandLines;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine;

/**
 * One example command line from the help or the manual.
 *
 * @param source the command whose help shows the example, or the page of the manual
 * @param variables the environment variables that are set before the program's name
 * @param jq the jq command that the output is piped into; empty if there is none
 */
public record Example(String source, String variables, List<String> arguments, String jq) {
    private static final CommandLine PROGRAM = CommandLines.describe();
    private static final String WORD = "(?:'[^']*'|\"[^\"]*\"|[^\\s'\"|&;<>()#])+";
    private static final Pattern CALL =
            Pattern.compile("(?m)(?:^|[(&;|]) *((?:\\w+=[^\\s(]+ +)*)(?:\\./)?ticketing((?: +" + WORD
                    + ")+)(?: *\\| *(jq(?: +" + WORD + ")+))?");
    private static final Pattern CODE = Pattern.compile("(?s)```sh\n(.*?)```|```.*?```|`([^`]+)`");

    /** The values to substitute for the manual's placeholders. */
    private static final Map<String, String> VALUES = Map.of(
            "$token",
            "5012",
            "THRESHOLD",
            "waiters>10",
            "COMMAND",
            "keys",
            "SLOT",
            "1",
            "$peers",
            "127.0.0.1:5225,127.0.0.1:5226,127.0.0.1:5227");

    /** The commands that start a cluster or a window, each with its main example. */
    private static final Map<String, String> COSTLY = Map.of(
            "cluster", "ticketing cluster --wire 0.3",
            "demo", "ticketing demo",
            "drill", "ticketing drill --history drill.jsonl",
            "console", "ticketing console --server 127.0.0.1:5225");

    /** Returns the examples from the help of every command, followed by those from every page. */
    public static List<Example> all() throws IOException {
        List<Example> all = new ArrayList<>();
        commands()
                .forEach(command -> all.addAll(in(
                        command.getCommandSpec().qualifiedName(), command.getUsageMessage(CommandLine.Help.Ansi.OFF))));
        for (Path page : pages()) {
            CODE.matcher(Files.readString(page))
                    .results()
                    .flatMap(code -> Stream.of(
                            code.group(1),
                            code.group(2) == null ? null : code.group(2).replace('\n', ' ')))
                    .filter(Objects::nonNull)
                    .forEach(code -> all.addAll(in(page.toString(), code)));
        }
        return all;
    }

    /**
     * Returns the distinct examples that can be run. Calls of {@code --help} and mere mentions of a command's name are
     * left out.
     */
    static Stream<Example> runnable() throws IOException {
        Set<String> seen = new HashSet<>();
        return all().stream()
                .filter(example ->
                        !example.isMention() && !example.arguments().contains("--help") && seen.add(example.line()));
    }

    public static Stream<CommandLine> commands() {
        return withSubcommands(PROGRAM);
    }

    private static Stream<CommandLine> withSubcommands(CommandLine command) {
        return Stream.concat(
                Stream.of(command), command.getSubcommands().values().stream().flatMap(Example::withSubcommands));
    }

    static List<Path> pages() throws IOException {
        try (Stream<Path> files = Files.walk(Path.of("../../docs"))) {
            return Stream.concat(
                            Stream.of(Path.of("../../README.md")),
                            files.filter(file -> file.toString().endsWith(".md"))
                                    .sorted())
                    .toList();
        }
    }

    static List<Example> in(String source, String script) {
        return CALL.matcher(script.replace("\\\n", " "))
                .results()
                .map(call -> new Example(
                        source, call.group(1), words(call.group(2)), Objects.requireNonNullElse(call.group(3), "")))
                .toList();
    }

    private static List<String> words(String line) {
        return Pattern.compile(WORD)
                .matcher(line)
                .results()
                .map(word -> word.group().replaceAll("'([^']*)'|\"([^\"]*)\"", "$1$2"))
                .map(word -> VALUES.getOrDefault(word, word))
                .toList();
    }

    String command() {
        return arguments.getFirst();
    }

    /** Returns whether this only mentions a command by name, without the arguments that the command requires. */
    public boolean isMention() {
        return commands()
                .map(CommandLine::getCommandSpec)
                .filter(spec -> spec.qualifiedName().equals(line()))
                .anyMatch(spec ->
                        !spec.requiredArgs().isEmpty() || !spec.subcommands().isEmpty());
    }

    /** Returns whether this is a further example of a costly command. Only a release runs those. */
    boolean isLong() {
        return !COSTLY.getOrDefault(command(), line()).equals(line());
    }

    boolean namesRecording() {
        return arguments.stream().anyMatch(word -> word.endsWith(".rec"));
    }

    /** Returns whether the example needs a cluster that is set up node by node. */
    boolean needsNodes() {
        return line().matches(".*(ticketing members|--self|cluster_self|--join|--attach).*");
    }

    String line() {
        return variables + "ticketing " + String.join(" ", arguments) + (jq.isEmpty() ? "" : " | " + jq);
    }

    @Override
    public String toString() {
        return source + ": " + line();
    }
}
