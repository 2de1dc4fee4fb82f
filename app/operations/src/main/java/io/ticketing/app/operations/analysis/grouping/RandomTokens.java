package io.ticketing.app.operations.analysis.grouping;

import java.util.regex.Pattern;

/**
 * Recognises random text in upper and lower case, such as base64 or a nanoid. Such a token may contain punctuation, so
 * it cannot be judged word by word.
 */
final class RandomTokens {
    private static final String PUNCTUATION = "+/-_";
    private static final int MIN_LENGTH = 14;
    private static final int MIN_CASE_CHANGES = 4;
    private static final int MIN_SYLLABLE_LENGTH = 3;

    /** On average, 15 % of random text is in runs of small letters, and more than half of a name in camel case. */
    private static final double MAX_READABLE_SHARE = 0.3;

    /** Matches names such as "ORDER", "pi" and "sendMailTo", which random text beside them would otherwise outweigh. */
    private static final Pattern NAME = Pattern.compile("[A-Z]{3,}+|[A-Z]?[a-z]{2,}+(?:[A-Z][a-z]++)*+");

    private RandomTokens() {}

    /** Returns where the token that begins at {@code from} ends, or {@code from} if no token begins there. */
    static int end(String text, int from) {
        if (text.length() - from < MIN_LENGTH) {
            return from;
        }
        int end = from;
        while (end < text.length() && isInAlphabet(text.charAt(end))) {
            end++;
        }
        if (end - from < MIN_LENGTH || isName(text, from, IdSyntax.wordEnd(text, from))) {
            return from;
        }
        end = withoutTrailingWords(text, from, end);
        if (end - from < MIN_LENGTH
                || caseChanges(text, from, end) < MIN_CASE_CHANGES
                || readableShare(text, from, end) > MAX_READABLE_SHARE) {
            return from;
        }
        while (text.startsWith("=", end) && IdSyntax.wordEnd(text, end + 1) == end + 1) {
            end++;
        }
        return end;
    }

    /** Returns whether two keys have the same length and differ only in characters that a token may contain. */
    static boolean haveSameLayout(String one, String other) {
        if (one.length() != other.length()) {
            return false;
        }
        for (int at = 0; at < one.length(); at++) {
            if (one.charAt(at) != other.charAt(at)
                    && !(isInAlphabet(one.charAt(at)) && isInAlphabet(other.charAt(at)))) {
                return false;
            }
        }
        return caseChanges(one, 0, one.length()) > 0 && caseChanges(other, 0, other.length()) > 0;
    }

    /** Returns the share of the characters that are in runs of at least three small letters. */
    static double readableShare(String text, int from, int end) {
        int readable = 0;
        int run = 0;
        for (int at = from; at < end; at++) {
            run = Character.isLowerCase(text.charAt(at)) ? run + 1 : 0;
            if (run >= MIN_SYLLABLE_LENGTH) {
                readable += run == MIN_SYLLABLE_LENGTH ? run : 1;
            }
        }
        return readable / (double) (end - from);
    }

    /** Counts the letters that follow a letter of the other case, whatever stands between them. */
    static int caseChanges(String text, int from, int end) {
        int changes = 0;
        char previous = 0;
        for (int at = from; at < end; at++) {
            char letter = text.charAt(at);
            if (Character.isLetter(letter)) {
                changes += previous != 0 && Character.isUpperCase(previous) != Character.isUpperCase(letter) ? 1 : 0;
                previous = letter;
            }
        }
        return changes;
    }

    private static int withoutTrailingWords(String text, int from, int end) {
        int start = IdSyntax.wordStart(text, end);
        return start > from && isName(text, start, end) ? withoutTrailingWords(text, from, start - 1) : end;
    }

    private static boolean isName(String text, int from, int end) {
        return NAME.matcher(text).region(from, end).matches();
    }

    private static boolean isInAlphabet(char letter) {
        return letter < 128 && (Character.isLetterOrDigit(letter) || PUNCTUATION.indexOf(letter) >= 0);
    }
}
