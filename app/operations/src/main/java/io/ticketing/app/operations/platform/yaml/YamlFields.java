package io.ticketing.app.operations.platform.yaml;

import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.file.NameSuggester;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.DurationText;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

/** Reads the fields of one YAML mapping strictly. Each error is recorded with its line number. */
public final class YamlFields {
    private final Node node;
    private final YamlProblems problems;
    private final Map<String, Node> values = new LinkedHashMap<>();
    private final Map<String, Node> nameNodes = new LinkedHashMap<>();

    private YamlFields(Node node, YamlProblems problems) {
        this.node = node;
        this.problems = problems;
    }

    /** Parses YAML text. If it is not YAML, an error is recorded, and if it has no content, {@code empty} is. */
    public static Optional<Node> compose(String text, YamlProblems problems, Problem empty) {
        return switch (YamlText.parse(text)) {
            case YamlText.Parsed(List<Node> documents) -> {
                if (documents.isEmpty()) {
                    problems.ofFile(empty);
                } else if (documents.size() > 1) {
                    problems.add(documents.get(1), AppProblem.of("yaml.documents"));
                }
                yield documents.size() == 1 ? Optional.of(documents.getFirst()) : Optional.empty();
            }
            case YamlText.Malformed(Optional<Integer> line, Problem problem) -> {
                line.ifPresentOrElse(number -> problems.add(number, problem), () -> problems.ofFile(problem));
                yield Optional.empty();
            }
        };
    }

    /** Returns the fields of a YAML mapping. For any other YAML node it records an error and returns no fields. */
    public static YamlFields of(Node node, YamlProblems problems) {
        YamlFields fields = new YamlFields(node, problems);
        if (node instanceof MappingNode mapping) {
            mapping.getValue().forEach(fields::add);
        } else {
            problems.add(node, AppProblem.of("scenario.names"));
        }
        return fields;
    }

    private void add(NodeTuple tuple) {
        String name = tuple.getKeyNode() instanceof ScalarNode scalar ? scalar.getValue() : "";
        nameNodes.putIfAbsent(name, tuple.getKeyNode());
        if (values.putIfAbsent(name, tuple.getValueNode()) != null) {
            problems.add(tuple.getKeyNode(), AppProblem.of("scenario.twice", name));
        }
    }

    public int line() {
        return YamlText.lineOf(node);
    }

    /** Returns the names of the fields in the order of the file. */
    public List<String> names() {
        return List.copyOf(values.keySet());
    }

    public boolean has(String name) {
        return values.containsKey(name);
    }

    public Optional<Node> find(String name) {
        return Optional.ofNullable(values.get(name));
    }

    /** Returns the one name from {@code names} that the mapping contains, or empty if it contains none or several. */
    public Optional<String> oneOf(Collection<String> names) {
        List<String> there = names.stream().filter(values::containsKey).toList();
        return there.size() == 1 ? Optional.of(there.getFirst()) : Optional.empty();
    }

    /** Records an error for every field that is not in {@code names}. */
    public void allowOnly(Collection<String> names) {
        nameNodes.forEach((name, nameNode) -> {
            if (!names.contains(name)) {
                problems.add(nameNode, AppProblem.of("scenario.unknown", name, NameSuggester.hint(name, names)));
            }
        });
    }

    public String required(String name, Problem what) {
        if (!has(name)) {
            problems.add(node, AppProblem.of("scenario.missing", name, what));
        }
        return text(name, what).orElse("");
    }

    public Optional<String> text(String name, Problem what) {
        return find(name).flatMap(value -> scalar(value, AppProblem.of("scenario.is", name, what)));
    }

    /** Returns a field's parsed value. If the parser returns empty, it records that the value must be {@code what}. */
    public <T> Optional<T> parsed(String name, Problem what, Function<String, Optional<T>> parser) {
        return text(name, what).flatMap(text -> parse(name, what, text, parser));
    }

    /** Is the same as {@link #parsed}, but also accepts a list, whose elements the parser gets with commas between them. */
    public <T> Optional<T> parsedList(String name, Problem what, Function<String, Optional<T>> parser) {
        if (!(values.get(name) instanceof SequenceNode list) || list.getValue().isEmpty()) {
            return parsed(name, what, parser);
        }
        List<String> texts = texts(name, what);
        return texts.size() == list.getValue().size()
                ? parse(name, what, String.join(", ", texts), parser)
                : Optional.empty();
    }

