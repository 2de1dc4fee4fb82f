package io.ticketing.app.operations.state;

/** Prepares the texts of explanations and notes, which come from other programs. This class is thread-safe. */
public final class OperatorText {
    private static final int MAX_NAME_LENGTH = 64;

    private OperatorText() {}

    /** Cuts a name to what readers show. */
    public static String name(String given) {
        return cut(given, MAX_NAME_LENGTH);
    }

    /** Strips a text, and cuts it to this number of code points. */
    public static String cut(String typed, int length) {
        String text = typed.strip();
        return text.codePointCount(0, text.length()) <= length
                ? text
                : text.substring(0, text.offsetByCodePoints(0, length - 1)) + "…";
    }

    /** Returns a text without quotation marks, so that no part of it can pass for the product's words. */
    public static String quotable(String text) {
        return text.replaceAll("[\"“”„‟＂]", "'");
    }
}
