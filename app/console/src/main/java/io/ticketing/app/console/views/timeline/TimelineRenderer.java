package io.ticketing.app.console.views.timeline;

import io.ticketing.app.operations.analysis.locks.LockSpan;
import io.ticketing.app.operations.analysis.series.Gap;
import io.ticketing.app.operations.output.drawing.DrawingBuilder;
import io.ticketing.app.operations.output.drawing.ThemeColour;
import io.ticketing.app.operations.output.drawing.Ticks;
import io.ticketing.app.operations.platform.words.Formats;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Draws a timeline with the parts that {@link TimelineLayout} lists. After drawing, it can map coordinates to what was
 * drawn there.
 */
final class TimelineRenderer {
    /** The maximum number of rows in an exported picture. A larger picture could not be painted. */
    private static final int MAX_EXPORTED_ROWS = 200;

    private static final double TICK_EMS = 9;

    /** The pointer may miss a bar by this many pixels, and a gap is at least this wide. */
    private static final double TOLERANCE = 3;

    private final TimelineViewModel model;
    private final TimelineFormatter formatter;
    private DrawingBuilder builder = new DrawingBuilder(0, 0, 1);
    private TimelineLayout layout;
    private int scrolledRows;

    TimelineRenderer(TimelineViewModel model, TimelineFormatter formatter) {
        this.model = model;
        this.formatter = formatter;
        this.layout = layout(0, 0, 1);
    }

    private TimelineLayout layout(double width, double bottom, double em) {
        return new TimelineLayout(width, bottom, em, model.span(), model.isSubjectAKey());
    }

    /** Returns the layout of the last drawing. */
    TimelineLayout layout() {
        return layout;
    }

    /** Returns the height in pixels for an exported picture, in which the rows cannot scroll. */
    double fullHeight(double width, double em) {
        TimelineLayout unlimited = layout(width, 0, em);
        return unlimited.rowsTop()
                + unlimited.rowHeight()
                        * Math.min(MAX_EXPORTED_ROWS, model.rows().size())
                + new Legend(formatter, width, em).height();
    }

    int rowsOutOfSight() {
        return Math.max(0, model.rows().size() - layout.rowCapacity());
    }

    void scrollTo(int rows) {
        scrolledRows = rows;
    }

    private List<Row> rowsInSight() {
        int first = Math.min(scrolledRows, rowsOutOfSight());
        return model.rows().subList(first, Math.min(model.rows().size(), first + layout.rowCapacity()));
    }

    void draw(DrawingBuilder empty) {
        builder = empty;
        Legend legend = new Legend(formatter, builder.width(), builder.em());
        layout = layout(builder.width(), Math.floor(builder.height() - legend.height()), builder.em());
        drawBackground();
        drawAxis();
        drawWaiters();
        Set<Mark> used = EnumSet.noneOf(Mark.class);
        used.addAll(drawBars());
        used.addAll(drawGaps());
        drawHeading();
        drawForcedReleases();
        drawNow();
        nameTakeovers();
        builder.put(legend.draw(used), 0, layout.bottom());
    }

    private void rule(double y, ThemeColour colour) {
        builder.box(0, y, layout.width(), 1, colour);
    }

    private double plotHeight() {
        return layout.bottom() - layout.holdersTop();
    }

    /** Shades the time before the first observed event, for which the data is incomplete. */
    private void drawBackground() {
        double unseen = layout.x(model.line().fromNanos()) - layout.left();
        if (unseen > 0) {
            builder.box(layout.left(), layout.holdersTop(), unseen, plotHeight(), ThemeColour.TRACK, 0.4);
            caption(layout.left(), unseen, formatter.unseen());
        }
        builder.box(layout.left() - 1, 0, 1, layout.bottom(), ThemeColour.LINE);
        rule(0, ThemeColour.LINE);
        rule(layout.holdersTop() - 1, ThemeColour.LINE);
        rule(layout.waitersTop() - 1, ThemeColour.LINE);
        rule(layout.bottom(), ThemeColour.LINE);
    }

    /** Names a period at the top of the chart of waiters, if the period is wide enough. */
    private void caption(double x, double width, String text) {
        double needed = builder.widthOf(text) + builder.em();
        if (needed <= width) {
            builder.box(x + 2, layout.waitersTop() + 2, needed - 4, 2 * builder.em() - 4, ThemeColour.SURFACE);
            builder.text(x + builder.em() / 2, layout.waitersTop() + builder.em(), text, ThemeColour.TEXT);
        }
    }

