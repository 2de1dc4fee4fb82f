package io.ticketing.app.names;

import io.ticketing.app.words.AppProblem;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.api.Dump;
import org.snakeyaml.engine.v2.api.DumpSettings;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.common.FlowStyle;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

/** Names as a YAML list, alone or under one heading. Every value is the text that stands there: 007 is no number. */
final class NamesYaml {
    /** A # after a blank, outside of quotes. */
    private static final Pattern COMMENT = Pattern.compile("(?m)^(?:'[^'\\n]*'|\"[^\"\\n]*\"|[^#\\n]|(?<=\\S)#)*+#");
    /** YAML would take the chat channel in "contact: #billing" for a comment, and stumble over @anna or a colon at the end. */
    private static final Pattern NEEDS_QUOTES =
            Pattern.compile("(?m)^([ -]*\\w[\\w -]*: +)([#@]\\w[^\\s']*|\\w[^\\s']*:)(?= *$| +#)");

    private NamesYaml() {}

    static NamesFile.Content read(String written) {
        String text = NEEDS_QUOTES
                .matcher(written.replaceAll("\\p{Zs}", " ").replace("\t", "  "))
                .replaceAll("$1'$2'");
        NamesReading reading = new NamesReading();
        if (COMMENT.matcher(text).find()) {
            reading.forbidRewriting();
        }
        try {
            for (Node root : new Compose(LoadSettings.builder().build()).composeAllFromString(text)) {
                entries(root).forEach(entry -> add(entry, reading));
            }
        } catch (MarkedYamlEngineException wrong) {
            throw NamesReading.mistake(
                    wrong.getProblemMark().map(mark -> mark.getLine() + 1).orElse(1), AppProblem.of("names.yaml"));
        } catch (YamlEngineException | NumberFormatException | StackOverflowError _) {
            // The last two are the parser's answers to an escape beyond Unicode, and to thousands of levels.
            throw NamesReading.mistake(1, AppProblem.of("names.yaml"));
        }
        return reading.content();
    }

    private static List<Node> entries(Node root) {
        Node list = root instanceof MappingNode top && top.getValue().size() == 1
                ? top.getValue().getFirst().getValueNode()
                : root;
        if (list instanceof SequenceNode entries) {
            return entries.getValue();
        }
        return list instanceof ScalarNode && scalar(list).isEmpty() ? List.of() : List.of(root);
    }

    private static void add(Node entry, NamesReading reading) {
        if (!(entry instanceof MappingNode mapping)) {
            throw NamesReading.mistake(lineOf(entry), AppProblem.of("names.yaml"));
        }
        List<String> headings = mapping.getValue().stream()
                .map(field -> scalar(field.getKeyNode()))
                .toList();
        reading.add(
                lineOf(entry),
                headings,
                mapping.getValue().stream().map(NamesYaml::value).toList());
    }

    private static String value(NodeTuple field) {
        return field.getValueNode() instanceof SequenceNode several
                ? several.getValue().stream().map(NamesYaml::scalar).collect(Collectors.joining(", "))
                : scalar(field.getValueNode());
    }

    private static String scalar(Node node) {
        if (node instanceof ScalarNode scalar) {
            return scalar.isPlain() && scalar.getValue().matches("~|null") ? "" : scalar.getValue();
        }
        throw NamesReading.mistake(lineOf(node), AppProblem.of("names.yaml"));
    }

    private static int lineOf(Node node) {
        return node.getStartMark().map(mark -> mark.getLine() + 1).orElse(1);
    }

    static String write(List<NameRow> rows) {
        return new Dump(DumpSettings.builder()
                        .setDefaultFlowStyle(FlowStyle.BLOCK)
                        .setSplitLines(false)
                        .build())
                .dumpToString(rows.stream().map(NamesYaml::entry).toList());
    }

    private static Map<String, String> entry(NameRow row) {
        Map<String, String> entry = new LinkedHashMap<>();
        Stream.of(NameField.values()).forEach(field -> entry.put(field.id(), field.of(row)));
        entry.values().removeIf(String::isEmpty);
        return entry;
    }
}
