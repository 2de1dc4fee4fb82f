package io.ticketing.app.drills.reports;

import io.ticketing.app.drills.results.DrillResult;
import io.ticketing.app.operations.output.drawing.DrawingBuilder;
import io.ticketing.app.operations.output.drawing.ThemeColour;
import io.ticketing.app.operations.platform.words.Formats;
import java.time.Duration;
import java.util.List;

/**
 * Draws the grants of a drill over time, for its report and for the console: a bar for each tenth of a second, the
 * outage as a shaded area, and lines where a fault began or was undone. A second drill appears as a line, aligned at
 * its fault. Each drill has its own vertical scale, because only the periods without grants are compared.
 */
public final class GrantChart {
    /** The height of a line of text, in ems. */
    public static final double LINE = 1.4;

    private static final int TENTHS_BEFORE = 20;
    private static final int MAX_LABELS = 8;
    private static final double MARKER_WIDTH = 1.5;
    private static final double OUTAGE_OPACITY = 0.15;

    private final DrawingBuilder builder;
    private final List<DrillResult> results;
    private final int tenthsAfter;
    private final double top;
    private final double bottom;

    /** Prepares a chart of one or two drills, which leaves this many lines of text free above it. */
    public GrantChart(DrawingBuilder builder, List<DrillResult> results, int freeLines) {
        this.builder = builder;
        this.results = results;
        this.tenthsAfter = results.stream()
                .mapToInt(result -> result.grantsPerTenth().size() - result.faultTenth())
                .max()
                .orElseThrow();
        this.top = (freeLines + 0.3) * LINE * builder.em();
        this.bottom = builder.height() - LINE * builder.em();
    }

    /** Returns the number of grants that the highest bar represents, which is at least 1. */
    static int peak(DrillResult result) {
        return result.grantsPerTenth().stream().skip(firstTenth(result)).reduce(1, Math::max);
    }

    private static int firstTenth(DrillResult result) {
        return Math.max(0, result.faultTenth() - TENTHS_BEFORE);
    }

    public void draw() {
        DrillResult first = results.getFirst();
        grants(first, true);
        results.stream().skip(1).forEach(other -> grants(other, false));
        builder.line(0, bottom, builder.width(), bottom, ThemeColour.LINE);
        first.beginTenths().forEach(tenth -> marker(tenth - first.faultTenth(), ThemeColour.ALARM));
        first.undoneTenths().forEach(tenth -> marker(tenth - first.faultTenth(), ThemeColour.HELD));
        first.outage().ifPresent(outage -> {
            double left = xAt(outage.fromNanos());
            builder.box(left, top, xAt(outage.toNanos()) - left, bottom - top, ThemeColour.ALARM, OUTAGE_OPACITY);
        });
        axis();
    }

    /** Writes this text into the free line above the outage. */
    void labelOutage(String text) {
        results.getFirst()
                .outage()
                .ifPresent(outage -> builder.text(xAt(outage.fromNanos()), top / 2, text, ThemeColour.ALARM));
    }

    private void grants(DrillResult result, boolean isBars) {
        List<Integer> grants = result.grantsPerTenth();
        int peak = peak(result);
        double before = bottom;
        for (int tenth = firstTenth(result); tenth < grants.size(); tenth++) {
            double left = Math.floor(x(tenth - result.faultTenth()));
            double right = Math.floor(x(tenth + 1 - result.faultTenth()));
            double y = bottom - (bottom - top) * grants.get(tenth) / peak;
            if (isBars) {
                builder.box(left, y, right - left, bottom - y, ThemeColour.ACCENT, 0.5);
            } else {
                builder.line(left, before, right, y, ThemeColour.WAITING, MARKER_WIDTH);
            }
            before = y;
        }
    }

    private void marker(int tenths, ThemeColour colour) {
        if (tenths >= -TENTHS_BEFORE) {
            builder.line(x(tenths), top, x(tenths), bottom, colour, MARKER_WIDTH);
        }
    }

    /** Labels whole seconds, counted from the start of the fault. */
    private void axis() {
        int every = 10 * Math.ceilDiv(TENTHS_BEFORE + tenthsAfter, 10 * MAX_LABELS);
        for (int tenths = 0; tenths + every / 2 < tenthsAfter; tenths += every) {
            String label = Formats.duration(Duration.ofMillis(100L * tenths));
            double left = Math.max(0, x(tenths) - builder.widthOf(label) / 2);
            builder.text(left, bottom + LINE * builder.em() / 2, label, ThemeColour.MUTED);
        }
    }

    private double xAt(long nanos) {
        return x((nanos - results.getFirst().injection().atNanos()) / 1e8);
    }

    private double x(double tenthsSinceFault) {
        return builder.width() * Math.max(0, TENTHS_BEFORE + tenthsSinceFault) / (TENTHS_BEFORE + tenthsAfter);
    }
}
