package io.ticketing.app.console.views.overview;

import io.ticketing.app.operations.platform.words.Texts;
import java.time.Duration;

/** How far back the overview's list and charts reach from the displayed time. */
public enum OverviewRange {
    HOUR(Duration.ofHours(1)),
    DAY(Duration.ofDays(1)),
    WEEK(Duration.ofDays(7)),
    MONTH(Duration.ofDays(30));

    private final Duration length;

    OverviewRange(Duration length) {
        this.length = length;
    }

    public Duration length() {
        return length;
    }

    /** Returns the period that a trend compares with the one before. The journal has no month before the last. */
    OverviewRange compared() {
        return this == MONTH ? WEEK : this;
    }

    /** Returns the name in the current language. */
    public String title() {
        return Texts.forPackageOf(OverviewRange.class).text("range." + this);
    }
}
