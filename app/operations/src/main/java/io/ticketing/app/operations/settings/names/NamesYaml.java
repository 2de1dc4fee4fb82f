package io.ticketing.app.operations.settings.names;

import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.app.operations.platform.yaml.YamlComments;
import io.ticketing.app.operations.platform.yaml.YamlText;
import io.ticketing.problem.InvalidValue;
import io.ticketing.problem.Problem;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.api.Dump;
import org.snakeyaml.engine.v2.api.DumpSettings;
import org.snakeyaml.engine.v2.common.FlowStyle;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.schema.CoreSchema;

/**
 * Reads and writes a name table as YAML. It accepts a list of entries, lists under headings, entries under the names of
 * their services, and declarations under their keys. Every value is read as text, so 007 is not converted to a number.
 */
final class NamesYaml {
    private static final int MAX_DEPTH = 8;

    /** Matches the start of a comment that looks like a chat channel or a number, up to a # that does not. */
    private static final Pattern HASH_WORDS = Pattern.compile("^#[\\p{L}\\p{N}_].*?(?= #(?![\\p{L}\\p{N}_])|$)");

    private final NamesCollector collector;
    private final YamlComments comments;

    /** The nodes that were already visited. A YAML alias can refer to a node again, even from within that node. */
    private final Set<Node> visited = Collections.newSetFromMap(new IdentityHashMap<>());

    private NamesYaml(NamesCollector collector, YamlComments comments) {
        this.collector = collector;
        this.comments = comments;
    }

    static void read(String written, NamesCollector collector) {
        // YAML takes a no-break space for a letter, so an entry that is indented with them would silently fall apart.
        String text = written.replaceAll("\\p{Zs}", " ");
        switch (YamlText.parse(text)) {
            case YamlText.Parsed(List<Node> documents) ->
                new NamesYaml(collector, new YamlComments(text)).readAll(documents);
            case YamlText.Malformed(Optional<Integer> line, Problem problem) ->
                throw line.map(number -> NamesCollector.errorAt(number, problem))
                        .orElseGet(() -> new InvalidValue(problem));
        }
    }

    private void readAll(List<Node> documents) {
        if (!comments.isEmpty()) {
            collector.forbidRewriting();
        }
        documents.forEach(root -> visit(root, "", 0));
    }

    /**
     * Reads the service entries in a YAML node and its children.
     *
     * @param heading the YAML key under which the node appears, or an empty string
     */
    private void visit(Node node, String heading, int depth) {
        // An alias of a declaration is read again, because it stands under another key.
        if (node instanceof MappingNode mapping && declaresForItsHeading(mapping)) {
            addEntry(mapping, heading, heading.contains("*") ? NameField.PATTERN : NameField.PREFIX);
            return;
        }
        if (!visited.add(node) || isEmpty(node)) {
            return;
        }
        switch (node) {
            case SequenceNode list
            when depth < MAX_DEPTH -> list.getValue().forEach(item -> visit(item, "", depth + 1));
            case MappingNode mapping when isEntry(mapping, depth) -> addEntry(mapping, heading, NameField.SERVICE);
            case MappingNode sections when depth < MAX_DEPTH -> visitSections(sections, depth);
            default -> collector.leaveOutEntry(YamlText.lineOf(node), AppProblem.of("names.yaml"));
        }
    }

    private void visitSections(MappingNode sections, int depth) {
        if (sections.getValue().size() > 1) {
            collector.forbidRewriting();
        }
        for (NodeTuple section : sections.getValue()) {
            Node content = section.getValueNode();
            if (content instanceof ScalarNode && (depth > 0 || !isEmpty(content))) {
                collector.leaveOut(
                        YamlText.lineOf(section.getKeyNode()),
                        NameField.ofHeading(keyOf(section)).isPresent()
                                ? AppProblem.of("names.heading.outside", keyOf(section))
                                : AppProblem.of("names.heading.unknown", keyOf(section)));
            } else {
                visit(content, keyOf(section), depth + 1);
            }
        }
    }

    /**
     * Returns whether a YAML mapping describes one service, rather than being a section that contains such mappings. A
     * section heading such as "services" looks like a field name too, but it has mappings below it rather than a value.
     */
    private static boolean isEntry(MappingNode mapping, int depth) {
        boolean mayHavePattern = depth > 0 || isFlat(mapping);
        return mapping.getValue().stream()
                .filter(field -> NameField.ofHeading(keyOf(field))
                        .filter(known -> !known.isOfDeclaration() || (known == NameField.PATTERN && mayHavePattern))
                        .isPresent())
                .map(NodeTuple::getValueNode)
                .anyMatch(value -> isEmpty(value) ? depth > 0 : isValue(value));
    }

    /**
     * Returns whether a mapping gives a use or a longest hold but neither keys nor addresses, so that its heading must
     * be the key. If it describes a service without naming one, the heading is the service instead.
     */
    private static boolean declaresForItsHeading(MappingNode mapping) {
        Set<NameField> fields = EnumSet.noneOf(NameField.class);
        mapping.getValue().forEach(field -> NameField.ofHeading(keyOf(field)).ifPresent(fields::add));
        boolean declares = fields.removeAll(EnumSet.of(NameField.USE, NameField.LONGEST_HOLD));
        boolean hasSubject = Stream.of(NameField.PREFIX, NameField.PATTERN, NameField.ADDRESSES)
                .anyMatch(fields::contains);
        return declares && !hasSubject && (fields.isEmpty() || fields.contains(NameField.SERVICE)) && isFlat(mapping);
    }

    /** Returns whether a mapping has no entries below it. */
    private static boolean isFlat(MappingNode mapping) {
        return mapping.getValue().stream().map(NodeTuple::getValueNode).allMatch(NamesYaml::isValue);
    }

