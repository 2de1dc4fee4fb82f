package io.ticketing.app.operations.analysis.statistics.pattern;

import io.ticketing.app.operations.state.keys.KeyPattern;
import java.util.HexFormat;

/**
 * Recognises the words in a key that are ids by their form alone: numbers, UUIDs, hashes, dates and e-mail addresses.
 */
final class IdSyntax {
    /** Characters that end a word but may also occur inside an id, as in a UUID or a date. */
    private static final String JOINERS = "-_.@+~";

    private static final int MIN_HASH_LENGTH = 8;
    private static final int MAX_ABBREVIATION_LENGTH = 3;

    private IdSyntax() {}

    /** Returns where the word that begins at {@code from} ends. */
    static int wordEnd(String text, int from) {
        int end = from;
        while (end < text.length() && !isSeparator(text.charAt(end)) && JOINERS.indexOf(text.charAt(end)) < 0) {
            end++;
        }
        return end;
    }

    static boolean isSeparator(char letter) {
        return KeyPattern.SEPARATORS.indexOf(letter) >= 0;
    }

    /** Returns where the id that begins at {@code from} ends, or {@code from} if no id begins there. */
    static int idEnd(String text, int from) {
        int end = wordEnd(text, from);
        if (from == 0 || isSeparator(text.charAt(from - 1))) {
            int segmentEnd = end;
            while (segmentEnd < text.length() && !isSeparator(text.charAt(segmentEnd))) {
                segmentEnd++;
            }
            if (from > 0 && text.indexOf('@', from, segmentEnd) > from) {
                return segmentEnd;
            }
        }
        if (!isId(text, from, end)) {
            return from;
        }
        while (end < text.length() && !isSeparator(text.charAt(end))) {
            int next = wordEnd(text, end + 1);
            if (!hasDigit(text, end + 1, next) && !(next - end > 4 && isHex(text, end + 1, next))) {
                break;
            }
            end = next;
        }
        return end;
    }

    private static boolean isId(String text, int from, int end) {
        if (!hasDigit(text, from, end)) {
            return (end - from >= MIN_HASH_LENGTH && isHex(text, from, end)) || text.indexOf('*', from, end) >= 0;
        }
        // Short names such as s3, k8s and v2 contain digits but are not ids.
        boolean isShortName =
                end - from <= MAX_ABBREVIATION_LENGTH && end < text.length() && Character.isLetter(text.charAt(from));
        return !(isShortName && (from == 0 || text.charAt(from) == 'v'));
    }

    /**
     * Returns the letters before a number, such as "order" for "order17", or an empty string if the id does not have
     * that form.
     */
    static String stem(String text, int from) {
        int end = wordEnd(text, from);
        int digits = from;
        while (digits < end && Character.isLetter(text.charAt(digits))) {
            digits++;
        }
        String stem = text.substring(from, digits);
        boolean isNumbered = digits < end && text.substring(digits, end).chars().allMatch(Character::isDigit);
        boolean isWord = from == 0
                ? end < MIN_HASH_LENGTH || !isHex(text, from, digits)
                : stem.length() > 2 && !isHex(text, from, digits);
        return isNumbered && isWord ? stem : "";
    }

    private static boolean hasDigit(String text, int from, int end) {
        for (int at = from; at < end; at++) {
            if (Character.isDigit(text.charAt(at))) {
                return true;
            }
        }
        return false;
    }

    private static boolean isHex(String text, int from, int end) {
        for (int at = from; at < end; at++) {
            if (!HexFormat.isHexDigit(text.charAt(at))) {
                return false;
            }
        }
        return true;
    }
}
