package io.ticketing.app.operations.output.drawing;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Draws the markers of a {@link LineChart} above its plot, where any number of them covers nothing. Each kind has a lane of
 * small bars, which are higher where more markers fall together.
 *
 * @param signs the signs of the markers that get a lane, from top to bottom
 */
record MarkerLanes(List<String> signs) {
    private static final double LANE_EMS = 0.9;
    private static final double BAR_EMS = 0.7;
    private static final double LOWEST_BAR = 0.4;
    private static final int STEP_PIXELS = 3;

    double heightEms() {
        return signs.size() * LANE_EMS;
    }

    Optional<String> signAt(DrawingBuilder builder, double y) {
        int lane = (int) Math.max(0, y / (LANE_EMS * builder.em()));
        return lane < signs.size() ? Optional.of(signs.get(lane)) : Optional.empty();
    }

    void draw(DrawingBuilder builder, LineChart chart) {
        for (int lane = 0; lane < signs.size(); lane++) {
            String sign = signs.get(lane);
            List<LineChart.Marker> markers = chart.markers().stream()
                    .filter(marker -> marker.sign().equals(sign))
                    .toList();
            if (!markers.isEmpty()) {
                draw(builder, chart, markers, Math.floor((lane + 1) * LANE_EMS * builder.em()));
            }
        }
    }

    private static void draw(DrawingBuilder builder, LineChart chart, List<LineChart.Marker> markers, double base) {
        LineChart.Marker first = markers.getFirst();
        double left = chart.xOf(builder, chart.fromMillis());
        double highest = BAR_EMS * builder.em();
        builder.text(left - builder.widthOf(first.sign() + " "), base - highest / 2, first.sign(), first.colour());
        builder.line(left, base + 0.5, chart.xOf(builder, chart.untilMillis()), base + 0.5, ThemeColour.TRACK);
        Map<Long, Integer> counts = new TreeMap<>();
        for (LineChart.Marker marker : markers) {
            counts.merge(Math.round(chart.xOf(builder, marker.wallMillis()) / STEP_PIXELS), 1, Integer::sum);
        }
        int most = Collections.max(counts.values());
        counts.forEach((step, count) -> {
            double height = Math.ceil(highest * Math.max(LOWEST_BAR, Math.sqrt((double) count / most)));
            builder.box(step * STEP_PIXELS - 1.0, base - height, STEP_PIXELS - 1, height, first.colour());
        });
    }
}
