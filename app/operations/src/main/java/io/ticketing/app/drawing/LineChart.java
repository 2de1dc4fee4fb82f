package io.ticketing.app.drawing;

import io.ticketing.app.words.Formats;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A figure over time: a line above a shaded area, a scale from 0, clock times below, and markers for what happened. However many
 * samples there are, it draws one for every few pixels, the highest, so that no peak is lost. Times are milliseconds since 1970.
 * Immutable.
 *
 * @param samples in the order of time; those outside the chart's time are left out
 * @param untilMillis after {@code fromMillis}
 */
public record LineChart(List<Sample> samples, long fromMillis, long untilMillis, Ink ink, List<Marker> markers) {
    private static final double SCALE_EMS = 3.2;
    private static final double TOP_EMS = 1.4;
    private static final double AXIS_EMS = 1.7;
    private static final double TICK_EMS = 8;
    private static final int STEP_PIXELS = 2;
    private static final double AREA_OPACITY = 0.14;

    /** The figure at a time: 0 or more, or NaN where it is not known, which leaves a gap in the line */
    public record Sample(long wallMillis, double value) {}

    /**
     * Something that happened, as a line across the chart.
     *
     * @param sign one character above the line, which tells its kind without colour
     */
    public record Marker(long wallMillis, String sign, Ink ink) {}

    /** Of these. */
    public LineChart {
        samples = samples.stream()
                .filter(sample -> sample.wallMillis() >= fromMillis && sample.wallMillis() <= untilMillis)
                .toList();
        markers = markers.stream()
                .filter(marker -> marker.wallMillis() >= fromMillis && marker.wallMillis() <= untilMillis)
                .toList();
    }

    /** Fills the sketch; one too small for a chart stays empty. */
    public void draw(Sketch sketch) {
        if (plotWidth(sketch) < sketch.em() || yOf(sketch, 0) <= yOf(sketch, 1)) {
            return;
        }
        long top = topOfScale();
        drawScale(sketch, top);
        drawTimes(sketch);
        drawLine(sketch, top);
        drawMarkers(sketch);
    }

    /** The time that is drawn at this place of the sketch; beside the chart, its nearer end. */
    public long millisAt(Sketch sketch, double x) {
        double share = Math.clamp((x - xOf(sketch, fromMillis)) / Math.max(1, plotWidth(sketch)), 0, 1);
        return fromMillis + Math.round(share * (untilMillis - fromMillis));
    }

    /** The last sample until this time; NaN if there is none. */
    public double valueAt(long wallMillis) {
        return samples.reversed().stream()
                .filter(sample -> sample.wallMillis() <= wallMillis)
                .mapToDouble(Sample::value)
                .findFirst()
                .orElse(Double.NaN);
    }

    /** Round, and so is its half. */
    private long topOfScale() {
        double highest = samples.stream()
                .mapToDouble(Sample::value)
                .filter(Double::isFinite)
                .max()
                .orElse(0);
        long power = (long) Math.pow(10, Math.floor(Math.log10(Math.max(1, highest))));
        return Math.max(1, (long) Math.ceil(highest / (2 * power))) * 2 * power;
    }

    private void drawScale(Sketch sketch, long top) {
        double left = xOf(sketch, fromMillis);
        boolean hasRoomForHalf = yOf(sketch, 0) - yOf(sketch, 1) > 3 * sketch.em();
        for (long value = 0; value <= top; value += hasRoomForHalf ? top / 2 : top) {
            double y = Math.floor(yOf(sketch, value / (double) top)) + 0.5;
            String label = shortened(value);
            sketch.line(left, y, xOf(sketch, untilMillis), y, value == 0 ? Ink.LINE : Ink.TRACK);
            sketch.text(left - sketch.widthOf(label + " "), y, label, Ink.MUTED);
        }
    }

