package io.ticketing.app.console.views.overview;

import io.ticketing.app.console.views.overview.ActivityCharts.Metric;
import io.ticketing.app.console.views.overview.ActivityCharts.Note;
import java.util.Optional;

/**
 * The moment of the charts that the pointer or the keyboard has chosen. One pixel of a month has hours, so a spot
 * snaps to the marker or the peak that the user sees there.
 */
record ChartSpot(long wallMillis, Optional<Note> note) {
    /** One action may release hundreds of keys, and a marker's time varies a little between two drawings. */
    private static final long APART_MILLIS = 1_000;

    static ChartSpot of(Note note) {
        return new ChartSpot(note.marker().wallMillis(), Optional.of(note));
    }

    /** Returns the highest point of a chart that is at most this far from a time, or else that time. */
    static ChartSpot peakNear(RangeCharts charts, Metric metric, long wallMillis, long radiusMillis) {
        return new ChartSpot(
                charts.chart(metric).peakNear(wallMillis, radiusMillis).orElse(wallMillis), Optional.empty());
    }

    /** Returns the spot of the next marker after this one, or of the last one before it. */
    Optional<ChartSpot> nextNote(RangeCharts charts, boolean isForward) {
        return (isForward ? charts.notes() : charts.notes().reversed())
                .stream()
                        .map(ChartSpot::of)
                        .filter(next -> (isForward ? next.wallMillis - wallMillis : wallMillis - next.wallMillis)
                                >= APART_MILLIS)
                        .findFirst();
    }

    /** Returns the time, and what the marker says if there is one. */
    String words(RangeCharts charts) {
        return note.map(Note::description).orElseGet(() -> charts.time(wallMillis));
    }
}
