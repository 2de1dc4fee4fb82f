package io.ticketing.app.operations.analysis.periods;

import io.ticketing.app.operations.analysis.series.TimeWindow;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** How far the figures of patterns and clients reach back, in the Contention view and in {@code keys --by}. */
public enum ContentionRange {
    MINUTE(TimeWindow.MINUTE, null),
    FIVE_MINUTES(TimeWindow.FIVE_MINUTES, null),
    HOUR(TimeWindow.HOUR, null),
    DAY(TimeWindow.HOUR, Period.DAY),
    WEEK(TimeWindow.HOUR, Period.WEEK),
    MONTH(TimeWindow.HOUR, Period.MONTH);

    public static final ContentionRange USUAL = FIVE_MINUTES;

    private final TimeWindow window;
    private final @Nullable Period period;

    ContentionRange(TimeWindow window, @Nullable Period period) {
        this.window = window;
        this.period = period;
    }

    /** Returns the range of this length, if there is one. */
    public static Optional<ContentionRange> lasting(Duration length) {
        return Stream.of(values())
                .filter(range -> range.length().equals(length))
                .findFirst();
    }

    /** Returns the window of the live statistics, which is the longest one if this range is longer. */
    public TimeWindow window() {
        return window;
    }

    /** Returns the period whose sums come from the journal, or empty if the live statistics reach far enough. */
    public Optional<Period> period() {
        return Optional.ofNullable(period);
    }

    /** Returns this range, or the longest one that the live statistics have. */
    public ContentionRange live() {
        return period == null ? this : HOUR;
    }

    public Duration length() {
        return period == null ? Duration.ofSeconds(window.seconds()) : period.length();
    }
}
