package io.ticketing.problem;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.ResourceBundle;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Recovers the error code and the arguments from an English error message, by matching the message against a table of
 * {@link Template}s. It serves the two places that have only the message: the files of version 0.1.0, and the records
 * in the library's API of that version. All other code passes a {@link Problem} around. This class is immutable.
 */
public final class SentenceParser {
    private static final int MAX_CHARACTERS = 4_000;
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{(\\d+)}");
    private static final Pattern WRAPPER = Pattern.compile("[^{].*[.:] \\{\\d+}");
    private static final Pattern PLURAL = Pattern.compile("\\{\\d+\\|([^|{}]*)\\|([^|{}]*)}");

    /**
     * Selects the templates that contain two consecutive literal words. Others, such as "{0}: {1}", would match any
     * text.
     */
    private static final Pattern TWO_WORDS = Pattern.compile("\\p{L} \\p{L}");

    private final List<SplitTemplate> templates;
    private final BiFunction<String, Object[], Problem> factory;

    /**
     * Creates a parser for a table of messages.
     *
     * @param table the English template of each error code
     * @param factory creates an error from a code of the table and its message arguments
     */
    public SentenceParser(ResourceBundle table, BiFunction<String, Object[], Problem> factory) {
        // Templates that end with a nested message are tried first, because the nested message's own template could
        // match the whole text if it begins with a placeholder. Then longer templates are tried first, because one
        // message can be the beginning of another.
        this.templates = table.keySet().stream()
                .flatMap(code -> SplitTemplate.singularAndPlural(code, table.getString(code)))
                .sorted(Comparator.comparing(SplitTemplate::isWrapper)
                        .thenComparingInt(SplitTemplate::literalLength)
                        .reversed()
                        .thenComparing(SplitTemplate::code))
                .toList();
        this.factory = factory;
    }

    /** Returns the error whose template matches the message. If none matches, the result wraps the text as it is. */
    public Problem parse(String sentence) {
        return parse(sentence, 1).orElseGet(() -> Problem.verbatim(sentence));
    }

    private Optional<Problem> parse(String sentence, int depth) {
        if (sentence.length() > MAX_CHARACTERS || depth > ProblemDecoder.MAX_DEPTH) {
            return Optional.empty();
        }
        return templates.stream()
                .flatMap(template -> template.match(sentence).stream()
                        .map(parts -> factory.apply(template.code(), parseParts(parts, depth))))
                .findFirst();
    }

    private Object[] parseParts(List<String> parts, int depth) {
        return parts.stream()
                .map(part -> parse(part, depth + 1).map(Object.class::cast).orElse(part))
                .toArray();
    }

    /**
     * A template that was split at its placeholders. The argument number {@code indexes[i]} lies between the literals i
     * and i + 1.
     */
    private record SplitTemplate(String code, String template, List<String> literals, List<Integer> indexes) {
        static Stream<SplitTemplate> singularAndPlural(String code, String template) {
            return Stream.of("$1", "$2")
                    .map(form -> PLURAL.matcher(template).replaceAll(form))
                    .distinct()
                    .filter(TWO_WORDS.asPredicate())
                    .map(text -> new SplitTemplate(
                            code,
                            template,
                            Arrays.asList(PLACEHOLDER.split(text, -1)),
                            PLACEHOLDER
                                    .matcher(text)
                                    .results()
                                    .map(found -> Integer.valueOf(found.group(1)))
                                    .toList()));
        }

        /** Returns whether the template consists of its own text followed by a placeholder for a nested message. */
        boolean isWrapper() {
            return WRAPPER.matcher(template).matches();
        }

        int literalLength() {
            return literals.stream().mapToInt(String::length).sum();
        }

        Optional<List<String>> match(String sentence) {
            if (!sentence.startsWith(literals.get(0))) {
                return Optional.empty();
            }
            List<String> parts = new ArrayList<>();
            int from = literals.get(0).length();
            for (int i = 0; i < indexes.size(); i++) {
                String next = literals.get(i + 1);
                int until = i == indexes.size() - 1 ? sentence.length() - next.length() : sentence.indexOf(next, from);
                if (until < from) {
                    return Optional.empty();
                }
                while (parts.size() <= indexes.get(i)) {
                    parts.add("");
                }
                parts.set(indexes.get(i), sentence.substring(from, until));
                from = until + next.length();
            }
            return Optional.of(parts)
                    .filter(found -> Template.fill(template, found).equals(sentence));
        }
    }
}
