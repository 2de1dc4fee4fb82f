package io.ticketing.app.operations.analysis.findings.checks;

import io.ticketing.app.operations.analysis.ledger.Bar;
import io.ticketing.app.operations.analysis.ledger.Ledger;
import io.ticketing.app.operations.analysis.ledger.Tally;

/**
 * Decides whether trouble may be told in the present tense. Findings and incidents outlast their last sign, and what they
 * say about requests is then about the past. Times are from the local monotonic clock. This class is not thread-safe.
 */
public final class Persistence {
    /** Clients that have not asked for this long are no longer said to ask or to wait. */
    static final long SILENCE_NANOS = Bar.SLICE_NANOS;

    /** Trouble that comes and goes stays in the past tense, so that its sentence does not change with each attempt. */
    private static final long STEADY_NANOS = 30 * Check.SECOND;

    private long missedNanos = Long.MIN_VALUE;
    private boolean goesOn = true;

    /** Returns the sums of the time that counts as the present. */
    public static Tally presentOf(Ledger ledger, long nowNanos) {
        return ledger.since(nowNanos - SILENCE_NANOS, nowNanos);
    }

    /** Notes whether the trouble shows at this instant. */
    public void note(boolean shows, long nowNanos) {
        missedNanos = shows ? missedNanos : nowNanos;
        goesOn = missedNanos < nowNanos - STEADY_NANOS;
    }

    public boolean goesOn() {
        return goesOn;
    }
}
