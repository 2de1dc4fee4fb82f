package io.ticketing.app.operations.platform.yaml;

import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.problem.Problem;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * One line of hand-written YAML, and the typing slips that it shows. Some of them are correct in another context, so
 * ask only about a line at which reading has failed.
 */
record TypedLine(String text) {
    /** Limits the search, because a generated file can be one line with thousands of errors. */
    private static final int MAX_SEARCHED_CHARACTERS = 300;

    private static final String LEAD = "^ *+(?:- ++)*+";
    private static final String NAME = "\\p{L}[\\p{L}\\p{N}_-]{0,40}+";
    private static final Pattern INVISIBLE = Pattern.compile("[\\p{Z}\\p{Cf}\\p{Cc}&&[^ \\t\\n\\r]]");
    private static final Pattern BEFORE_VALUE = Pattern.compile("^[^:#\"']*+(?::[\\p{Z}\\p{Cf}]*+)?");
    private static final Pattern TAB_INDENT = Pattern.compile("^[ -]*+\\t");
    private static final Pattern OTHER_DASH = Pattern.compile("^ *+([–—−‐‑•*]) ");
    private static final Pattern OTHER_COMMENT = Pattern.compile("^ *+(//|/\\*|;) ");
    private static final Pattern TIGHT_DASH = Pattern.compile("^ *+-[\\p{L}{\\[]");
    private static final Pattern WIDE_COLON = Pattern.compile("(?:" + LEAD + "|[{,] *+)" + NAME + " *+：");
    private static final Pattern TIGHT_COLON =
            Pattern.compile(LEAD + "(" + NAME + ") *+:(?![^\\s{\\[]*:(?: *$| +\\{))\\S");
    private static final Pattern TIGHT_COLON_IN_BRACES =
            Pattern.compile("\\{(?:[^{}\\[\\]\"']*,)? *+(" + NAME + "):(?![^\\s,}]*: )[^\\s,}]");
    private static final Pattern FIELD = Pattern.compile(LEAD + "[^\\s\"'\\[{]+? *+:(?: ++|$)");
    private static final Pattern HASH_VALUE = Pattern.compile(LEAD + NAME + ": ++#\\S");
    private static final Pattern ITEM = Pattern.compile("^ *+(?:-(?: ++|$))++");

    /** Names the first character of the text that looks like a space, or like nothing. */
    static Optional<Problem> invisibleIn(String text) {
        return INVISIBLE.matcher(text).results().findFirst().map(found -> {
            int character = found.group().codePointAt(0);
            String code = "U+%04X".formatted(character);
            return Character.isSpaceChar(character)
                    ? AppProblem.of("yaml.space", code)
                    : AppProblem.of("yaml.invisible", code);
        });
    }

    /** Returns a slip in the signs that give the line its structure: the indentation, a dash or a colon. */
    Optional<Problem> slipInStructure() {
        return find(BEFORE_VALUE)
                .flatMap(start -> invisibleIn(start.group()))
                .or(() -> find(TAB_INDENT).map(_ -> AppProblem.of("yaml.tab")))
                .or(() -> find(OTHER_DASH).map(dash -> AppProblem.of("yaml.dash.other", dash.group(1))))
                .or(() -> find(OTHER_COMMENT).map(sign -> AppProblem.of("yaml.comment", sign.group(1))))
                .or(() -> find(TIGHT_DASH).map(_ -> AppProblem.of("yaml.dash.tight")))
                .or(() -> find(WIDE_COLON).map(_ -> AppProblem.of("yaml.colon.wide")))
                .or(() -> find(TIGHT_COLON)
                        .or(() -> find(TIGHT_COLON_IN_BRACES))
                        .map(name -> AppProblem.of("yaml.colon.tight", name.group(1))));
    }

    /** Recognises a value such as {@code #3}, which leaves its field empty. */
    Optional<Problem> valueTakenForComment() {
        return find(HASH_VALUE).map(_ -> AppProblem.of("yaml.reserved", "#"));
    }

    boolean beginsInvisibly() {
        return INVISIBLE.matcher(text).lookingAt();
    }

    boolean hasContent() {
        return !text.isBlank() && !text.stripLeading().startsWith("#");
    }

    boolean isField() {
        return find(FIELD).isPresent();
    }

    boolean isItem() {
        return find(ITEM).isPresent();
    }

    int indent() {
        return text.length() - text.stripLeading().length();
    }

    /** Returns the column of the first character after the indentation and the dashes. */
    int contentColumn() {
        return find(ITEM).map(MatchResult::end).orElseGet(this::indent);
    }

    /** Returns what follows the dashes and the field's name, including any comment. */
    String value() {
        return text.substring(find(FIELD).map(MatchResult::end).orElseGet(this::contentColumn));
    }

    private Optional<MatchResult> find(Pattern pattern) {
        return pattern.matcher(text)
                .region(0, Math.min(text.length(), MAX_SEARCHED_CHARACTERS))
                .results()
                .findFirst();
    }
}
