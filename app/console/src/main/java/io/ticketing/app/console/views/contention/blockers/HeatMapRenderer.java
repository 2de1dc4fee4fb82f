package io.ticketing.app.console.views.contention.blockers;

import io.ticketing.app.operations.analysis.series.Series;
import io.ticketing.app.operations.analysis.statistics.contention.HeatMap;
import io.ticketing.app.operations.output.drawing.DrawingBuilder;
import io.ticketing.app.operations.output.drawing.ThemeColour;
import io.ticketing.app.operations.output.drawing.Ticks;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeyText;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Draws a heat map with names on the left and the scale and clock times above, and maps coordinates to cells. Sizes are
 * in pixels.
 */
record HeatMapRenderer(HeatMap map, NameLookup lookup, ClockMapping now) {
    private static final Texts TEXTS = Texts.forPackageOf(HeatMapRenderer.class);
    private static final double NAME_EMS = 22;
    private static final double MARGIN_EMS = 1.1;
    private static final double AXIS_EMS = 2;
    private static final double MIN_ROW_EMS = 1.3;
    private static final double MAX_ROW_EMS = 2.4;
    private static final double TICK_EMS = 9;
    private static final int SCALE_STEPS = 5;

    /** A cell of the heat map. Both indexes start at 0. */
    record CellIndex(int row, int slot) {}

    /** Returns the minimum height at which every name is readable. */
    double height(double em) {
        return (AXIS_EMS + MIN_ROW_EMS * map.rows().size()) * em;
    }

    void draw(DrawingBuilder builder) {
        if (map.rows().isEmpty()) {
            return;
        }
        double highest = Math.max(
                1,
                Math.ceil(map.rows().stream()
                        .mapToDouble(row -> row.waiters().highest())
                        .max()
                        .orElse(0)));
        drawScale(builder, highest);
        drawTimes(builder);
        for (int row = 0; row < map.rows().size(); row++) {
            drawRow(builder, row, highest);
        }
        drawUnknown(builder);
    }

    private void drawScale(DrawingBuilder builder, double highest) {
        double em = builder.em();
        builder.text(MARGIN_EMS * em, em, "0", ThemeColour.MUTED);
        for (int step = 0; step < SCALE_STEPS; step++) {
            builder.box(
                    (2.1 + 1.3 * step) * em,
                    0.6 * em,
                    1.2 * em,
                    0.8 * em,
                    ThemeColour.WAITING,
                    opacity(step / (SCALE_STEPS - 1.0)));
        }
        builder.text(
                (2.4 + 1.3 * SCALE_STEPS) * em,
                em,
                TEXTS.text("heat.scale", Formats.count((long) highest)),
                ThemeColour.MUTED);
    }

    /** Scales by the square root, so that a single waiter is still visible next to a key with hundreds. */
    private static double opacity(double share) {
        return 0.12 + 0.88 * Math.sqrt(share);
    }

    private void drawTimes(DrawingBuilder builder) {
        double left = x(builder, 0);
        double width = x(builder, slots()) - left;
        long end = now.wallMillisAt(time().nanosAt(slots()));
        for (Ticks.Tick tick :
                Ticks.of(end - now.wallMillisAt(time().fromNanos()), end, (int) (width / (TICK_EMS * builder.em())))) {
            double x = Math.floor(left + width * tick.share()) + 0.5;
            String label = Formats.clockTime(tick.wallMillis());
            if (x + builder.widthOf(label) < builder.width()) {
                builder.line(x, builder.em() / 2, x, y(builder, 0), ThemeColour.LINE);
                builder.text(x + 3, builder.em(), label, ThemeColour.MUTED);
            }
        }
    }

    private void drawRow(DrawingBuilder builder, int index, double highest) {
        HeatMap.Row row = map.rows().get(index);
        double top = y(builder, index);
        double height = y(builder, index + 1) - top - 1;
        builder.textCutInMiddle(
                MARGIN_EMS * builder.em(),
                top + height / 2,
                name(row),
                ThemeColour.TEXT,
                x(builder, 0) - (MARGIN_EMS + 0.5) * builder.em());
        for (int slot = 0; slot < slots(); slot++) {
            double waiters = row.waiters().values().get(slot);
            double left = x(builder, slot);
            if (!Double.isNaN(waiters)) {
                builder.box(
                        left,
                        top,
                        x(builder, slot + 1) - left - 1,
                        height,
                        waiters > 0 ? ThemeColour.WAITING : ThemeColour.TRACK,
                        waiters > 0 ? opacity(waiters / highest) : 0.4);
            }
        }
    }

