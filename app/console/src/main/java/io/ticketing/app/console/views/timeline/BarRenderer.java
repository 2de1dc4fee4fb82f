package io.ticketing.app.console.views.timeline;

import io.ticketing.app.operations.analysis.locks.LockSpan;
import io.ticketing.app.operations.output.drawing.DrawingBuilder;
import io.ticketing.app.operations.output.drawing.ThemeColour;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Draws lines of bars into one drawing. Bars that are only a few pixels wide are merged, so the number of shapes
 * depends on the width of the drawing rather than on the number of bars.
 */
final class BarRenderer {
    /** Bars narrower than this many pixels are merged with their neighbors. */
    private static final double MIN_WIDTH = 4;

    /** The space above and below a bar, and before its label, in pixels. */
    private static final double INSET = 4;

    private static final double MIN_LABELED_EMS = 3;

    private final DrawingBuilder builder;
    private final TimelineLayout layout;
    private final TimelineFormatter formatter;
    private final long nowNanos;
    private final Set<Mark> used = EnumSet.noneOf(Mark.class);

    /** The vertical extent of the bars that are being drawn. */
    private double top;

    private double height;

    BarRenderer(DrawingBuilder builder, TimelineLayout layout, TimelineFormatter formatter, long nowNanos) {
        this.builder = builder;
        this.layout = layout;
        this.formatter = formatter;
        this.nowNanos = nowNanos;
    }

    /** Returns the marks that have been drawn. */
    Set<Mark> used() {
        return used;
    }

    /** Draws a row of a lane, with the ends of its leases. */
    void drawRow(Row row, double rowTop, Optional<LockSpan> highlighted) {
        moveTo(rowTop, layout.rowHeight());
        List<LockSpan> bars = row.bars();
        drawBars(bars, bar -> formatter.labels(bar, row.lane(), nowNanos));
        drawOverruns(bars, top, height);
        bars.forEach(this::labelOverrun);
        drawLeaseEnds(bars);
        drawOutcomes(bars);
        highlighted.filter(bars::contains).ifPresent(bar -> {
            drawLeaseEnd(bar);
            outline(bar);
        });
    }

    /**
     * Draws all holds of a key in one line. Work past a lease is a strip along the bottom, so that the next holder stays
     * visible behind it.
     */
    void drawHolders(List<LockSpan> holds, Optional<LockSpan> highlighted) {
        moveTo(layout.holdersTop(), layout.waitersTop() - layout.holdersTop());
        drawBars(holds, formatter::holderLabels);
        drawOverruns(holds, top + height - INSET, 2 * INSET - 1);
        drawOutcomes(holds);
        highlighted.filter(holds::contains).ifPresent(this::outline);
    }

    private void moveTo(double lineTop, double lineHeight) {
        top = lineTop + INSET;
        height = lineHeight - 2 * INSET;
    }

    private double from(LockSpan bar) {
        return layout.x(bar.fromNanos());
    }

    private double to(LockSpan bar) {
        return layout.x(Bars.end(bar, nowNanos));
    }

    private void draw(Mark mark, double x, double y, double width, double markHeight) {
        used.add(mark);
        mark.draw(builder, x, y, width, markHeight);
    }

    private Mark markOf(LockSpan bar) {
        if (!Bars.isHold(bar)) {
            return Mark.WAITING;
        }
        return Bars.isExpired(bar, nowNanos) ? Mark.EXPIRED : Mark.HELD;
    }

    /** Draws expired holds last, so that other bars in the same pixel do not hide them. */
    private void drawBars(List<LockSpan> bars, Function<LockSpan, List<String>> labels) {
        for (Mark mark : List.of(Mark.WAITING, Mark.HELD, Mark.EXPIRED)) {
            Merger narrow = new Merger((x, width, count) -> drawMerged(mark, x, width, count));
            for (LockSpan bar : bars) {
                if (markOf(bar) != mark
                        || Bars.end(bar, nowNanos) < layout.span().beginNanos()) {
                    continue;
                }
                if (to(bar) - from(bar) < MIN_WIDTH) {
                    narrow.add(from(bar), to(bar));
                } else {
                    drawBar(mark, bar, () -> labels.apply(bar));
                }
            }
            narrow.finish();
        }
    }

    private void drawBar(Mark mark, LockSpan bar, Supplier<List<String>> labels) {
        double x = from(bar);
        // Leave one pixel free, so that consecutive holds do not look like one.
        double width = to(bar) - x - 1;
        draw(mark, x, top, width, height);
        if (!bar.beginSeen() || bar.outcome() == LockSpan.SpanOutcome.NOT_SEEN) {
            draw(Mark.UNCERTAIN, x, top, width, height);
        }
        // The label stops before the mark for the end of the lease.
        double labeled = Math.min(
                width, layout.x(bar.leaseEndsNanos().orElse(layout.span().endNanos())) - x);
        label(x, labeled, labels, Bars.isHold(bar) ? ThemeColour.SURFACE : ThemeColour.TEXT);
    }

    private void drawMerged(Mark mark, double x, double width, int count) {
        if (mark == Mark.HELD && width >= 2 * MIN_WIDTH) {
            draw(Mark.SHORT_HOLDS, x, top, width, height);
            label(x, width, () -> List.of(formatter.shortHolds(count)), ThemeColour.TEXT);
        } else {
            draw(mark, x, top, width, height);
        }
    }

