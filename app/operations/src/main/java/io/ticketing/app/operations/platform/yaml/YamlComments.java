package io.ticketing.app.operations.platform.yaml;

import java.util.Optional;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.nodes.Node;

/**
 * Finds the comments of a text that has been {@linkplain YamlText#parse parsed} without an error. The parser's own
 * setting for comments is not used, because with it the parser refuses some valid texts.
 */
public final class YamlComments {
    /** Limits the work, because aliases can ask for the same comment many times. */
    private static final int MAX_LENGTH = 4_096;

    private final String text;

    /** The parser's marks count code points. */
    private final int[] codePoints;

    public YamlComments(String text) {
        this.text = text;
        this.codePoints = text.codePoints().toArray();
    }

    /** Returns whether each # of the text is part of a name or a value. */
    public boolean isEmpty() {
        long inValues = 0;
        for (Event event : new Parse(LoadSettings.builder().build()).parseString(text)) {
            inValues += event instanceof ScalarEvent scalar ? hashesIn(scalar.getValue()) : 0;
        }
        return inValues == hashesIn(text);
    }

    private static long hashesIn(String text) {
        return text.chars().filter(character -> character == '#').count();
    }

    /** Returns the comment, with its #, that directly follows this value on the same line. */
    public Optional<String> after(Node value) {
        int start = value.getEndMark().orElseThrow().getIndex();
        while (start < codePoints.length && (codePoints[start] == ' ' || codePoints[start] == '\t')) {
            start++;
        }
        if (start == codePoints.length || codePoints[start] != '#') {
            return Optional.empty();
        }
        return new String(codePoints, start, Math.min(MAX_LENGTH, codePoints.length - start))
                .lines()
                .findFirst();
    }
}