    private void drawUnknown(DrawingBuilder builder) {
        int from = 0;
        for (int slot = 0; slot <= slots(); slot++) {
            if (slot == slots() || !time().values().get(slot).isNaN()) {
                drawUnknown(builder, x(builder, from), x(builder, slot) - x(builder, from));
                from = slot + 1;
            }
        }
    }

    private void drawUnknown(DrawingBuilder builder, double left, double width) {
        double top = y(builder, 0);
        double height = y(builder, map.rows().size()) - top;
        builder.hatch(left, top, width, height, ThemeColour.LINE);
        String label = TEXTS.text("heat.gap");
        if (builder.widthOf(label) + builder.em() < width) {
            builder.text(left + (width - builder.widthOf(label)) / 2, top + height / 2, label, ThemeColour.MUTED);
        }
    }

    void outline(DrawingBuilder builder, CellIndex index) {
        double left = x(builder, index.slot());
        double top = y(builder, index.row());
        builder.outline(
                left - 0.5,
                top - 0.5,
                x(builder, index.slot() + 1) - left,
                y(builder, index.row() + 1) - top,
                ThemeColour.TEXT,
                false);
    }

    /** Returns the cell at a point. A point on a row's name maps to the newest cell of that row. */
    Optional<CellIndex> at(DrawingBuilder builder, double x, double y) {
        if (map.rows().isEmpty()
                || y < y(builder, 0)
                || y >= y(builder, map.rows().size())) {
            return Optional.empty();
        }
        int slot = x < x(builder, 0)
                ? slots()
                : (int) (slots() * (x - x(builder, 0)) / (x(builder, slots()) - x(builder, 0)));
        return nearest((int) ((y - y(builder, 0)) / (y(builder, 1) - y(builder, 0))), slot);
    }

    Optional<CellIndex> nearest(int row, int slot) {
        return map.rows().isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new CellIndex(Math.clamp(row, 0, map.rows().size() - 1), Math.clamp(slot, 0, slots() - 1)));
    }

    /**
     * Returns the key of a cell. If the row combines all keys with one pattern, this is the key with the most waiting in
     * the cell's time interval, if there is one.
     */
    Optional<Key> keyAt(CellIndex index) {
        HeatMap.Row row = map.rows().get(index.row());
        return row.isPattern()
                ? row.hottest().get(index.slot())
                : row.hottest().stream().flatMap(Optional::stream).findFirst();
    }

    /**
     * Returns the middle of the cell's time interval, or empty for the newest interval, which represents the present.
     */
    OptionalLong momentOf(CellIndex index) {
        return index.slot() == slots() - 1
                ? OptionalLong.empty()
                : OptionalLong.of(time().nanosAt(index.slot()) + time().slotNanos() / 2);
    }

    String describe(CellIndex index) {
        HeatMap.Row row = map.rows().get(index.row());
        double waiters = row.waiters().values().get(index.slot());
        String when = Formats.clockTime(now.wallMillisAt(time().nanosAt(index.slot())));
        if (Double.isNaN(waiters)) {
            return TEXTS.text("heat.unknown", when);
        }
        return keyAt(index)
                .filter(_ -> row.isPattern())
                .map(key -> TEXTS.text("heat.pattern", name(row), when, Formats.decimal(waiters), KeyText.escaped(key)))
                .orElseGet(() -> TEXTS.text("heat.key", name(row), when, Formats.decimal(waiters)));
    }

    private String name(HeatMap.Row row) {
        String name = KeyText.escaped(row.name());
        return row.name().isEmpty()
                ? TEXTS.text("heat.others")
                : lookup.ofKey(row.name())
                        .map(service -> name + " (" + service.name() + ")")
                        .orElse(name);
    }

    /** Returns a series that defines the time axis. Any row will do, because all rows have the same time intervals. */
    private Series time() {
        return map.rows().getFirst().waiters();
    }

    private int slots() {
        return time().values().size();
    }

    private double x(DrawingBuilder builder, int slot) {
        double left = Math.min(NAME_EMS * builder.em(), builder.width() / 2);
        return Math.floor(left + (builder.width() - left - MARGIN_EMS * builder.em()) * slot / slots());
    }

    private double y(DrawingBuilder builder, int row) {
        double ems = Math.clamp(
                (builder.height() / builder.em() - AXIS_EMS) / map.rows().size(), MIN_ROW_EMS, MAX_ROW_EMS);
        return Math.floor(AXIS_EMS * builder.em()) + row * Math.floor(ems * builder.em());
    }
}
