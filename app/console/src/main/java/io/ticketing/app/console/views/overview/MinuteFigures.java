package io.ticketing.app.console.views.overview;

import io.ticketing.app.console.views.overview.ActivityCharts.Metric;
import io.ticketing.app.operations.output.drawing.LineChart;
import io.ticketing.observer.proto.JournalEntry;
import io.ticketing.observer.proto.MinuteEntry;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * The journal's figures for each minute in which a node served. Times are by the server's wall clock. Instances are
 * immutable. A month has 43,200 minutes, so create and thin them off the JavaFX thread.
 */
final class MinuteFigures {
    static final long MINUTE_MILLIS = 60_000;

    private static final double NANOS_PER_SECOND = 1e9;

    private final NavigableMap<Long, Minute> byStart = new TreeMap<>();

    private record Minute(
            double servedSeconds, double grants, double refusals, int waiters, int held, double waitSeconds) {
        static Minute of(MinuteEntry entry) {
            return new Minute(
                    entry.getServedNanos() / NANOS_PER_SECOND,
                    (double) entry.getGrants(),
                    (double) entry.getTimeouts() + entry.getBusy(),
                    entry.getWaiters(),
                    entry.getHeld(),
                    entry.getLongestWaitNanos() / NANOS_PER_SECOND);
        }

        /** Adds another process's share. A former leader may have believed for a while that it still served. */
        Minute plus(Minute other) {
            return new Minute(
                    Math.min(MINUTE_MILLIS / 1e3, servedSeconds + other.servedSeconds),
                    grants + other.grants,
                    refusals + other.refusals,
                    Math.max(waiters, other.waiters),
                    Math.max(held, other.held),
                    Math.max(waitSeconds, other.waitSeconds));
        }

        double value(Metric metric) {
            return switch (metric) {
                case WAITING -> waiters;
                case WAIT -> waitSeconds;
                case HELD -> held;
                case GRANTS -> rate(grants);
                case REFUSALS -> rate(refusals);
            };
        }

        /** A few requests in a fraction of a second would make a peak that dwarfs the month. */
        private double rate(double count) {
            return servedSeconds < 1 ? Double.NaN : count / servedSeconds;
        }
    }

    MinuteFigures(Collection<JournalEntry> entries) {
        for (JournalEntry entry : entries) {
            MinuteEntry minute = entry.getMinute();
            if (minute.getServedNanos() > 0) {
                byStart.merge(startOf(minute.getStartMillis()), Minute.of(minute), Minute::plus);
            }
        }
    }

    /** Returns the start of the minute that has this time. */
    static long startOf(long millis) {
        return millis - Math.floorMod(millis, MINUTE_MILLIS);
    }

    /** Returns the start of the oldest minute. */
    OptionalLong firstMillis() {
        return byStart.isEmpty() ? OptionalLong.empty() : OptionalLong.of(byStart.firstKey());
    }

    /** Returns the value of the minute that has this time, or NaN if it is unknown. */
    double valueAt(Metric metric, long millis) {
        Minute minute = byStart.get(startOf(millis));
        return minute == null ? Double.NaN : minute.value(metric);
    }

    /**
     * Thins the minutes of a period to the highest of each slot. A slot without any is NaN, except before the first
     * known minute. Slots begin at multiples of their length, so that a chart keeps its shape while it scrolls.
     */
    List<LineChart.Sample> peaks(Metric metric, long fromMillis, long untilMillis, long slotMillis) {
        List<LineChart.Sample> peaks = new ArrayList<>();
        for (long slot = fromMillis - Math.floorMod(fromMillis, slotMillis); slot < untilMillis; slot += slotMillis) {
            long begin = Math.max(slot, fromMillis);
            LineChart.Sample peak = new LineChart.Sample(begin, Double.NaN);
            for (Map.Entry<Long, Minute> minute : byStart.subMap(begin, Math.min(slot + slotMillis, untilMillis))
                    .entrySet()) {
                double value = minute.getValue().value(metric);
                if (Double.isNaN(peak.value()) || value > peak.value()) {
                    peak = new LineChart.Sample(minute.getKey(), value);
                }
            }
            if (!peaks.isEmpty() || !Double.isNaN(peak.value())) {
                peaks.add(peak);
            }
        }
        return peaks;
    }
}
