package io.ticketing.app.learn.stage;

import io.ticketing.app.operations.output.drawing.ThemeColour;
import java.util.ArrayList;
import java.util.List;

/** A short text with its look. The font is not known here, so its width is a generous estimate. */
record Phrase(String text, ThemeColour colour, double size, boolean isBold) {
    private static final int FIRST_WIDE_SCRIPT = 0x1100;

    static Phrase plain(String text, ThemeColour colour, double size) {
        return new Phrase(text, colour, size, false);
    }

    static Phrase bold(String text, ThemeColour colour, double size) {
        return new Phrase(text, colour, size, true);
    }

    double width() {
        return text.codePoints().mapToDouble(Phrase::ems).sum() * size * (isBold ? 1.07 : 1);
    }

    Phrase scaled(double factor) {
        return new Phrase(text, colour, size * factor, isBold);
    }

    /** Returns this phrase, shrunk to fit a width. If half its size is still too wide, it is cut in the middle. */
    Phrase fitted(double room) {
        Phrase shrunk = width() <= room ? this : scaled(Math.max(0.5, room / width()));
        int[] letters = text.codePoints().toArray();
        for (int kept = letters.length / 2; kept >= 0 && shrunk.width() > room + 0.01; kept--) {
            shrunk = shrunk.saying(
                    new String(letters, 0, kept) + "…" + new String(letters, letters.length - kept, kept));
        }
        return shrunk;
    }

    /** Breaks this phrase into lines. A number stays with the word before it and with its unit. */
    List<Phrase> wrapped(double room) {
        List<Phrase> lines = new ArrayList<>();
        String line = "";
        for (String word : text.split("(?<=:) | (?!\\d|s\\b)", -1)) {
            if (!line.isEmpty() && saying(line + " " + word).width() > room) {
                lines.add(saying(line));
                line = "";
            }
            line = line.isEmpty() ? word : line + " " + word;
        }
        lines.add(saying(line));
        return lines;
    }

    private Phrase saying(String other) {
        return new Phrase(other, colour, size, isBold);
    }

    private static double ems(int letter) {
        if (" iljI.,:;!'".indexOf(letter) >= 0) {
            return 0.29;
        }
        if ("ftr-()".indexOf(letter) >= 0) {
            return 0.39;
        }
        if (letter >= FIRST_WIDE_SCRIPT || "mwMW".indexOf(letter) >= 0) {
            return 0.95;
        }
        return Character.isLowerCase(letter) ? 0.57 : 0.66;
    }
}
