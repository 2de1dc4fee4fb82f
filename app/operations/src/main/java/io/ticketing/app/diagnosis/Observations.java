package io.ticketing.app.diagnosis;

import io.ticketing.app.insight.activity.ActivityCounter;
import io.ticketing.app.insight.blocking.Blockages;
import io.ticketing.app.insight.contention.Contention;
import io.ticketing.app.insight.contention.HeatCounter;
import io.ticketing.app.insight.locks.Holdings;
import io.ticketing.app.insight.locks.LockTracker;
import io.ticketing.app.insight.pattern.PatternStatistics;

/**
 * The statistics that checks read. Use them only on the thread that feeds the tracker.
 *
 * @param queues the queue lengths of the last five minutes
 */
public record Observations(
        LockTracker tracker,
        Holdings holdings,
        Blockages blockages,
        Contention contention,
        HeatCounter queues,
        PatternStatistics patterns,
        ActivityCounter activity) {}
