package io.ticketing.app.operations.analysis.ledger;

import io.ticketing.app.operations.analysis.series.TimeWindow;
import java.util.concurrent.TimeUnit;

/** How much harm it takes for a {@link HarmReader} to report it. */
public enum Bar {
    /** A needless finding costs a glance, so seconds of harm are enough. */
    FINDING(5, 4, 4, 1),
    /** An incident wakes somebody. */
    INCIDENT(10, 5, 9, 1),
    /** An incident stays open with less harm than it takes to begin, so that it cannot flap. */
    OPEN_INCIDENT(4, 2, 4, 0.5);

    /** The harm of an incident is read in slices of this length. That of a finding is read in the ledger's slots. */
    public static final long SLICE_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** Harm is read from at most this time. */
    public static final long WINDOW_NANOS = TimeWindow.FIVE_MINUTES.nanos();

    /** Fewer failures or delays may be chance, whatever their share. */
    final int requests;

    /** Failures and waits must show in this many slices, so that a brief stall is not reported. */
    final int failingSlices;

    final int slowSlices;

    /** The part of a limit on the share of failures that applies. */
    final double ofShare;

    Bar(int requests, int failingSlices, int slowSlices, double ofShare) {
        this.requests = requests;
        this.failingSlices = failingSlices;
        this.slowSlices = slowSlices;
        this.ofShare = ofShare;
    }

    /** Returns the start of the slice that contains an instant. */
    public static long sliceOf(long nanos) {
        return Ledger.floor(nanos, SLICE_NANOS);
    }

    /** Returns in how many slices requests must fail. */
    public int failingSlices() {
        return failingSlices;
    }
}
