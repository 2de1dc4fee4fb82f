package io.ticketing.app.insight;

import io.ticketing.app.Happenings;
import io.ticketing.observer.ObservedEvent;
import io.ticketing.observer.ObservedKey;
import java.util.List;

/** What the whole core says of a few events and keys, for tests of the views. */
public final class Scene {
    private final Insight insight;

    public Scene() {
        this(Limits.USUAL);
    }

    private Scene(Limits limits) {
        insight = new Insight(limits);
    }

    /** One that is soon full. */
    public static Scene ofLittleRoom() {
        return new Scene(new Limits(100, 30, 2_000, 2_000, 2_000, 100));
    }

    /** The keys as a snapshot of the server would show them. */
    public Scene keys(long nowNanos, ObservedKey... keys) {
        insight.accept(Seen.snapshot(keys), nowNanos);
        return this;
    }

    /** What happened since. */
    public Scene see(Happenings happen) {
        insight.accept(Seen.events(happen.take()), happen.now);
        return this;
    }

    /** What happened by this instant. */
    public Scene see(List<ObservedEvent> happened, long nowNanos) {
        insight.accept(Seen.events(happened), nowNanos);
        return this;
    }

    /** With so many events missed before. */
    public Scene see(long missed, Happenings happen) {
        insight.accept(Seen.events(missed, happen.take()), happen.now);
        return this;
    }

    public InsightSnapshot at(InsightQuery look, long nowNanos) {
        return insight.snapshot(look, nowNanos);
    }
}
