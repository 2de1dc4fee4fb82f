package io.ticketing.app.operations.platform.words;

/** Escapes text for XML and HTML. This class is thread-safe. */
public final class Markup {
    private Markup() {}

    /**
     * Escapes text for use in an element or a double-quoted attribute. Characters that XML does not allow become
     * U+FFFD.
     */
    public static String escaped(String text) {
        StringBuilder escaped = new StringBuilder(text.length());
        text.codePoints().forEach(letter -> {
            switch (letter) {
                case '<' -> escaped.append("&lt;");
                case '>' -> escaped.append("&gt;");
                case '"' -> escaped.append("&quot;");
                case '&' -> escaped.append("&amp;");
                default -> escaped.appendCodePoint(isAllowed(letter) ? letter : 0xFFFD);
            }
        });
        return escaped.toString();
    }

    private static boolean isAllowed(int letter) {
        boolean isControl = letter < 0x20 && letter != '\t' && letter != '\n' && letter != '\r';
        return !isControl && (letter < 0xD800 || letter > 0xDFFF) && letter != 0xFFFE && letter != 0xFFFF;
    }
}