    private void drawAxis() {
        Span span = model.span();
        int max = (int) (layout.plotWidth() / (TICK_EMS * builder.em()));
        for (Ticks.Tick tick :
                Ticks.of(TimeUnit.NANOSECONDS.toMillis(span.lengthNanos()), model.wallAt(span.endNanos()), max)) {
            double x = layout.x(span.at(tick.share()));
            builder.box(x, builder.em() / 2, 1, layout.bottom() - builder.em() / 2, ThemeColour.TRACK, 0.7);
            String label = tick.isFine() ? Formats.timeOfDay(tick.wallMillis()) : Formats.clockTime(tick.wallMillis());
            if (x + builder.widthOf(label) < layout.width()) {
                builder.text(x + 4, layout.holdersTop() / 2, label, ThemeColour.MUTED);
            }
        }
    }

    /** Draws the number of waiters as an area chart, with its maximum beside it. */
    private void drawWaiters() {
        int[] peaks = model.depth().peaks(model.span(), (int) layout.plotWidth());
        int columns = (int) Math.min(peaks.length, layout.x(model.nowNanos()) - layout.left());
        int highest = Arrays.stream(peaks, 0, columns).max().orElse(0);
        double base = layout.headingTop();
        double fullHeight = base - layout.waitersTop() - builder.em();
        int from = 0;
        for (int x = 1; x <= columns; x++) {
            if (x < columns && peaks[x] == peaks[from]) {
                continue;
            }
            if (peaks[from] > 0) {
                // A queue of one or two does not fill the chart, so that it does not look alarming.
                double height = Math.ceil(fullHeight * peaks[from] / Math.max(3, highest));
                builder.box(layout.left() + from, base - height, x - from, height, ThemeColour.WAITING, 0.2);
                builder.box(layout.left() + from, base - height, x - from, 1, ThemeColour.WAITING);
            }
            from = x;
        }
        double middle = (layout.waitersTop() + base) / 2;
        label(middle - 0.7 * builder.em(), formatter.waitersTitle(), ThemeColour.TEXT);
        label(middle + 0.7 * builder.em(), model.isReady() ? formatter.peak(highest) : "", ThemeColour.MUTED);
    }

    private Set<Mark> drawBars() {
        BarRenderer bars = new BarRenderer(builder, layout, formatter, model.nowNanos());
        Optional<LockSpan> highlighted = model.highlighted();
        if (layout.hasHolders()) {
            label((layout.holdersTop() + layout.waitersTop()) / 2, formatter.holdersTitle(), ThemeColour.TEXT);
            bars.drawHolders(model.holds(), highlighted);
        }
        List<Row> rows = rowsInSight();
        for (int i = 0; i < rows.size(); i++) {
            Row row = rows.get(i);
            double top = layout.rowsTop() + i * layout.rowHeight();
            if (i == 0 || !row.lane().equals(rows.get(i - 1).lane())) {
                label(
                        top + layout.rowHeight() / 2,
                        formatter.name(row.lane()),
                        row.lane().subject().isPresent() ? ThemeColour.ACCENT : ThemeColour.TEXT);
            }
            if (i + 1 == rows.size() || !row.lane().equals(rows.get(i + 1).lane())) {
                builder.box(0, top + layout.rowHeight() - 1, layout.width(), 1, ThemeColour.TRACK, 0.7);
            }
            bars.drawRow(row, top, highlighted);
        }
        return bars.used();
    }

    private void label(double y, String text, ThemeColour colour) {
        builder.textCutInMiddle(layout.padding(), y, text, colour, layout.left() - layout.padding() - 4);
    }

    private void drawHeading() {
        builder.box(0, layout.headingTop(), layout.width(), layout.rowHeight(), ThemeColour.SURFACE);
        builder.box(0, layout.headingTop(), layout.width(), layout.rowHeight(), ThemeColour.TRACK, 0.5);
        rule(layout.headingTop(), ThemeColour.LINE);
        double middle = layout.headingTop() + layout.rowHeight() / 2;
        label(middle, formatter.lanesTitle(model.isSubjectAKey()), ThemeColour.MUTED);
        int first = Math.min(scrolledRows, rowsOutOfSight());
        String rows = model.isLoading()
                ? formatter.loading()
                : formatter.rowsShown(first, rowsInSight().size(), model.rows().size());
        builder.text(layout.left() + builder.em() / 2, middle, rows, ThemeColour.MUTED);
    }

    /** Draws each force release as a line across the whole chart, because the queue often shrinks at that point. */
    private void drawForcedReleases() {
        double freeFrom = layout.left();
        for (LockSpan bar : model.holds()) {
            if (formatter.outcomeOf(bar) == LockSpan.SpanOutcome.FORCED
                    && bar.toNanos() >= model.span().beginNanos()
                    && bar.toNanos() <= model.span().endNanos()) {
                double x = layout.x(bar.toNanos());
                builder.box(x, layout.waitersTop(), 1, layout.bottom() - layout.waitersTop(), ThemeColour.ALARM);
                double labelX = x - builder.widthOf(formatter.forced());
                if (labelX >= freeFrom) {
                    builder.text(labelX, layout.waitersTop() + builder.em(), formatter.forced(), ThemeColour.ALARM);
                }
                freeFrom = x;
            }
        }
    }

