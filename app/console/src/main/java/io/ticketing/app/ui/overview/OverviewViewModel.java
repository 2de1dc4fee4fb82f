package io.ticketing.app.ui.overview;

import io.ticketing.app.diagnosis.Diagnosis;
import io.ticketing.app.export.Instants;
import io.ticketing.app.fx.Frame;
import io.ticketing.app.insight.InsightSnapshot;
import io.ticketing.app.insight.Insights;
import io.ticketing.app.names.Names;
import io.ticketing.app.state.ConsoleState;
import io.ticketing.app.state.Target;
import io.ticketing.app.threshold.Alarms;
import io.ticketing.app.threshold.AlarmsSnapshot;
import io.ticketing.app.ui.drill.OwnFaults;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.value.ObservableValue;

/**
 * Holds the situation that the overview, the wall display, the notices and the incident page share. Use it only on the
 * JavaFX thread.
 */
public final class OverviewViewModel {
    private final Insights insights;
    private final Alarms alarms;
    private final Supplier<OwnFaults> faults;
    private final Supplier<Instants> now;
    private final Names names;
    private final ReadOnlyObjectWrapper<Optional<Target>> target = new ReadOnlyObjectWrapper<>(Optional.empty());
    private ConsoleState state = ConsoleState.EMPTY;
    private Situation situation;
    private Locale language = Locale.getDefault();
    private long refreshedNanos;

    /** Creates the model without a server. {@code now} supplies the displayed time. */
    public OverviewViewModel(
            Insights insights, Alarms alarms, Supplier<OwnFaults> faults, Supplier<Instants> now, Names names) {
        this.insights = insights;
        this.alarms = alarms;
        this.faults = faults;
        this.now = now;
        this.names = names;
        this.situation = read();
    }

    /** Returns the current situation, which is the same object until something changes. */
    public Situation situation() {
        return situation;
    }

    /** Returns the displayed server. */
    public ObservableValue<Optional<Target>> target() {
        return target.getReadOnlyProperty();
    }

    void accept(Frame frame) {
        state = frame.state();
        target.set(state.target());
        refresh();
    }

    /** Builds a new situation if its sources have changed. Otherwise the call is cheap. */
    public void refresh() {
        long nowNanos = now.get().nowNanos();
        boolean standsStill = nowNanos == refreshedNanos;
        refreshedNanos = nowNanos;
        if (!isCurrent() || (standsStill && !isExactlyOf(nowNanos))) {
            update();
        }
    }

    /**
     * Returns whether the situation matches the newest data exactly. The data for a paused moment arrives in parts, and
     * no later update would correct a partial situation.
     */
    @SuppressWarnings("ReferenceEquality") // The values are large, and are the same objects while unchanged.
    private boolean isExactlyOf(long nowNanos) {
        return situation.now().nowNanos() == nowNanos
                && situation.state() == state
                && situation.insight().activity() == insights.newest().activity();
    }

    /** Builds a new situation unconditionally. */
    public void update() {
        language = Locale.getDefault();
        situation = read();
    }

    /**
     * Returns whether the situation is recent enough. Statistics and findings are computed once per second, which is as
     * fast as anyone can read them.
     */
    @SuppressWarnings("ReferenceEquality") // The diagnosis is large, and is the same object while unchanged.
    private boolean isCurrent() {
        InsightSnapshot insight = insights.newest();
        return language.equals(Locale.getDefault())
                && insight.figuresNanos() == situation.insight().figuresNanos()
                && insight.diagnosis() == situation.insight().diagnosis()
                && alarms.newest().standing() == situation.alarms().standing()
                && state.link().equals(situation.state().link())
                && state.target().equals(situation.state().target())
                && faults.get().equals(situation.faults());
    }

    private Situation read() {
        InsightSnapshot insight = insights.newest();
        AlarmsSnapshot newest = alarms.newest();
        Diagnosis diagnosis = state.target().isPresent() ? insight.diagnosisWith(newest) : Diagnosis.NONE;
        return new Situation(state, insight, newest, diagnosis, faults.get(), now.get(), names);
    }
}
