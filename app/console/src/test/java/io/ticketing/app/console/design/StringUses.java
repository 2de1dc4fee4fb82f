package io.ticketing.app.console.design;

import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Decides whether the code of a package can ask for a string. Its name must be a literal, or be put together from
 * literal pieces and values that are known to exist. In {@code "row." + row + ".id"}, the value must be another literal
 * or a constant of an enum that the package can reach.
 */
final class StringUses {
    private static final Pattern TOKEN = Pattern.compile(
            "\"\"\"(?s:.*?)\"\"\"|'(?:\\\\.|[^'\\\\])'|\"((?:\\\\.|[^\"\\\\\\n])*+)\"|//.*|/\\*(?s:.*?)\\*/");
    private static final Pattern TYPE = Pattern.compile("\\b[A-Z]\\w+");
    private static final Pattern ENUM = Pattern.compile("\\benum \\w+[^{]*\\{([^;}]*)");
    private static final Pattern CONSTANT = Pattern.compile("(?:^|,)\\s*([A-Z][A-Z0-9_]*)\\b");

    private final Set<String> literals = new HashSet<>();
    private final Set<String> pieces = new HashSet<>();
    private final Set<String> values = new HashSet<>();

    /**
     * Examines the code of one package.
     *
     * @param sourcesOf returns the code of the top-level types with a simple name
     * @param computed further names, which the package builds from values that it does not show
     */
    StringUses(String code, Function<String, List<String>> sourcesOf, List<String> computed) {
        literals.addAll(literalsIn(code));
        literals.stream()
                .filter(text -> text.startsWith(".") || text.endsWith("."))
                .forEach(pieces::add);
        if (code.contains("extends Columns<")) {
            pieces.add("column.");
        }
        if (code.contains("new EmptyView(")) {
            pieces.addAll(List.of(".title", ".text"));
        }
        literals.addAll(computed);
        values.addAll(literals);
        addConstants(code);
        TYPE.matcher(bare(code))
                .results()
                .map(MatchResult::group)
                .distinct()
                .flatMap(type -> sourcesOf.apply(type).stream())
                .forEach(this::addConstants);
    }

    static List<String> literalsIn(String code) {
        return TOKEN.matcher(code)
                .results()
                .flatMap(token -> Stream.ofNullable(token.group(1)))
                .toList();
    }

    /** Returns the code without its comments and literals. */
    private static String bare(String code) {
        return TOKEN.matcher(code).replaceAll("");
    }

    private void addConstants(String code) {
        ENUM.matcher(bare(code))
                .results()
                .flatMap(body -> CONSTANT.matcher(body.group(1)).results())
                .forEach(constant -> addValue(constant.group(1)));
    }

    /** Adds a constant in the spellings that names use. */
    private void addValue(String value) {
        values.add(value);
        values.add(value.toLowerCase(Locale.ROOT));
        values.add(value.toLowerCase(Locale.ROOT).replace('_', '-'));
    }

    boolean isUsed(String name) {
        return literals.contains(name) || isBuilt(name, pieces, values) || isBuilt(name, values, pieces);
    }

    /** Returns whether the text consists of parts from both sets in turn, and has at least one of each. */
    private static boolean isBuilt(String text, Set<String> first, Set<String> second) {
        return IntStream.range(1, text.length())
                .filter(end -> first.contains(text.substring(0, end)))
                .mapToObj(text::substring)
                .anyMatch(rest -> second.contains(rest) || isBuilt(rest, second, first));
    }
}