    private void drawNow() {
        if (model.nowNanos() <= model.span().endNanos()) {
            double x = layout.x(model.nowNanos());
            builder.box(x, layout.holdersTop(), 1, plotHeight(), ThemeColour.ACCENT);
            if (x + 4 + builder.widthOf(formatter.now()) <= layout.width()) {
                builder.text(x + 4, layout.headingTop() + layout.rowHeight() / 2, formatter.now(), ThemeColour.ACCENT);
            }
        }
    }

    private List<Gap> gapsInSight() {
        return model.gaps().stream()
                .filter(gap -> gap.toNanos() >= model.span().beginNanos()
                        && gap.fromNanos() <= model.span().endNanos())
                .sorted(Comparator.comparingLong(Gap::fromNanos))
                .toList();
    }

    private double endOf(Gap gap) {
        return Math.max(layout.x(gap.toNanos()), layout.x(gap.fromNanos()) + TOLERANCE);
    }

    /** Draws the periods that were not observed, and returns the marks that it has used. */
    private Set<Mark> drawGaps() {
        Set<Mark> used = EnumSet.noneOf(Mark.class);
        double drawnTo = 0;
        for (Gap gap : gapsInSight()) {
            double from = Math.max(drawnTo, layout.x(gap.fromNanos()));
            if (endOf(gap) > from) {
                drawnTo = endOf(gap);
                Mark mark = model.takeoverIn(gap).isPresent() ? Mark.TAKEOVER : Mark.GAP;
                mark.draw(builder, from, layout.holdersTop(), drawnTo - from, plotHeight());
                used.add(mark);
                if (mark == Mark.GAP) {
                    caption(from, drawnTo - from, formatter.details(gap, model).summary());
                }
            }
        }
        return used;
    }

    /** Names each failover and restart beside its end, because most are too short for a caption. */
    private void nameTakeovers() {
        double freeFrom = layout.left();
        for (Gap gap : gapsInSight()) {
            if (model.takeoverIn(gap).isPresent()) {
                String name = formatter.details(gap, model).summary();
                double width = builder.widthOf(name) + builder.em();
                double x = Math.min(endOf(gap), layout.width() - width);
                if (x >= freeFrom) {
                    caption(x, width, name);
                    freeFrom = x + width;
                }
            }
        }
    }

    /** Returns the lane whose label is at the given point, if that label leads somewhere. */
    Optional<Lane> linkAt(double x, double y) {
        return rowAt(y).map(Row::lane)
                .filter(lane -> x < layout.left() && lane.subject().isPresent());
    }

    private Optional<Row> rowAt(double y) {
        int row = (int) Math.floor((y - layout.rowsTop()) / layout.rowHeight());
        List<Row> rows = rowsInSight();
        return row >= 0 && row < rows.size() ? Optional.of(rows.get(row)) : Optional.empty();
    }

    /** Returns the unobserved period that is drawn at the given x coordinate. */
    Optional<Gap> gapAt(double x) {
        return gapsInSight().stream()
                .filter(gap -> x >= layout.x(gap.fromNanos()) && x <= endOf(gap))
                .findFirst();
    }

    /** Returns the hold or wait that is drawn at the given point. Work past a lease belongs to its hold. */
    Optional<LockSpan> at(double x, double y) {
        if (x < layout.left()) {
            return Optional.empty();
        }
        if (y >= layout.holdersTop() && y < layout.waitersTop()) {
            boolean isOnStrip = y >= layout.waitersTop() - 0.75 * builder.em();
            List<LockSpan> late = model.holds().stream()
                    .filter(hold -> isOnStrip && hold.lateReleaseNanos().isPresent())
                    .toList();
            return nearest(late, x, true).or(() -> nearest(model.holds(), x, false));
        }
        return rowAt(y).flatMap(row -> nearest(row.bars(), x, true));
    }

    private Optional<LockSpan> nearest(List<LockSpan> bars, double x, boolean includesOverrun) {
        LockSpan nearest = null;
        double least = TOLERANCE;
        for (LockSpan bar : bars) {
            long end = includesOverrun ? Bars.endOfWork(bar, model.nowNanos()) : Bars.end(bar, model.nowNanos());
            double distance = Math.max(0, Math.max(layout.x(bar.fromNanos()) - x, x - layout.x(end)));
            if (distance <= least) {
                least = distance;
                nearest = bar;
            }
        }
        return Optional.ofNullable(nearest);
    }

    /** Returns the time at the given point if the point is in the chart of waiters. */
    Optional<Long> waitersTimeAt(double x, double y) {
        long nanos = model.span().at(layout.shareAt(x));
        boolean isInside = x >= layout.left() && y >= layout.waitersTop() && y < layout.headingTop();
        return isInside && nanos <= model.nowNanos() ? Optional.of(nanos) : Optional.empty();
    }
}
