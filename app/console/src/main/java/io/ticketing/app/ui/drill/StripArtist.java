package io.ticketing.app.ui.drill;

import io.ticketing.app.drawing.Ink;
import io.ticketing.app.drawing.Sketch;
import io.ticketing.app.words.Texts;
import java.util.OptionalInt;

/** Draws grants over time, one bar for each tenth of a second, and lines where something happened. */
final class StripArtist {
    private static final double LEAST_TENTHS = 150;
    private static final double LABEL_EMS = 1.5;

    private final Texts texts;
    private final GrantStrip strip;

    StripArtist(Texts texts, GrantStrip strip) {
        this.texts = texts;
        this.strip = strip;
    }

    /** The width of a tenth of a second, in pixels, where all of it has this much room. */
    double step(double width) {
        return Math.max(1, width) / Math.max(LEAST_TENTHS, strip.grants().size());
    }

    void draw(Sketch sketch) {
        double step = step(sketch.width());
        double labels = 2 * LABEL_EMS * sketch.em();
        double most = Math.max(1, sketch.height() - labels);
        for (int tenth = 0; tenth < strip.grants().size(); tenth++) {
            int grants = strip.grants().get(tenth);
            if (grants > 0) {
                double height = Math.max(2, most * grants / strip.most());
                sketch.box(tenth * step, sketch.height() - height, Math.max(0.5, step * 0.8), height, Ink.ACCENT);
            }
        }
        mark(sketch, "fault", strip.fault(), 0, Ink.ALARM);
        mark(sketch, "leader", strip.leader(), 1, Ink.WAITING);
        mark(sketch, "grant", strip.grant(), 0, Ink.HELD);
        mark(sketch, "undone", strip.undone(), 1, Ink.WAITING);
    }

    /** A line with its name above, in one of two rows so that those that are near do not cover each other. */
    private void mark(Sketch sketch, String name, OptionalInt tenth, int row, Ink ink) {
        if (tenth.isEmpty()) {
            return;
        }
        double x = tenth.getAsInt() * step(sketch.width());
        double top = row * LABEL_EMS * sketch.em();
        sketch.box(x, top + 2, 1.5, sketch.height() - top - 2, ink);
        String label = texts.text("mark." + name);
        double labelX = Math.max(0, Math.min(x + 4, sketch.width() - sketch.widthOf(label)));
        sketch.text(labelX, top + LABEL_EMS * sketch.em() / 2, label, ink);
    }
}
