package io.ticketing.app.operations.analysis;

import io.ticketing.app.operations.analysis.locks.InsightLimits;
import io.ticketing.app.operations.testing.EventScript;
import io.ticketing.app.operations.testing.ScriptedLocks;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.observer.ReportedKey;
import java.util.List;

/** Builds snapshots of the statistics from a few events and keys, for tests of the views. */
public final class InsightFixture {
    private final FedInsight insight;

    public InsightFixture() {
        this(InsightLimits.DEFAULT);
    }

    private InsightFixture(InsightLimits limits) {
        insight = new FedInsight(limits);
    }

    /** Returns a fixture with small limits that a test can easily exceed. */
    public static InsightFixture withSmallLimits() {
        return new InsightFixture(new InsightLimits(100, 2_000, 2_000, 2_000, 100));
    }

    /** Applies these keys as a snapshot from the server. */
    public InsightFixture keys(long nowNanos, ReportedKey... keys) {
        insight.accept(TestChanges.snapshot(keys), nowNanos);
        return this;
    }

    /** Makes the node with this index the leader of a cluster from the given time on. */
    public void leads(int slot, long term, long atNanos) {
        insight.leads(slot, term, atNanos);
    }

    /** Loses the server at one time, and finds a new process without the old locks at another. */
    public void restarts(long lostNanos, long backNanos) {
        insight.serves("old", lostNanos);
        insight.link(false, lostNanos);
        insight.serves("new", backNanos);
    }

    /** Applies the events that the test has added to {@code script} since they were last taken. */
    public InsightFixture see(EventScript script) {
        insight.accept(TestChanges.events(script.take()), script.now);
        return this;
    }

    /** Applies these events at the given time. */
    public InsightFixture see(List<ReportedEvent> happened, long nowNanos) {
        insight.accept(TestChanges.events(happened), nowNanos);
        return this;
    }

    /** Applies the new events of {@code script}, and reports that {@code missed} events were lost before them. */
    public InsightFixture see(long missed, EventScript script) {
        insight.accept(TestChanges.events(missed, script.take()), script.now);
        return this;
    }

    public InsightSnapshot at(InsightQuery query, long nowNanos) {
        return insight.snapshot(query, nowNanos);
    }

    /** Applies the state of these locks and then their events, and returns the resulting statistics. */
    public InsightSnapshot of(ScriptedLocks locks, InsightQuery query) {
        return keys(locks.script.now, locks.keys()).see(locks.script).at(query, locks.script.now);
    }
}