    private <T> Optional<T> parse(String name, Problem what, String text, Function<String, Optional<T>> parser) {
        Optional<T> value = parser.apply(text);
        if (value.isEmpty()) {
            problem(name, AppProblem.of("scenario.isnot", name, what, text));
        }
        return value;
    }

    /** Returns the strings of a list. A single value counts as a list of one. */
    public List<String> texts(String name, Problem what) {
        return find(name)
                .map(value -> textsOf(value, AppProblem.of("scenario.is", name, what)))
                .orElse(List.of());
    }

    private List<String> textsOf(Node value, Problem problem) {
        List<Node> elements = value instanceof SequenceNode sequence ? sequence.getValue() : List.of(value);
        List<String> texts = new ArrayList<>();
        elements.forEach(element -> scalar(element, problem).ifPresent(texts::add));
        return texts;
    }

    private Optional<String> scalar(Node value, Problem problem) {
        if (value instanceof ScalarNode scalar && !scalar.getValue().isBlank()) {
            return Optional.of(scalar.getValue().strip());
        }
        problems.add(value, problem);
        return Optional.empty();
    }

    /** Returns an integer within the range, or {@code otherwise} if the field is absent or invalid. */
    public long number(String name, long min, long max, long otherwise) {
        return number(name, min, max).orElse(otherwise);
    }

    public OptionalLong number(String name, long min, long max) {
        return number(name, min, max, Long::parseLong);
    }

    /** Returns a duration in whole seconds, or {@code otherwise} if the field is absent or invalid. */
    public long seconds(String name, long min, long max, long otherwise) {
        return number(name, min, max, text -> DurationText.whole(text, ChronoUnit.SECONDS))
                .orElse(otherwise);
    }

    private OptionalLong number(String name, long min, long max, ToLongFunction<String> reader) {
        Problem what = AppProblem.of("scenario.is.number", min, max);
        Optional<String> text = find(name).flatMap(value -> scalar(value, AppProblem.of("scenario.is", name, what)));
        OptionalLong number = text.map(typed -> parse(typed, reader)).orElse(OptionalLong.empty());
        boolean isRight = number.isPresent() && number.getAsLong() >= min && number.getAsLong() <= max;
        if (text.isPresent() && !isRight) {
            problems.add(values.getOrDefault(name, node), AppProblem.of("scenario.isnot", name, what, text.get()));
        }
        return isRight ? number : OptionalLong.empty();
    }

    private static OptionalLong parse(String text, ToLongFunction<String> reader) {
        try {
            return OptionalLong.of(reader.applyAsLong(text));
        } catch (IllegalArgumentException none) {
            return OptionalLong.empty();
        }
    }

    /** Returns one of the allowed words, or the first of them if the field is absent or invalid. */
    public String word(String name, List<String> words) {
        Problem what = AppProblem.of("scenario.is.word", words.stream().collect(Collectors.joining(", ")));
        String word = text(name, what).orElse(words.getFirst());
        Optional<String> known = words.stream().filter(word::equalsIgnoreCase).findFirst();
        if (known.isEmpty()) {
            problem(name, AppProblem.of("scenario.isnot", name, what, word));
            return words.getFirst();
        }
        return known.get();
    }

    /** Returns one of the allowed constants, or the first of them if the field is absent or invalid. */
    public <E extends Enum<E>> E constant(String name, List<E> allowed) {
        List<String> words = allowed.stream().map(YamlFields::wordOf).toList();
        return allowed.get(words.indexOf(word(name, words)));
    }

    /** Returns a constant as a file spells it: in lower case, with hyphens. */
    public static String wordOf(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns a key or a list of keys, or a placeholder if the field is invalid. */
    public KeySet keys(String name) {
        KeySet none = KeySet.of(Key.of("-"));
        List<String> texts = texts(name, AppProblem.of("scenario.is.keys"));
        for (String text : texts) {
            Key.problemOf(text).ifPresent(problem -> problem(name, problem.problem()));
        }
        if (texts.isEmpty()) {
            problem(name, AppProblem.of("scenario.is", name, AppProblem.of("scenario.is.keys")));
        }
        boolean wrong = texts.isEmpty()
                || texts.stream().anyMatch(text -> Key.problemOf(text).isPresent());
        if (wrong) {
            return none;
        }
        try {
            return KeySet.sorted(texts.stream().map(Key::of).toList());
        } catch (IllegalArgumentException bad) {
            problem(name, Problem.from(bad));
            return none;
        }
    }

    /** Records an error at the line of this field's value. */
    public void problem(String name, Problem problem) {
        problems.add(values.getOrDefault(name, node), problem);
    }
}
