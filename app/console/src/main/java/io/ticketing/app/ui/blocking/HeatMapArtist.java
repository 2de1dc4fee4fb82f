package io.ticketing.app.ui.blocking;

import io.ticketing.app.drawing.Ink;
import io.ticketing.app.drawing.Sketch;
import io.ticketing.app.drawing.Ticks;
import io.ticketing.app.export.Instants;
import io.ticketing.app.insight.contention.HeatMap;
import io.ticketing.app.insight.series.Series;
import io.ticketing.app.names.Names;
import io.ticketing.app.words.Formats;
import io.ticketing.app.words.Texts;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeyText;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Draws a heat map with names on the left and the scale and clock times above, and maps coordinates to cells. Sizes are
 * in pixels.
 */
record HeatMapArtist(HeatMap map, Names names, Instants now) {
    private static final Texts TEXTS = Texts.beside(HeatMapArtist.class);
    private static final double NAME_EMS = 18;
    private static final double AXIS_EMS = 2;
    private static final double MIN_ROW_EMS = 1.3;
    private static final double MAX_ROW_EMS = 2.4;
    private static final double TICK_EMS = 9;
    private static final int SCALE_STEPS = 5;

    /** A cell of the heat map. Both indexes start at 0. */
    record Place(int row, int slot) {}

    /** Returns the minimum height at which every name is readable. */
    double height(double em) {
        return (AXIS_EMS + MIN_ROW_EMS * map.rows().size()) * em;
    }

    void draw(Sketch sketch) {
        if (map.rows().isEmpty()) {
            return;
        }
        double highest = Math.max(
                1,
                Math.ceil(map.rows().stream()
                        .mapToDouble(row -> row.waiters().highest())
                        .max()
                        .orElse(0)));
        drawScale(sketch, highest);
        drawTimes(sketch);
        for (int row = 0; row < map.rows().size(); row++) {
            drawRow(sketch, row, highest);
        }
        drawUnknown(sketch);
    }

    private void drawScale(Sketch sketch, double highest) {
        double em = sketch.em();
        sketch.text(0.75 * em, em, "0", Ink.MUTED);
        for (int step = 0; step < SCALE_STEPS; step++) {
            sketch.box(
                    (1.8 + 1.3 * step) * em,
                    0.6 * em,
                    1.2 * em,
                    0.8 * em,
                    Ink.WAITING,
                    opacity(step / (SCALE_STEPS - 1.0)));
        }
        sketch.text(
                (2.1 + 1.3 * SCALE_STEPS) * em, em, TEXTS.text("heat.scale", Formats.count((long) highest)), Ink.MUTED);
    }

    /** Scales by the square root, so that a single waiter is still visible next to a key with hundreds. */
    private static double opacity(double share) {
        return 0.12 + 0.88 * Math.sqrt(share);
    }

    private void drawTimes(Sketch sketch) {
        double left = x(sketch, 0);
        double width = x(sketch, slots()) - left;
        long end = now.wallMillisAt(time().nanosAt(slots()));
        for (Ticks.Tick tick :
                Ticks.of(end - now.wallMillisAt(time().fromNanos()), end, (int) (width / (TICK_EMS * sketch.em())))) {
            double x = Math.floor(left + width * tick.share()) + 0.5;
            String label = Formats.clockTime(tick.wallMillis());
            if (x + sketch.widthOf(label) < sketch.width()) {
                sketch.line(x, sketch.em() / 2, x, y(sketch, 0), Ink.LINE);
                sketch.text(x + 3, sketch.em(), label, Ink.MUTED);
            }
        }
    }

    private void drawRow(Sketch sketch, int index, double highest) {
        HeatMap.Row row = map.rows().get(index);
        double top = y(sketch, index);
        double height = y(sketch, index + 1) - top - 1;
        sketch.text(0.75 * sketch.em(), top + height / 2, name(row), Ink.TEXT, x(sketch, 0) - sketch.em());
        for (int slot = 0; slot < slots(); slot++) {
            double waiters = row.waiters().values().get(slot);
            double left = x(sketch, slot);
            if (!Double.isNaN(waiters)) {
                sketch.box(
                        left,
                        top,
                        x(sketch, slot + 1) - left - 1,
                        height,
                        waiters > 0 ? Ink.WAITING : Ink.TRACK,
                        waiters > 0 ? opacity(waiters / highest) : 0.4);
            }
        }
    }