    /** Writes the first of the labels that fits. */
    private void label(double x, double width, Supplier<List<String>> labels, ThemeColour colour) {
        if (width >= MIN_LABELED_EMS * builder.em()) {
            labels.get().stream()
                    .filter(label -> builder.widthOf(label) <= width - 2 * INSET)
                    .findFirst()
                    .ifPresent(label -> builder.text(x + INSET + 2, top + height / 2 - 1, label, colour));
        }
    }

    private void drawOverruns(List<LockSpan> bars, double y, double stripHeight) {
        Merger overruns = new Merger((x, width, _) -> draw(Mark.OVERRUN, x, y, Math.max(2, width), stripHeight));
        for (LockSpan bar : bars) {
            if (bar.lateReleaseNanos().isPresent()
                    && Bars.startOfOverrun(bar) <= layout.span().endNanos()) {
                overruns.add(layout.x(Bars.startOfOverrun(bar)), layout.x(Bars.endOfWork(bar, nowNanos)));
            }
        }
        overruns.finish();
    }

    private void labelOverrun(LockSpan bar) {
        if (bar.lateReleaseNanos().isPresent()) {
            double x = layout.x(Bars.startOfOverrun(bar));
            double width = layout.x(Bars.endOfWork(bar, nowNanos)) - x;
            label(x + 1, width - 1, () -> formatter.overrunLabels(bar), ThemeColour.SURFACE);
        }
    }

    /**
     * Marks the end of each lease that was not given back in time, except where the row's next bar begins earlier. A
     * mark there would seem to belong to that bar.
     */
    private void drawLeaseEnds(List<LockSpan> bars) {
        double lastX = -MIN_WIDTH;
        for (int i = 0; i < bars.size(); i++) {
            LockSpan bar = bars.get(i);
            long next = i + 1 < bars.size() ? bars.get(i + 1).fromNanos() : Long.MAX_VALUE;
            if (!Bars.isReleasedInTime(bar)
                    && bar.leaseEndsNanos().isPresent()
                    && bar.leaseEndsNanos().getAsLong() <= next) {
                double x = layout.x(bar.leaseEndsNanos().getAsLong());
                if (x - lastX >= MIN_WIDTH) {
                    lastX = x;
                    drawLeaseEnd(bar);
                }
            }
        }
    }

    /** Draws the end of the lease, and a thin line for the part of the lease that the hold has not used. */
    private void drawLeaseEnd(LockSpan bar) {
        bar.leaseEndsNanos().ifPresent(end -> {
            double x = layout.x(end);
            double unused = Math.max(0, x - to(bar));
            if (end > layout.span().endNanos()) {
                builder.box(x - unused, top + Math.floor(height / 2), unused, 1, ThemeColour.MUTED, 0.6);
            } else if (end >= layout.span().beginNanos()) {
                draw(Mark.LEASE_END, x - unused, top, unused, height);
            }
        });
    }

    private void drawOutcomes(List<LockSpan> bars) {
        drawEnds(bars, Mark.FAILED, outcome -> switch (outcome) {
            case TIMED_OUT, DROPPED, RETURNED -> true;
            case LASTS, RELEASED, FORCED, RELEASED_ELSEWHERE, EXPIRED, GRANTED, NOT_SEEN -> false;
        });
        drawEnds(
                bars,
                Mark.RELEASED_BY_OTHER,
                outcome ->
                        outcome == LockSpan.SpanOutcome.FORCED || outcome == LockSpan.SpanOutcome.RELEASED_ELSEWHERE);
    }

    private void drawEnds(List<LockSpan> bars, Mark mark, Predicate<LockSpan.SpanOutcome> isMarked) {
        double freeFrom = 0;
        for (LockSpan bar : bars) {
            if (isMarked.test(formatter.outcomeOf(bar))
                    && bar.toNanos() >= layout.span().beginNanos()
                    && bar.toNanos() <= layout.span().endNanos()
                    && to(bar) >= freeFrom) {
                draw(mark, to(bar), top, 0, height);
                freeFrom = to(bar) + builder.em();
            }
        }
    }

    private void outline(LockSpan bar) {
        double width = layout.x(Bars.endOfWork(bar, nowNanos)) - from(bar);
        builder.outline(from(bar) - 1.5, top - 1.5, width + 2, height + 3, ThemeColour.ACCENT, false);
        builder.outline(from(bar) - 2.5, top - 2.5, width + 4, height + 5, ThemeColour.ACCENT, false);
    }

    /** Joins horizontal ranges that touch. The ranges must be added in the order of their start. */
    private static final class Merger {
        private final Output output;
        private double from;
        private double to;
        private int count;

        @FunctionalInterface
        interface Output {
            void accept(double x, double width, int count);
        }

        Merger(Output output) {
            this.output = output;
        }

        void add(double nextFrom, double nextTo) {
            if (nextFrom > to) {
                finish();
            }
            if (count++ == 0) {
                from = nextFrom;
            }
            to = Math.max(to, Math.max(nextTo, nextFrom + 1));
        }

        void finish() {
            if (count > 0) {
                output.accept(from, to - from, count);
            }
            count = 0;
        }
    }
}
