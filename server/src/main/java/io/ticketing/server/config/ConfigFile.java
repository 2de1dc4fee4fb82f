package io.ticketing.server.config;

import io.ticketing.file.NameSuggester;
import io.ticketing.file.PathText;
import io.ticketing.file.TextFile;
import io.ticketing.file.UnreadableText;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.AddressText;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

/** Parses the YAML configuration file strictly, and reports each problem with its line number. */
final class ConfigFile {
    private static final int MAX_BYTES = 1 << 20;
    private static final Pattern BEFORE_VALUE = Pattern.compile("(?m)^[\\p{Zs}-]*+(?:[\\w.-]+\\p{Zs}*:\\p{Zs}*)?");

    private final String fileName;
    private final List<ConfigProblem> problems;
    private final Map<Setting<?>, List<SourcedValue<String>>> texts = new HashMap<>();

    private ConfigFile(String fileName, List<ConfigProblem> problems) {
        this.fileName = fileName;
        this.problems = problems;
    }

    /** Returns the unparsed values in the file, and adds any errors to {@code problems}. */
    static Map<Setting<?>, List<SourcedValue<String>>> read(Path file, List<ConfigProblem> problems) {
        ConfigFile source = new ConfigFile(file.toString(), problems);
        try {
            source.readText(TextFile.read(file, MAX_BYTES));
        } catch (UnreadableText unreadable) {
            problems.add(new ConfigProblem(source.fileName, unreadable.sentence("The file")));
        }
        return source.texts;
    }

    private void readText(String text) {
        try {
            Iterator<Node> documents = new Compose(
                            LoadSettings.builder().setLabel(fileName).build())
                    .composeAllFromString(withPlainBlanks(text))
                    .iterator();
            if (!documents.hasNext()) {
                return;
            }
            Node first = documents.next();
            // An empty document before a second one is no error of its own.
            if (first instanceof MappingNode || !documents.hasNext()) {
                readSection(first, "");
            }
            if (documents.hasNext()) {
                problem(
                        documents.next(),
                        "The \"---\" above this line begins a second document, but the file can have only one."
                                + " Remove it.");
            }
        } catch (MarkedYamlEngineException notYaml) {
            problems.add(new ConfigProblem(position(notYaml.getProblemMark()), explain(notYaml)));
        } catch (YamlEngineException | NumberFormatException | StackOverflowError notYaml) {
            // The parser throws NumberFormatException for an escape outside Unicode, and overflows the stack on
            // thousands of nested levels.
            problems.add(new ConfigProblem(
                    fileName, "This is not valid YAML (" + Problem.from(notYaml) + "). Correct the file."));
        }
    }

    /** The parser can give up far below an unclosed quote or bracket, so this also says what it was reading. */
    private static String explain(MarkedYamlEngineException error) {
        int column = error.getProblemMark().map(Mark::getColumn).orElse(0) + 1;
        String context = error.getContextMark()
                .map(start -> ", " + error.getContext() + " that begins in line " + (start.getLine() + 1))
                .orElse("");
        String reason = error.getProblem().replace('\n', ' ') + context;
        return "This is not valid YAML in column " + column + " (" + reason + "). Check this line and those above it."
                + " Indentation and the gap after a colon or dash need plain spaces, not tabs. A value that has a"
                + " colon, or begins with a sign such as @ or *, needs straight quotes. Put a value with a"
                + " backslash in single quotes.";
    }

    /**
     * Replaces no-break spaces in indentation and after keys. Text copied from a web page contains them, and YAML
     * treats them as letters. No-break spaces inside a value are kept.
     */
    private static String withPlainBlanks(String text) {
        return BEFORE_VALUE.matcher(text).replaceAll(start -> start.group().replaceAll("\\p{Zs}", " "));
    }

    private void readSection(Node section, String prefix) {
        Map<String, Setting<?>> settings = ServerSettings.byKey();
        List<String> names = settings.keySet().stream()
                .filter(key -> key.startsWith(prefix))
                .map(key -> key.substring(prefix.length()).replaceFirst("\\..*", ""))
                .distinct()
                .toList();
        eachOf(section, names, (name, value) -> {
            Setting<?> setting = settings.get(prefix + name);
            if (setting == null) {
                readSection(value, prefix + name + ".");
            } else if (texts.containsKey(setting)) {
                problem(
                        value,
                        "The name \"" + name
                                + "\" appears both at the top level and in a section. Keep only one of them.");
            } else {
                texts.put(setting, textsOf(value, setting.type()).toList());
            }
        });
    }

