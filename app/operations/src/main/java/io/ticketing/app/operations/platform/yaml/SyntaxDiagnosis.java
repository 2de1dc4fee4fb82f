package io.ticketing.app.operations.platform.yaml;

import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.problem.Problem;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/**
 * Finds the line and the cause of a syntax error. The parser reports where it gave up, which can be many lines after
 * the slip. So the search starts at the line that follows the longest valid beginning of the file.
 */
final class SyntaxDiagnosis {
    /** Limits the search, which parses the beginning of the file again for each line that it goes back. */
    private static final int MAX_PARSED_CHARACTERS = 4_000_000;

    private static final String RESERVED = "*@%`";
    private static final String RESERVED_AT_START = RESERVED + "&!|>,]}";
    private static final Pattern QUOTED =
            Pattern.compile("(?<!\\\\)\"(?:[^\"\\\\\\n]++|\\\\.)*+\"|(?<![\\p{L}\\p{N}])'(?:[^'\\n]++|'')*+'");
    private static final Pattern OPEN_QUOTE = Pattern.compile("(?:^|[\\[{,] *+|: ++)[\"']");
    private static final Pattern COMMENT = Pattern.compile("(?m)(?:^| )#.*");
    private static final Pattern COLON = Pattern.compile(":(?: |$)");

    private final List<TypedLine> lines;
    private final MarkedYamlEngineException error;
    private final int errorIndex;

    /** The cause of the error, with the index of its line. */
    private record Slip(int index, Problem problem) {}

    SyntaxDiagnosis(List<TypedLine> lines, MarkedYamlEngineException error) {
        this.lines = lines;
        this.error = error;
        this.errorIndex = Math.min(error.getProblemMark().map(Mark::getLine).orElse(0), lines.size() - 1);
    }

    void reportTo(YamlProblems problems) {
        int index = firstInvalidIndex();
        Slip slip = falseIndentationBefore(index)
                .or(() -> fieldTakenForText(index))
                .or(() -> slipAt(index).map(problem -> new Slip(index, problem)))
                .orElseGet(() -> new Slip(errorIndex, atErrorMark()));
        problems.add(slip.index() + 1, slip.problem());
    }

    private int firstInvalidIndex() {
        int parsed = 0;
        for (int index = errorIndex; parsed < MAX_PARSED_CHARACTERS; index--) {
            String beginning = textOf(0, index);
            if (isYaml(beginning)) {
                return index;
            }
            parsed += beginning.length();
        }
        return error.getContextMark()
                .filter(_ -> errorIndex == lines.size() - 1)
                .map(Mark::getLine)
                .filter(index -> index < errorIndex)
                .orElse(errorIndex);
    }

    /** YAML takes no-break spaces for a part of a name, so a line that is indented with them ends its block. */
    private Optional<Slip> falseIndentationBefore(int invalid) {
        return IntStream.range(0, invalid)
                .boxed()
                .filter(index -> lines.get(index).beginsInvisibly())
                .findFirst()
                .flatMap(index -> lines.get(index).slipInStructure().map(problem -> new Slip(index, problem)));
    }

    /** A mistyped line at the start of a block is valid as a text or a name, so only a later line fails. */
    private Optional<Slip> fieldTakenForText(int invalid) {
        int previous = previousContent(invalid);
        if (previous < 0) {
            return Optional.empty();
        }
        TypedLine line = lines.get(previous);
        TypedLine next = lines.get(invalid);
        if (next.contentColumn() < line.contentColumn() || (next.isItem() && line.isItem())) {
            return Optional.empty();
        }
        boolean lacksColon = !line.isField()
                && next.isField()
                && (next.isItem() || next.indent() == line.contentColumn())
                && line.value().matches("\\p{L}.*");
        return line.slipInStructure()
                .or(() -> lacksColon ? Optional.of(AppProblem.of("yaml.colon.missing")) : Optional.empty())
                .map(problem -> new Slip(previous, problem));
    }

    private Optional<Problem> slipAt(int index) {
        TypedLine line = lines.get(index);
        if (line.text().startsWith("```")) {
            return Optional.of(AppProblem.of("yaml.fence"));
        }
        return line.slipInStructure().or(() -> slipInValue(index)).or(() -> slipInPlace(index));
    }

    private Optional<Problem> slipInValue(int index) {
        String value = lines.get(index).value();
        String syntax = withoutTexts(value);
        if (syntax.isEmpty() || (index == errorIndex && errorCharacter().equals("\t"))) {
            return Optional.empty();
        }
        String first = value.substring(0, 1);
        if ("\"'[{".contains(first)) {
            return slipInEnclosedValue(index, first, syntax);
        }
        if ((RESERVED_AT_START.contains(first) || value.matches("[-?](?: .*)?")) && !isYaml("name: " + value)) {
            return TypedLine.invisibleIn(value).or(() -> Optional.of(AppProblem.of("yaml.reserved", first)));
        }
        return COLON.matcher(COMMENT.matcher(value).replaceAll("")).find()
                ? Optional.of(AppProblem.of("yaml.colon.value"))
                : Optional.empty();
    }

