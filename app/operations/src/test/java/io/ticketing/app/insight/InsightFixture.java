package io.ticketing.app.insight;

import io.ticketing.app.EventScript;
import io.ticketing.app.ScriptedLocks;
import io.ticketing.app.insight.locks.Limits;
import io.ticketing.observer.ObservedEvent;
import io.ticketing.observer.ObservedKey;
import java.util.List;

/** What the whole core says of a few events and keys, for tests of the views. */
public final class InsightFixture {
    private final FedInsight insight;

    public InsightFixture() {
        this(Limits.USUAL);
    }

    private InsightFixture(Limits limits) {
        insight = new FedInsight(limits);
    }

    /** One that is soon full. */
    public static InsightFixture ofLittleRoom() {
        return new InsightFixture(new Limits(100, 30, 2_000, 2_000, 2_000, 100));
    }

    /** The keys as a snapshot of the server would show them. */
    public InsightFixture keys(long nowNanos, ObservedKey... keys) {
        insight.accept(TestChanges.snapshot(keys), nowNanos);
        return this;
    }

    /** What happened since. */
    public InsightFixture see(EventScript script) {
        insight.accept(TestChanges.events(script.take()), script.now);
        return this;
    }

    /** What happened by this instant. */
    public InsightFixture see(List<ObservedEvent> happened, long nowNanos) {
        insight.accept(TestChanges.events(happened), nowNanos);
        return this;
    }

    /** With so many events missed before. */
    public InsightFixture see(long missed, EventScript script) {
        insight.accept(TestChanges.events(missed, script.take()), script.now);
        return this;
    }

    public InsightSnapshot at(InsightQuery query, long nowNanos) {
        return insight.snapshot(query, nowNanos);
    }

    /** After the state of these locks and their events, which arrive only now. */
    public InsightSnapshot of(ScriptedLocks locks, InsightQuery query) {
        return keys(locks.script.now, locks.keys()).see(locks.script).at(query, locks.script.now);
    }
}
