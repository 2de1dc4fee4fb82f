package io.ticketing.app.diagnosis;

import io.ticketing.app.insight.activity.ActivityCounter;
import io.ticketing.app.insight.blocking.BlockageTracker;
import io.ticketing.app.insight.contention.ContentionTracker;
import io.ticketing.app.insight.contention.HeatCounter;
import io.ticketing.app.insight.locks.KeysByClient;
import io.ticketing.app.insight.locks.LockTracker;
import io.ticketing.app.insight.pattern.PatternTracker;

/**
 * The statistics that the checks for problems read. Use them only on the thread that feeds {@code tracker}.
 *
 * @param queues the queue lengths of the last five minutes
 */
public record Observations(
        LockTracker tracker,
        KeysByClient client,
        BlockageTracker blockages,
        ContentionTracker contention,
        HeatCounter queues,
        PatternTracker patterns,
        ActivityCounter activity) {}