    private Optional<Problem> slipInEnclosedValue(int index, String first, String syntax) {
        if (error.getProblem().contains("escape")) {
            return Optional.empty();
        }
        if (OPEN_QUOTE.matcher(syntax).find()) {
            return Optional.of(AppProblem.of("yaml.quote.open"));
        }
        boolean isBracket = "[{".contains(first);
        if (isBracket && !isBalanced(syntax)) {
            return isBalanced(withoutTexts(textOf(index, lines.size())))
                    ? Optional.empty()
                    : Optional.of(AppProblem.of("yaml.bracket"));
        }
        boolean goesOn = isBracket ? !syntax.matches(".*[]}]") : syntax.length() > 1;
        return goesOn
                ? TypedLine.invisibleIn(syntax).or(() -> Optional.of(AppProblem.of("yaml.trailing", first)))
                : Optional.empty();
    }

    /** Explains a line that is valid by itself, but not after the lines above it. */
    private Optional<Problem> slipInPlace(int index) {
        TypedLine line = lines.get(index);
        if (line.text().startsWith("---")) {
            return Optional.of(AppProblem.of("yaml.documents"));
        }
        if (!isYaml(line.text()) || errorCharacter().equals("*")) {
            return Optional.empty();
        }
        return Optional.of(
                line.isField() || line.isItem() || line.value().startsWith("{")
                        ? AppProblem.of("yaml.indent", likelySibling(index) + 1)
                        : AppProblem.of("yaml.colon.missing"));
    }

    /** Returns the line above with which this one was probably meant to align. Either of the two may be wrong. */
    private int likelySibling(int index) {
        TypedLine line = lines.get(index);
        int sibling = previousContent(index);
        int leastDistance = Integer.MAX_VALUE;
        int leastIndent = Integer.MAX_VALUE;
        for (int above = sibling; above >= 0; above = previousContent(above)) {
            TypedLine other = lines.get(above);
            int distance = Math.abs(other.contentColumn() - line.contentColumn());
            if (other.indent() < leastIndent && distance < leastDistance && (other.isItem() || !line.isItem())) {
                sibling = above;
                leastDistance = distance;
            }
            leastIndent = Math.min(leastIndent, other.indent());
        }
        return Math.max(sibling, 0);
    }

    private Problem atErrorMark() {
        String character = errorCharacter();
        if (error.getProblem().contains("escape")) {
            return AppProblem.of("yaml.backslash");
        }
        if (character.equals("\t")) {
            return AppProblem.of("yaml.tab");
        }
        if (RESERVED.contains(character)) {
            return AppProblem.of("yaml.reserved", character);
        }
        return TypedLine.invisibleIn(lines.get(errorIndex).text())
                .orElseGet(() -> error.getProblem().startsWith("expected ','")
                        ? AppProblem.of("yaml.comma")
                        : AppProblem.of("scenario.yaml.line", error.getProblem()));
    }

    /** Returns the character at which the parser gave up, or a line break at the end of a line or of the file. */
    private String errorCharacter() {
        return error.getProblemMark()
                .filter(mark -> mark.getLine() == errorIndex)
                .flatMap(mark -> lines.get(errorIndex)
                        .text()
                        .codePoints()
                        .skip(mark.getColumn())
                        .mapToObj(Character::toString)
                        .findFirst())
                .orElse("\n");
    }

    private int previousContent(int index) {
        int previous = index - 1;
        while (previous >= 0 && !lines.get(previous).hasContent()) {
            previous--;
        }
        return previous;
    }

    private String textOf(int from, int to) {
        return lines.subList(from, to).stream().map(TypedLine::text).collect(Collectors.joining("\n"));
    }

    /** Removes comments, and replaces each quoted text by one letter. */
    private static String withoutTexts(String yaml) {
        return COMMENT.matcher(QUOTED.matcher(yaml).replaceAll("x"))
                .replaceAll("")
                .strip();
    }

    private static boolean isBalanced(String syntax) {
        return count(syntax, '[') == count(syntax, ']') && count(syntax, '{') == count(syntax, '}');
    }

    private static long count(String text, char wanted) {
        return text.chars().filter(character -> character == wanted).count();
    }

    private static boolean isYaml(String text) {
        try {
            new Parse(LoadSettings.builder().build()).parseString(text).forEach(_ -> {});
            return true;
        } catch (YamlEngineException | NumberFormatException _) {
            return false;
        }
    }
}
