package io.ticketing.app.operations.analysis.locks;

import io.ticketing.app.operations.analysis.series.TimeWindow;
import java.util.List;

/**
 * The size limits of the statistics.
 *
 * @param keys the maximum number of keys with statistics
 * @param waits the maximum number of waits that are tracked at once
 * @param holds the maximum number of holds that are tracked at once
 * @param spans the maximum number of ended holds and waits that are kept for timelines
 * @param focusSpans the maximum number of ended holds and waits that are kept for the key or client whose timeline is
 *     shown
 * @param windows the time windows for which percentiles are kept
 */
public record InsightLimits(int keys, int waits, int holds, int spans, int focusSpans, List<TimeWindow> windows) {
    /** The default limits. They use about 200 MB when all are reached, and a tenth of that under a typical load. */
    public static final InsightLimits DEFAULT = new InsightLimits(1_000, 20_000, 150_000, 150_000, 10_000);

    /** Creates limits that keep the percentiles of all time windows. */
    public InsightLimits(int keys, int waits, int holds, int spans, int focusSpans) {
        this(keys, waits, holds, spans, focusSpans, List.of(TimeWindow.values()));
    }

    /** Returns these limits for a command, which shows no timelines, and only the percentiles of five minutes. */
    public InsightLimits withoutViews() {
        return new InsightLimits(keys, waits, holds, 1, 1, List.of(TimeWindow.FIVE_MINUTES));
    }
}
