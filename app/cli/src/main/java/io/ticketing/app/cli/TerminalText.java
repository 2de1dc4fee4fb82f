package io.ticketing.app.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jline.utils.AttributedString;

/** Text in the columns of a terminal, where a Korean syllable or an emoji is two wide. */
final class TerminalText {
    private TerminalText() {}

    /** The text at the left of so many columns: filled up with spaces, or cut with an ellipsis. */
    static String left(String text, int columns) {
        String shown = width(text) <= columns ? text : cut(text, columns - 1) + "…";
        return padded(shown, columns);
    }

    /** The whole text, filled up with spaces to so many columns. */
    static String padded(String text, int columns) {
        return text + " ".repeat(Math.max(0, columns - width(text)));
    }

    /** How wide a column of these texts is made: that of the widest, within these bounds. */
    static int widest(Stream<String> texts, int least, int most) {
        return Math.clamp(texts.mapToInt(TerminalText::width).max().orElse(0), least, Math.max(least, most));
    }

    /** Breaks the text at spaces into lines of at most so many columns. A longer word gets a line of its own. */
    static List<String> wrapped(String text, int columns) {
        List<String> lines = new ArrayList<>();
        String line = "";
        for (String word : text.split(" ", -1)) {
            if (!line.isEmpty() && width(line) + 1 + width(word) > columns) {
                lines.add(line);
                line = word;
            } else {
                line = line.isEmpty() ? word : line + " " + word;
            }
        }
        lines.add(line);
        return lines;
    }

    /** As many whole characters as the columns take. */
    private static String cut(String text, int columns) {
        int end = 0;
        for (int next = 0; next < text.length() && width(text.substring(0, next)) <= columns; ) {
            end = next;
            next = text.offsetByCodePoints(next, 1);
        }
        return text.substring(0, end);
    }

    static int width(String text) {
        return new AttributedString(text).columnLength();
    }
}