    private static String shortened(long round) {
        if (round >= 1_000_000) {
            return round / 1_000_000 + "M";
        }
        return round >= 1_000 ? round / 1_000 + "k" : Long.toString(round);
    }

    private void drawTimes(Sketch sketch) {
        List<Ticks.Tick> ticks = Ticks.of(untilMillis - fromMillis, untilMillis, Math.max(2, (int)
                (plotWidth(sketch) / (TICK_EMS * sketch.em()))));
        boolean areMinutes = ticks.stream().allMatch(tick -> tick.wallMillis() % 60_000 == 0);
        double base = yOf(sketch, 0);
        for (Ticks.Tick tick : ticks) {
            String time = Formats.clockTime(tick.wallMillis());
            String label = areMinutes ? time.substring(0, time.lastIndexOf(':')) : time;
            double x = xOf(sketch, tick.wallMillis());
            sketch.line(x, base, x, base + sketch.em() / 3, Ink.LINE);
            sketch.text(
                    Math.min(x - sketch.widthOf(label) / 2, sketch.width() - sketch.widthOf(label)),
                    base + sketch.em(),
                    label,
                    Ink.MUTED);
        }
    }

    private void drawLine(Sketch sketch, long top) {
        double base = yOf(sketch, 0);
        double lastX = 0;
        double lastY = Double.NaN;
        for (Map.Entry<Long, Double> peak : peaksByPixel(sketch).entrySet()) {
            long x = peak.getKey();
            double y = yOf(sketch, peak.getValue() / top);
            if (!Double.isNaN(y) && !Double.isNaN(lastY)) {
                for (double left = lastX; left < x; left += STEP_PIXELS) {
                    double edge = lastY + (y - lastY) * (left + STEP_PIXELS / 2.0 - lastX) / (x - lastX);
                    sketch.box(left, edge, STEP_PIXELS, base - edge, ink, AREA_OPACITY);
                }
                sketch.line(lastX, lastY, (double) x, y, ink, sketch.em() / 7);
            }
            lastX = (double) x;
            lastY = y;
        }
    }

    /** At whole pixels, where the parts of the area meet without a seam. */
    private Map<Long, Double> peaksByPixel(Sketch sketch) {
        Map<Long, Double> peaks = new LinkedHashMap<>();
        for (Sample sample : samples) {
            long x = Math.round(xOf(sketch, sample.wallMillis()) / STEP_PIXELS) * STEP_PIXELS;
            peaks.merge(x, sample.value(), (was, next) -> was.isNaN() || next > was ? next : was);
        }
        return peaks;
    }

    /** Of those of a kind that would cover each other, the first stands for all. */
    private void drawMarkers(Sketch sketch) {
        Map<String, Double> lastXBySign = new HashMap<>();
        for (Marker marker : markers.stream()
                .sorted(Comparator.comparingLong(Marker::wallMillis))
                .toList()) {
            double x = Math.floor(xOf(sketch, marker.wallMillis()));
            if (x - lastXBySign.getOrDefault(marker.sign(), 0.0) >= sketch.em()) {
                lastXBySign.put(marker.sign(), x);
                sketch.box(x, sketch.em(), 1, yOf(sketch, 0) - sketch.em(), marker.ink(), 0.45);
                sketch.text(x - sketch.widthOf(marker.sign()) / 2, sketch.em() / 2, marker.sign(), marker.ink());
            }
        }
    }

    private double xOf(Sketch sketch, long wallMillis) {
        return SCALE_EMS * sketch.em() + plotWidth(sketch) * (wallMillis - fromMillis) / (untilMillis - fromMillis);
    }

    private static double yOf(Sketch sketch, double share) {
        double base = sketch.height() - AXIS_EMS * sketch.em();
        return base - share * (base - TOP_EMS * sketch.em());
    }

    private static double plotWidth(Sketch sketch) {
        return sketch.width() - (SCALE_EMS + 0.6) * sketch.em();
    }
}