    private void drawUnknown(Sketch sketch) {
        int from = 0;
        for (int slot = 0; slot <= slots(); slot++) {
            if (slot == slots() || !time().values().get(slot).isNaN()) {
                sketch.hatch(
                        x(sketch, from),
                        y(sketch, 0),
                        x(sketch, slot) - x(sketch, from),
                        y(sketch, map.rows().size()) - y(sketch, 0),
                        Ink.LINE);
                from = slot + 1;
            }
        }
    }

    void outline(Sketch sketch, Place place) {
        double left = x(sketch, place.slot());
        double top = y(sketch, place.row());
        sketch.outline(
                left - 0.5,
                top - 0.5,
                x(sketch, place.slot() + 1) - left,
                y(sketch, place.row() + 1) - top,
                Ink.TEXT,
                false);
    }

    /** Returns the cell at a point. A point on a row's name maps to the newest slot of that row. */
    Optional<Place> at(Sketch sketch, double x, double y) {
        if (map.rows().isEmpty()
                || y < y(sketch, 0)
                || y >= y(sketch, map.rows().size())) {
            return Optional.empty();
        }
        int slot =
                x < x(sketch, 0) ? slots() : (int) (slots() * (x - x(sketch, 0)) / (x(sketch, slots()) - x(sketch, 0)));
        return nearest((int) ((y - y(sketch, 0)) / (y(sketch, 1) - y(sketch, 0))), slot);
    }

    Optional<Place> nearest(int row, int slot) {
        return map.rows().isEmpty()
                ? Optional.empty()
                : Optional.of(new Place(Math.clamp(row, 0, map.rows().size() - 1), Math.clamp(slot, 0, slots() - 1)));
    }

    /**
     * Returns the key of a cell. For a prefix row, this is the key with the most waiting in that slot, if there is one.
     */
    Optional<Key> keyAt(Place place) {
        HeatMap.Row row = map.rows().get(place.row());
        return row.isPrefix()
                ? row.hottest().get(place.slot())
                : row.hottest().stream().flatMap(Optional::stream).findFirst();
    }

    /**
     * Returns the time in the middle of the cell's slot, or empty for the newest slot, which represents the present.
     */
    OptionalLong momentOf(Place place) {
        return place.slot() == slots() - 1
                ? OptionalLong.empty()
                : OptionalLong.of(time().nanosAt(place.slot()) + time().slotNanos() / 2);
    }

    String words(Place place) {
        HeatMap.Row row = map.rows().get(place.row());
        double waiters = row.waiters().values().get(place.slot());
        String when = Formats.clockTime(now.wallMillisAt(time().nanosAt(place.slot())));
        if (Double.isNaN(waiters)) {
            return TEXTS.text("heat.unknown", when);
        }
        return keyAt(place)
                .filter(_ -> row.isPrefix())
                .map(key -> TEXTS.text("heat.prefix", name(row), when, Formats.decimal(waiters), KeyText.escaped(key)))
                .orElseGet(() -> TEXTS.text("heat.key", name(row), when, Formats.decimal(waiters)));
    }

    private String name(HeatMap.Row row) {
        String name = KeyText.escaped(row.name()) + (row.isPrefix() ? "*" : "");
        return row.name().isEmpty()
                ? TEXTS.text("heat.others")
                : names.ofKey(row.name())
                        .map(service -> name + " (" + service.name() + ")")
                        .orElse(name);
    }

    /** Returns a series that defines the time axis. Any row will do, because all rows have the same slots. */
    private Series time() {
        return map.rows().getFirst().waiters();
    }

    private int slots() {
        return time().values().size();
    }

    private double x(Sketch sketch, int slot) {
        double left = Math.min(NAME_EMS * sketch.em(), sketch.width() / 2);
        return Math.floor(left + (sketch.width() - left - 0.75 * sketch.em()) * slot / slots());
    }

    private double y(Sketch sketch, int row) {
        double ems = Math.clamp(
                (sketch.height() / sketch.em() - AXIS_EMS) / map.rows().size(), MIN_ROW_EMS, MAX_ROW_EMS);
        return Math.floor(AXIS_EMS * sketch.em()) + row * Math.floor(ems * sketch.em());
    }
}
