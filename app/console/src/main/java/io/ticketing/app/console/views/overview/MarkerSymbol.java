package io.ticketing.app.console.views.overview;

import io.ticketing.app.operations.output.drawing.LineChart;
import io.ticketing.app.operations.output.drawing.ThemeColour;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.protocol.Key;
import java.util.Optional;

/** The kinds of marker in the overview's charts, in the order of the legend. */
public enum MarkerSymbol {
    // The bundled font has all of these signs, so they appear on every system.
    FINDING("↓", ThemeColour.ALARM),
    INCIDENT("↓", ThemeColour.ALARM),
    LEADER("◊", ThemeColour.ACCENT),
    RESTART("↑", ThemeColour.ALARM),
    FORCED("×", ThemeColour.TEXT),
    ELSEWHERE("•", ThemeColour.MUTED);

    private final String shape;
    private final ThemeColour colour;

    MarkerSymbol(String shape, ThemeColour colour) {
        this.shape = shape;
        this.colour = colour;
    }

    String shape() {
        return shape;
    }

    public LineChart.Marker at(long wallMillis) {
        return new LineChart.Marker(wallMillis, shape, colour);
    }

    /** Returns a marker of this kind. {@code time} is its formatted time, and {@code words} say what happened. */
    ActivityCharts.Note note(long wallMillis, String time, String words, Optional<Key> key) {
        return new ActivityCharts.Note(this, at(wallMillis), String.join(" ", shape, time, words), key);
    }

    /** Returns the sign with its meaning, between which a line must not break. */
    public String explained() {
        return String.join(" ", shape, Texts.forPackageOf(MarkerSymbol.class).text("sign." + this))
                .replace(' ', '\u00a0');
    }
}
