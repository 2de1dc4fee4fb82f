package io.ticketing.app.words;

/** Keeps text from being read as XML or HTML. Any thread. */
public final class Markup {
    private Markup() {}

    /** For an element, or an attribute in double quotes. Characters that XML has no place for become U+FFFD. */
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