    private static boolean isValue(Node node) {
        return node instanceof SequenceNode list
                ? !list.getValue().isEmpty() && list.getValue().stream().allMatch(NamesYaml::isWord)
                : node instanceof ScalarNode;
    }

    /**
     * Returns whether a node is a single text. YAML parses an unquoted "invoice:" as a key without a value, so that
     * form counts too.
     */
    private static boolean isWord(Node node) {
        return node instanceof ScalarNode
                || (node instanceof MappingNode mapping
                        && mapping.getValue().size() == 1
                        && isEmpty(mapping.getValue().getFirst().getValueNode()));
    }

    /** Reads an entry. The heading is the value of {@code headed}, unless the entry has that field itself. */
    private void addEntry(MappingNode entry, String heading, NameField headed) {
        List<NodeTuple> pairs = entry.getValue();
        Headings headings = new Headings(
                pairs.stream().map(NamesYaml::keyOf).toList(), index -> collector.reads(keyOf(pairs.get(index))));
        Set<String> keys = new HashSet<>();
        List<String> values = new ArrayList<>();
        for (NodeTuple pair : pairs) {
            int line = YamlText.lineOf(pair.getKeyNode());
            try {
                if (NameField.ofHeading(keyOf(pair)).isPresent() && !keys.add(keyOf(pair))) {
                    throw new InvalidValue(AppProblem.of("names.twice", keyOf(pair)));
                }
                boolean isUsed = headings.isUsed(values.size());
                values.add(isUsed ? valueOf(pair) : "");
                if (!isUsed) {
                    collector.skipHeading(line, keyOf(pair));
                }
            } catch (InvalidValue wrong) {
                collector.leaveOutEntry(line, wrong.problem());
                return;
            }
        }
        Map<NameField, String> fields = headings.read(values);
        if (!headings.fields().contains(headed)) {
            fields.put(headed, heading);
        }
        collector.add(
                YamlText.lineOf(entry),
                headings,
                fields,
                field -> YamlText.lineOf(headings.columnsOf(field).stream()
                        .map(column -> pairs.get(column).getKeyNode())
                        .findFirst()
                        .orElse(entry)));
    }

    private String valueOf(NodeTuple field) {
        NameField known = NameField.ofHeading(keyOf(field)).orElseThrow();
        if (known.isOfDeclaration() && !isValue(field.getValueNode())) {
            // A team may keep notes of any shape under such a heading. They are a wrong value, and do not cost the
            // entry.
            return "{…}";
        }
        Node value = field.getValueNode();
        StringJoiner text = new StringJoiner(", ");
        for (Node item : value instanceof SequenceNode list ? list.getValue() : List.of(value)) {
            if (item instanceof MappingNode labelled && (known == NameField.CONTACT || isWord(item))) {
                labelled.getValue()
                        .forEach(pair ->
                                append(text, scalar(pair.getKeyNode()) + ": " + textOf(pair.getValueNode(), known)));
            } else {
                append(text, textOf(item, known));
            }
        }
        return text.toString();
    }

    /**
     * Returns a single value. YAML cuts "Ida or #desk" off at the #. A contact gets the rest back, and where another
     * field has probably lost something, there is a warning.
     */
    private String textOf(Node node, NameField field) {
        String text = scalar(node);
        Optional<String> rest = comments.after(node)
                .filter(_ -> node instanceof ScalarNode scalar && scalar.isPlain())
                .flatMap(comment -> HASH_WORDS.matcher(comment).results().findFirst())
                .map(MatchResult::group);
        if (rest.isPresent() && field == NameField.CONTACT) {
            return text + " " + rest.get();
        }
        if (rest.isPresent() && (text.isEmpty() || field == NameField.SERVICE || field == NameField.TEAM)) {
            collector.warn(
                    YamlText.lineOf(node),
                    AppProblem.of("names.comment", rest.get().strip()));
        }
        return text;
    }

    /** Appends an item. The length is checked each time, because aliases can repeat a long text many times. */
    private static void append(StringJoiner text, String item) {
        if (!item.isBlank() && text.add(item.strip()).length() > NameEntry.MAX_VALUE_LENGTH) {
            throw new InvalidValue(AppProblem.of("names.long", NameEntry.MAX_VALUE_LENGTH));
        }
    }

    private static String scalar(Node node) {
        if (node instanceof ScalarNode scalar) {
            return isEmpty(scalar) ? "" : scalar.getValue();
        }
        throw new InvalidValue(AppProblem.of("names.yaml"));
    }

    private static boolean isEmpty(Node node) {
        return node instanceof ScalarNode scalar
                && (scalar.getValue().isEmpty()
                        || (scalar.isPlain() && scalar.getValue().matches("~|null")));
    }

    private static String keyOf(NodeTuple pair) {
        return pair.getKeyNode() instanceof ScalarNode key ? key.getValue() : "?";
    }

    static String write(List<NameRow> rows) {
        return new Dump(DumpSettings.builder()
                        // Only this schema quotes a "~", which would be read as no value.
                        .setSchema(new CoreSchema())
                        .setDefaultFlowStyle(FlowStyle.BLOCK)
                        .setSplitLines(false)
                        .build())
                .dumpToString(rows.stream().map(NamesYaml::entry).toList());
    }

    private static Map<String, String> entry(NameRow row) {
        Map<String, String> entry = new LinkedHashMap<>();
        Stream.of(NameField.values()).forEach(field -> entry.put(field.id(), field.escapedValue(row)));
        entry.values().removeIf(String::isEmpty);
        return entry;
    }
}
