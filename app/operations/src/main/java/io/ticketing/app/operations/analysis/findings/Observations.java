package io.ticketing.app.operations.analysis.findings;

import io.ticketing.app.operations.analysis.attribution.Account;
import io.ticketing.app.operations.analysis.locks.KeysByClient;
import io.ticketing.app.operations.analysis.locks.LockTracker;
import io.ticketing.app.operations.analysis.statistics.activity.ActivityCounter;
import io.ticketing.app.operations.analysis.statistics.blocking.BlockageTracker;
import io.ticketing.app.operations.analysis.statistics.contention.ContentionTracker;
import io.ticketing.app.operations.analysis.statistics.contention.HeatCounter;
import io.ticketing.app.operations.analysis.statistics.pattern.PatternTracker;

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
        ActivityCounter activity,
        Account account) {}
