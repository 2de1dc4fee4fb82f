package io.ticketing.app.operations.output.drawing;

import io.ticketing.app.operations.platform.words.Formats;
import java.time.Duration;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.DoubleStream;

/**
 * A chart of a value over time: a line over a shaded area, a vertical scale from 0, local times on the horizontal axis,
 * and markers for events. If there are many samples, only the highest in every few pixels is drawn, so that no peak is
 * lost. Times are in milliseconds since 1970. Instances are immutable.
 *
 * @param samples the samples in order of time; those outside the chart's time range are dropped
 * @param untilMillis the end of the time range, which must be after {@code fromMillis}
 */
public record LineChart(
        List<Sample> samples,
        long fromMillis,
        long untilMillis,
        ThemeColour colour,
        List<Marker> markers,
        Style style) {
    private static final double SCALE_EMS = 3.2;
    private static final double UNIT_EMS = 1;
    private static final double TOP_EMS = 1.4;
    private static final double AXIS_EMS = 1.7;
    private static final double TICK_EMS = 5.5;
    private static final double DATE_EMS = 7;
    /** From this length on, the time axis tells of dates. */
    private static final long DATED_MILLIS = Duration.ofHours(12).toMillis();

    private static final int STEP_PIXELS = 2;
    private static final double AREA_OPACITY = 0.14;
    private static final double BAR_OPACITY = 0.55;

    /** The value at one time. It is 0 or more, or NaN if it is unknown, which leaves a hatched gap in the line. */
    public record Sample(long wallMillis, double value) {}

    /**
     * An event, drawn as a vertical line across the chart, unless the style has lanes.
     *
     * @param sign one character above the line, which shows the kind of event without relying on colour
     */
    public record Marker(long wallMillis, String sign, ThemeColour colour) {
        /** Moves a marker from just before the first point or just after the last point onto the chart's edge. */
        public Marker within(long fromMillis, long untilMillis) {
            return new Marker(Math.clamp(wallMillis, fromMillis, untilMillis), sign, colour);
        }
    }

    /** A level that is drawn as a dashed line, such as a limit. The scale always includes it. */
    public record Reference(double value, String label) {}

    /**
     * The way in which the values are drawn.
     *
     * @param isSeconds whether the scale is labelled in seconds, with steps down to a tenth
     * @param barMillis if greater than 0, each sample is drawn as a bar that covers this many milliseconds before it,
     *     instead of as a line
     * @param lanes if there are any, only the markers with these signs are drawn, each kind in a lane above the plot
     */
    public record Style(boolean isSeconds, long barMillis, Optional<Reference> reference, List<String> lanes) {
        /** A line on a scale of whole numbers. */
        public static final Style COUNTS = new Style(false, 0, Optional.empty(), List.of());

        /** A line on a scale of seconds. */
        public static final Style SECONDS = new Style(true, 0, Optional.empty(), List.of());

        /** Returns this style with bars that each cover this many milliseconds. */
        public Style asBars(long millis) {
            return new Style(isSeconds, millis, reference, lanes);
        }

        /** Returns this style with a reference line. */
        public Style with(Reference level) {
            return new Style(isSeconds, barMillis, Optional.of(level), lanes);
        }
    }

    /** Creates a line chart with a scale of whole numbers. */
    public LineChart(
            List<Sample> samples, long fromMillis, long untilMillis, ThemeColour colour, List<Marker> markers) {
        this(samples, fromMillis, untilMillis, colour, markers, Style.COUNTS);
    }

    /** Drops the samples and markers outside the chart's time range. */
    public LineChart {
        samples = samples.stream()
                .filter(sample -> sample.wallMillis() >= fromMillis && sample.wallMillis() <= untilMillis)
                .toList();
        markers = markers.stream()
                .filter(marker -> marker.wallMillis() >= fromMillis && marker.wallMillis() <= untilMillis)
                .toList();
    }

    /** Returns this chart with a lane for the markers of each of these signs, and without the other markers. */
    public LineChart withLanes(List<String> signs) {
        Style laned = new Style(style.isSeconds(), style.barMillis(), style.reference(), signs);
        return new LineChart(samples, fromMillis, untilMillis, colour, markers, laned);
    }

    /** Returns whether a marker is drawn at this y coordinate, so that a pointer there can mean it. */
    public boolean isDrawnAt(Marker marker, DrawingBuilder builder, double y) {
        return style.lanes().isEmpty()
                || lanes().signAt(builder, y).filter(marker.sign()::equals).isPresent();
    }

    private MarkerLanes lanes() {
        return new MarkerLanes(style.lanes());
    }

    /** Draws the chart over the whole area of the builder. Draws nothing if the area is too small. */
    public void draw(DrawingBuilder builder) {
        if (plotWidth(builder) < builder.em() || yOf(builder, 0) <= yOf(builder, 1)) {
            return;
        }
        double top = topOfScale();
        drawScale(builder, top);
        drawTimes(builder);
        if (style.barMillis() > 0) {
            drawBars(builder, top);
        } else {
            drawUnknown(builder);
            drawLine(builder, top);
        }
        style.reference().ifPresent(level -> drawReference(builder, level, top));
        if (style.lanes().isEmpty()) {
            drawMarkers(builder);
        } else {
            lanes().draw(builder, this);
        }
    }

    /** Returns the time at this x coordinate. A coordinate outside the plot gives the nearer end of the time range. */
    public long millisAt(DrawingBuilder builder, double x) {
        double share = Math.clamp((x - xOf(builder, fromMillis)) / Math.max(1, plotWidth(builder)), 0, 1);
        return fromMillis + Math.round(share * (untilMillis - fromMillis));
    }

    /** Returns how much time one pixel of the plot stands for. */
    public double millisPerPixel(DrawingBuilder builder) {
        return (untilMillis - fromMillis) / Math.max(1, plotWidth(builder));
    }

    /** Returns the time of the highest sample that is at most this far from a time. Of equal ones, the nearest counts. */
    public OptionalLong peakNear(long wallMillis, long radiusMillis) {
        return samples.stream()
                .filter(sample ->
                        Math.abs(sample.wallMillis() - wallMillis) <= radiusMillis && !Double.isNaN(sample.value()))
                .max(Comparator.comparingDouble(Sample::value)
                        .thenComparingLong(sample -> -Math.abs(sample.wallMillis() - wallMillis)))
                .stream()
                .mapToLong(Sample::wallMillis)
                .findFirst();
    }

    /** Returns the value of the last sample at or before this time, or NaN if there is none. */
    public double valueAt(long wallMillis) {
        return samples.reversed().stream()
                .filter(sample -> sample.wallMillis() <= wallMillis)
                .mapToDouble(Sample::value)
                .findFirst()
                .orElse(Double.NaN);
    }

    /** Returns the top of the vertical scale, chosen so that both it and its half are round numbers. */
    private double topOfScale() {
        double highest = DoubleStream.concat(
                        samples.stream().mapToDouble(Sample::value),
                        style.reference().stream().mapToDouble(Reference::value))
                .filter(Double::isFinite)
                .max()
                .orElse(0);
        // Long durations get a scale of whole minutes or hours, whose labels are short.
        double unit = !style.isSeconds() || highest <= 60 ? 1 : highest <= 3_600 ? 60 : 3_600;
        double power =
                unit * Math.pow(10, Math.floor(Math.log10(Math.max(style.isSeconds() ? 0.1 : 1, highest / unit))));
        return Math.max(1, Math.ceil(highest / (2 * power))) * 2 * power;
    }

    private void drawScale(DrawingBuilder builder, double top) {
        double left = xOf(builder, fromMillis);
        boolean hasRoomForHalf = yOf(builder, 0) - yOf(builder, 1) > 3 * builder.em();
        for (int halves = 0; halves <= 2; halves += hasRoomForHalf ? 1 : 2) {
            double y = Math.floor(yOf(builder, halves / 2.0)) + 0.5;
            String label = scaleLabel(top * halves / 2);
            builder.line(left, y, xOf(builder, untilMillis), y, halves == 0 ? ThemeColour.LINE : ThemeColour.TRACK);
            builder.text(left - builder.widthOf(label + " "), y, label, ThemeColour.MUTED);
        }
    }

    private String scaleLabel(double value) {
        return style.isSeconds() && value > 0
                ? Formats.duration(Math.round(value * 1e9))
                : shortened(Math.round(value));
    }

    private static String shortened(long round) {
        if (round >= 1_000_000) {
            return round / 1_000_000 + "M";
        }
        return round >= 1_000 ? round / 1_000 + "k" : Long.toString(round);
    }

    private void drawTimes(DrawingBuilder builder) {
        double ems = plotWidth(builder) / builder.em();
        boolean isDated = untilMillis - fromMillis >= DATED_MILLIS;
        List<Ticks.Tick> ticks = isDated
                ? Ticks.ofCalendar(fromMillis, untilMillis, Math.max(2, ems / DATE_EMS), ZoneId.systemDefault())
                : Ticks.of(untilMillis - fromMillis, untilMillis, Math.max(2, (int) (ems / TICK_EMS)));
        boolean areMinutes = ticks.stream().allMatch(tick -> tick.wallMillis() % 60_000 == 0);
        double base = yOf(builder, 0);
        double freeFrom = Double.NEGATIVE_INFINITY;
        for (Ticks.Tick tick : ticks) {
            String time = Formats.clockTime(tick.wallMillis());
            String label = areMinutes ? time.substring(0, time.lastIndexOf(':')) : time;
            if (isDated && Ticks.beginsDay(tick.wallMillis(), ZoneId.systemDefault())) {
                label = Formats.date(tick.wallMillis());
            }
            // Whole pixels keep the tick sharp, and keep the drawing unchanged until the tick has moved by a pixel.
            double x = Math.floor(xOf(builder, tick.wallMillis())) + 0.5;
            builder.line(x, base, x, base + builder.em() / 3, ThemeColour.LINE);
            double left = Math.min(x - builder.widthOf(label) / 2, builder.width() - builder.widthOf(label));
            // The right edge can push the last label into its neighbour.
            if (left >= freeFrom) {
                builder.text(left, base + builder.em(), label, ThemeColour.MUTED);
                freeFrom = left + builder.widthOf(label) + builder.em() / 4;
            }
        }
    }

    private void drawBars(DrawingBuilder builder, double top) {
        double base = yOf(builder, 0);
        for (Sample sample : samples) {
            if (!Double.isNaN(sample.value())) {
                double left = Math.floor(xOf(builder, Math.max(fromMillis, sample.wallMillis() - style.barMillis())));
                double width = Math.max(1, Math.floor(xOf(builder, sample.wallMillis())) - left - 1);
                double height = Math.max(1, base - yOf(builder, sample.value() / top));
                builder.box(left, base - height, width, height, colour, BAR_OPACITY);
            }
        }
    }

    /** Draws a reference line. Its label goes above the chart, where it covers nothing. */
    private void drawReference(DrawingBuilder builder, Reference level, double top) {
        double right = xOf(builder, untilMillis);
        drawDashes(builder, xOf(builder, fromMillis), right, yOf(builder, level.value() / top));
        double labelX = right - builder.widthOf(level.label());
        drawDashes(builder, labelX - 2 * builder.em(), labelX - builder.em() / 2, builder.em() * 0.6);
        builder.text(labelX, builder.em() * 0.6, level.label(), ThemeColour.TEXT);
    }

    private static void drawDashes(DrawingBuilder builder, double left, double right, double y) {
        double dash = builder.em() / 3;
        double sharpY = Math.floor(y) + 0.5;
        for (double x = left; x < right; x += 1.8 * dash) {
            builder.line(x, sharpY, Math.min(right, x + dash), sharpY, ThemeColour.TEXT);
        }
    }

    /** Hatches each time without values, so that it cannot be taken for a time at 0. */
    private void drawUnknown(DrawingBuilder builder) {
        long knownMillis = fromMillis;
        boolean isInGap = false;
        for (Sample sample : samples) {
            if (!Double.isNaN(sample.value())) {
                if (isInGap) {
                    hatch(builder, knownMillis, sample.wallMillis());
                }
                knownMillis = sample.wallMillis();
            }
            isInGap = Double.isNaN(sample.value());
        }
        if (isInGap) {
            hatch(builder, knownMillis, untilMillis);
        }
    }

    private void hatch(DrawingBuilder builder, long beginMillis, long endMillis) {
        double left = xOf(builder, beginMillis);
        builder.hatch(
                left,
                yOf(builder, 1),
                xOf(builder, endMillis) - left,
                yOf(builder, 0) - yOf(builder, 1),
                ThemeColour.MUTED);
    }

    private void drawLine(DrawingBuilder builder, double top) {
        double base = yOf(builder, 0);
        double lastX = 0;
        double lastY = Double.NaN;
        List<Map.Entry<Long, Double>> peaks = List.copyOf(peaksByPixel(builder).entrySet());
        for (int index = 0; index < peaks.size(); index++) {
            long x = peaks.get(index).getKey();
            Double value = peaks.get(index).getValue();
            boolean continuesLevel =
                    index > 0 && value.equals(peaks.get(index - 1).getValue());
            // Painting is what a chart costs, so a level stretch is one line over one box.
            if (continuesLevel
                    && index + 1 < peaks.size()
                    && value.equals(peaks.get(index + 1).getValue())) {
                continue;
            }
            double y = yOf(builder, value / top);
            if (!Double.isNaN(y) && !Double.isNaN(lastY)) {
                double width = continuesLevel ? x - lastX : STEP_PIXELS;
                for (double left = lastX; left < x; left += width) {
                    double edge = lastY + (y - lastY) * (left + width / 2 - lastX) / (x - lastX);
                    builder.box(left, edge, width, base - edge, colour, AREA_OPACITY);
                }
                builder.line(lastX, lastY, (double) x, y, colour, builder.em() / 7);
            } else if (!Double.isNaN(y)
                    && (index + 1 == peaks.size()
                            || peaks.get(index + 1).getValue().isNaN())) {
                // A value between two gaps has no line, and may be the peak that the reader looks for.
                builder.box(x - 1.0, y - 1, STEP_PIXELS, base - y + 1, colour);
            }
            lastX = (double) x;
            lastY = y;
        }
    }

    /**
     * Returns the highest sample for each step of the x axis. Steps are at whole pixels, so that the strips of the
     * shaded area join without seams.
     */
    private Map<Long, Double> peaksByPixel(DrawingBuilder builder) {
        Map<Long, Double> peaks = new LinkedHashMap<>();
        for (Sample sample : samples) {
            long x = Math.round(xOf(builder, sample.wallMillis()) / STEP_PIXELS) * STEP_PIXELS;
            peaks.merge(x, sample.value(), (was, next) -> was.isNaN() || next > was ? next : was);
        }
        return peaks;
    }

    /**
     * Draws the markers. If markers of the same kind would overlap, only the first is drawn. A sign moves a little to
     * the left to make room for a later one of another kind, and is left out if that is not enough.
     */
    private void drawMarkers(DrawingBuilder builder) {
        double freeX = Double.MAX_VALUE;
        for (Marker marker : spacedMarkers(builder).reversed()) {
            double x = Math.floor(xOf(builder, marker.wallMillis()));
            builder.box(x, builder.em(), 1, yOf(builder, 0) - builder.em(), marker.colour(), 0.45);
            double width = builder.widthOf(marker.sign());
            double left = Math.min(x - width / 2, freeX - width);
            if (x - left <= 2 * builder.em()) {
                builder.text(left, builder.em() / 2, marker.sign(), marker.colour());
                freeX = left - 1;
            }
        }
    }

    private List<Marker> spacedMarkers(DrawingBuilder builder) {
        Map<String, Double> lastXBySign = new HashMap<>();
        List<Marker> spaced = new ArrayList<>();
        for (Marker marker : markers.stream()
                .sorted(Comparator.comparingLong(Marker::wallMillis))
                .toList()) {
            double x = Math.floor(xOf(builder, marker.wallMillis()));
            if (x - lastXBySign.getOrDefault(marker.sign(), 0.0) >= builder.em()) {
                lastXBySign.put(marker.sign(), x);
                spaced.add(marker);
            }
        }
        return spaced;
    }

    /** Returns the x coordinate of a time. */
    public double xOf(DrawingBuilder builder, long wallMillis) {
        return scaleEms() * builder.em() + plotWidth(builder) * (wallMillis - fromMillis) / (untilMillis - fromMillis);
    }

    private double yOf(DrawingBuilder builder, double share) {
        double base = builder.height() - AXIS_EMS * builder.em();
        // The scale's top label reaches half a line above the plot.
        double topEms = Math.max(TOP_EMS, lanes().heightEms() + 0.6);
        return base - share * (base - topEms * builder.em());
    }

    private double scaleEms() {
        return style.isSeconds() ? SCALE_EMS + UNIT_EMS : SCALE_EMS;
    }

    private double plotWidth(DrawingBuilder builder) {
        return builder.width() - (scaleEms() + 0.6) * builder.em();
    }
}
