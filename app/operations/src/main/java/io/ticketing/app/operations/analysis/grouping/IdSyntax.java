package io.ticketing.app.operations.analysis.grouping;

import io.ticketing.app.operations.state.keys.KeyPattern;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Recognises the words in a key that are ids by their form alone: numbers, UUIDs, hashes, dates and addresses.
 */
final class IdSyntax {
    /** Characters that end a word but may also occur inside an id, as in a UUID or a date. */
    private static final String JOINERS = "-_.@+~";

    /** Characters that end both a word and an id, but not a segment. */
    private static final String DELIMITERS = "\\?&$(){}[]<>\"'";

    /** Matches a MAC address, or an IPv6 address that is global or local to a site or link. */
    private static final Pattern NETWORK_ADDRESS = Pattern.compile(
            "(?:HH(?::HH){5}|(?:2HHH|f[cd]HH|fe80)(?:(?::H{1,4}){7}|(?::H{1,4}){0,6}:(?::H{1,4}){1,6}))(?![\\p{L}\\d*%])"
                    .replace("H", "\\p{XDigit}"),
            Pattern.CASE_INSENSITIVE);

    private static final double MIN_READABLE_SHARE = 0.6;
    private static final int MIN_HASH_LENGTH = 8;
    private static final int MAX_ABBREVIATION_LENGTH = 3;

    private IdSyntax() {}

    /** Returns where the word that begins at {@code from} ends. */
    static int wordEnd(String text, int from) {
        int end = from;
        while (end < text.length() && !endsWord(text.charAt(end))) {
            end++;
        }
        return end;
    }

    /** Returns where the word that ends at {@code end} begins. */
    static int wordStart(String text, int end) {
        int start = end;
        while (start > 0 && !endsWord(text.charAt(start - 1))) {
            start--;
        }
        return start;
    }

    /** Returns the position of the next separator, or the end of the text. */
    static int segmentEnd(String text, int from) {
        int end = from;
        while (end < text.length() && !isSeparator(text.charAt(end))) {
            end++;
        }
        return end;
    }

    /** Returns whether a part of a pattern has more than stars and punctuation. */
    static boolean hasName(String text) {
        return text.codePoints().anyMatch(Character::isLetter);
    }

    /** Returns where the e-mail or network address that begins at {@code from} ends, or {@code from} if none does. */
    static int addressEnd(String text, int from) {
        int at = text.indexOf('@', from);
        if (at > from && (from == 0 || isSeparator(text.charAt(from - 1)))) {
            int end = segmentEnd(text, from);
            if (at < end && text.indexOf('.', at, end) > 0) {
                return end;
            }
        }
        int colon = text.indexOf(':', from);
        if ((colon != from + 2 && colon != from + 4) || !isHex(text, from, colon)) {
            return from;
        }
        Matcher address = NETWORK_ADDRESS.matcher(text).region(from, text.length());
        return address.lookingAt() ? address.end() : from;
    }

    private static boolean endsWord(char letter) {
        return !Character.isLetterOrDigit(letter)
                && (isSeparator(letter) || JOINERS.indexOf(letter) >= 0 || DELIMITERS.indexOf(letter) >= 0);
    }

    private static boolean isSeparator(char letter) {
        return KeyPattern.SEPARATORS.indexOf(letter) >= 0;
    }

    /** Returns where the id that begins at {@code from} ends, or {@code from} if no id begins there. */
    static int idEnd(String text, int from) {
        int end = wordEnd(text, from);
        if (!isId(text, from, end)) {
            return from;
        }
        while (end < text.length() && JOINERS.indexOf(text.charAt(end)) >= 0) {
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
        return !(isShortName && (from == 0 || text.charAt(from) == 'v')) && !isCamelCase(text, from, end);
    }

    /** Returns whether the word is a name with a single digit inside, such as "syncS3Buckets". */
    private static boolean isCamelCase(String text, int from, int end) {
        return end - from > MIN_HASH_LENGTH
                && Character.isLetter(text.charAt(end - 1))
                && RandomTokens.readableShare(text, from, end) >= MIN_READABLE_SHARE
                && RandomTokens.caseChanges(text, from, end) > 1
                && text.substring(from, end).chars().filter(Character::isDigit).count() == 1;
    }

    /**
     * Returns the letters before a number, such as "order" for "order17", or an empty string if the id does not have
     * that form.
     */
    static String stem(String text, int from) {
        if (!Character.isLetter(text.charAt(from))) {
            return "";
        }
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
