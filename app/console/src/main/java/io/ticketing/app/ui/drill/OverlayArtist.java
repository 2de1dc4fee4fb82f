package io.ticketing.app.ui.drill;

import io.ticketing.app.drawing.Ink;
import io.ticketing.app.drawing.Sketch;
import io.ticketing.app.drill.DrillRecord;
import io.ticketing.app.drill.DrillResult;
import io.ticketing.app.words.Formats;
import java.util.List;

/**
 * Draws the grants of one drill as an area and those of a second drill as a line, aligned at the time of their faults.
 * Each drill has its own vertical scale, because only the gaps are compared.
 *
 * @param drills zero, one or two drills
 */
record OverlayArtist(ResultColumns columns, List<DrillRecord> drills) {
    private static final int TENTHS_BEFORE = 20;
    private static final int MOST_LABELS = 8;

    void draw(Sketch sketch) {
        double line = 1.4 * sketch.em();
        double top = (drills.size() + 0.3) * line;
        double bottom = sketch.height() - line;
        int tenths = TENTHS_BEFORE
                + drills.stream()
                        .map(DrillRecord::result)
                        .mapToInt(result -> result.grantsPerTenth().size() - result.faultTenth())
                        .max()
                        .orElse(0);
        double step = sketch.width() / tenths;
        for (int i = 0; i < drills.size(); i++) {
            boolean isArea = i == 0;
            double swatch = isArea ? sketch.em() * 0.7 : 2;
            sketch.box(
                    0,
                    (i + 0.5) * line - swatch / 2,
                    sketch.em(),
                    swatch,
                    isArea ? Ink.ACCENT : Ink.WAITING,
                    isArea ? 0.5 : 1);
            sketch.text(line, (i + 0.5) * line, columns.summary(drills.get(i)), Ink.TEXT, sketch.width() - line);
            grants(sketch, drills.get(i).result(), isArea, step, top, bottom);
        }
        sketch.line(0, bottom, sketch.width(), bottom, Ink.LINE);
        sketch.line(TENTHS_BEFORE * step, top, TENTHS_BEFORE * step, bottom, Ink.ALARM, 1.5);
        int every = 10 * Math.ceilDiv(tenths, 10 * MOST_LABELS);
        for (int tenth = 0; TENTHS_BEFORE + tenth + every / 2 < tenths; tenth += every) {
            String label = tenth == 0 ? columns.title("FAULT") : Formats.leaseSeconds(tenth * 100L);
            sketch.text(
                    Math.max(0, (TENTHS_BEFORE + tenth) * step - sketch.widthOf(label) / 2),
                    bottom + line / 2,
                    label,
                    Ink.MUTED);
        }
    }

    private static void grants(
            Sketch sketch, DrillResult result, boolean isArea, double step, double top, double bottom) {
        int origin = result.faultTenth() - TENTHS_BEFORE;
        List<Integer> grants = result.grantsPerTenth();
        int most = grants.stream().reduce(1, Math::max);
        double before = bottom;
        for (int tenth = Math.max(0, origin); tenth < grants.size(); tenth++) {
            double left = Math.floor((tenth - origin) * step);
            double right = Math.floor((tenth + 1 - origin) * step);
            double y = bottom - (bottom - top) * grants.get(tenth) / most;
            if (isArea) {
                sketch.box(left, y, right - left, bottom - y, Ink.ACCENT, 0.5);
            } else {
                sketch.line(left, before, right, y, Ink.WAITING, 1.5);
            }
            before = y;
        }
    }
}