    /** Converts a YAML value to the strings that the setting's flag would take. */
    private Stream<SourcedValue<String>> textsOf(Node value, SettingType<?> type) {
        return switch (type.shape()) {
            case TEXT, SWITCH -> scalar(value, type);
            case FILE -> scalar(value, type).map(path -> resolved(path, (text, in) -> in.resolve(PathText.read(text))));
            case DIRECTORY -> scalar(value, type).map(path -> resolved(path, PathText::readDataDirectory));
            case DIRECTORY_OR_OFF ->
                scalar(value, type)
                        .map(path ->
                                SettingType.isOff(path.value()) ? path : resolved(path, PathText::readDataDirectory));
            case REPEATED -> elements(value).flatMap(one -> scalar(one, type));
            case ADDRESSES -> addresses(value, type);
            case ADDRESSES_BY_WIRE -> addressesByWire(value, type);
        };
    }

    /** Resolves a relative path against the directory of the configuration file, not the working directory. */
    private SourcedValue<String> resolved(SourcedValue<String> path, BiFunction<String, Path, Path> reader) {
        try {
            Path folder = Path.of(fileName).resolveSibling("");
            return path.with(reader.apply(path.value(), folder).toString());
        } catch (InvalidPathException toBeReportedByItsReader) {
            return path;
        }
    }

    /**
     * Reads node addresses in any of three forms: a list of nodes, a list with one entry per wire protocol version, or
     * a map from each version to its nodes.
     */
    private Stream<SourcedValue<String>> addressesByWire(Node value, SettingType<?> type) {
        if (value instanceof MappingNode) {
            List<SourcedValue<String>> lists = new ArrayList<>();
            eachOf(
                    value,
                    Listener.WIRE_LABELS,
                    (wire, nodes) ->
                            addresses(nodes, type).forEach(list -> lists.add(list.with(wire + "=" + list.value()))));
            return lists.stream();
        }
        return elements(value).allMatch(ConfigFile::isOneAddress)
                ? addresses(value, type)
                : elements(value).flatMap(entry -> addresses(entry, type));
    }

    private static boolean isOneAddress(Node node) {
        return node instanceof ScalarNode scalar
                && !scalar.getValue().contains("=")
                && AddressText.split(scalar.getValue()).size() == 1;
    }

    private Stream<SourcedValue<String>> addresses(Node value, SettingType<?> type) {
        int before = problems.size();
        String list = elements(value)
                .flatMap(one -> scalar(one, type))
                .flatMap(text -> AddressText.split(text.value()).stream())
                .collect(Collectors.joining(","));
        return problems.size() > before ? Stream.empty() : stated(list, value);
    }

    private static Stream<Node> elements(Node value) {
        return value instanceof SequenceNode sequence ? sequence.getValue().stream() : Stream.of(value);
    }

    /** Calls {@code entry} for each known key of a mapping, and reports unknown and repeated keys. */
    private void eachOf(Node node, List<String> known, BiConsumer<String, Node> entry) {
        if (!(node instanceof MappingNode mapping)) {
            problem(node, "Expected one name and value per line, such as \"" + known.getFirst() + ": …\".");
            return;
        }
        Set<String> seen = new HashSet<>();
        for (NodeTuple tuple : mapping.getValue()) {
            String name = tuple.getKeyNode() instanceof ScalarNode scalar ? scalar.getValue() : "";
            if (!known.contains(name)) {
                problem(
                        tuple.getKeyNode(),
                        "The name \"" + name + "\" is not known; " + NameSuggester.hint(name, known));
            } else if (!seen.add(name)) {
                problem(tuple.getKeyNode(), "The name \"" + name + "\" appears twice. Keep only one of them.");
            } else {
                entry.accept(name, tuple.getValueNode());
            }
        }
    }

    private Stream<SourcedValue<String>> scalar(Node node, SettingType<?> type) {
        if (node instanceof ScalarNode scalar && !scalar.getValue().isEmpty()) {
            return stated(scalar.getValue(), node);
        }
        problem(node, "Expected " + type.expected() + ".");
        return Stream.empty();
    }

    private Stream<SourcedValue<String>> stated(String text, Node node) {
        return Stream.of(new SourcedValue<>(text, position(node.getStartMark()), SourcedValue.Origin.FILE));
    }

    private String position(Optional<Mark> mark) {
        return fileName + ":" + (mark.map(Mark::getLine).orElse(0) + 1);
    }

    private void problem(Node node, String sentence) {
        problems.add(new ConfigProblem(position(node.getStartMark()), sentence));
    }
}
