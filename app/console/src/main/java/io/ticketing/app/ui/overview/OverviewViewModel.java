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

/** Keeps the situation that the overview, the wall, the notices and the incident page share. On the JavaFX thread. */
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

    /** Knows no server yet; {@code now} is the moment that is shown. */
    public OverviewViewModel(
            Insights insights, Alarms alarms, Supplier<OwnFaults> faults, Supplier<Instants> now, Names names) {
        this.insights = insights;
        this.alarms = alarms;
        this.faults = faults;
        this.now = now;
        this.names = names;
        this.situation = read();
    }

    /** Returns the same object until something has changed. */
    public Situation situation() {
        return situation;
    }

    /** Returns the server that is shown. */
    public ObservableValue<Optional<Target>> target() {
        return target.getReadOnlyProperty();
    }

    void accept(Frame frame) {
        state = frame.state();
        target.set(state.target());
        refresh();
    }

    /** Takes a new situation if its sources have changed. It is cheap otherwise. */
    public void refresh() {
        long nowNanos = now.get().nowNanos();
        boolean standsStill = nowNanos == refreshedNanos;
        refreshedNanos = nowNanos;
        if (!isCurrent() || (standsStill && !isExactlyOf(nowNanos))) {
            update();
        }
    }

    /** The parts of a moment in the past arrive one by one, and no next second comes that would put it right. */
    @SuppressWarnings("ReferenceEquality") // An unchanged value is the same object, and a large one.
    private boolean isExactlyOf(long nowNanos) {
        return situation.now().nowNanos() == nowNanos
                && situation.state() == state
                && situation.insight().activity() == insights.newest().activity();
    }

    /** Takes the situation of this very moment. */
    public void update() {
        language = Locale.getDefault();
        situation = read();
    }

    /** Figures and findings are worked out once a second, which is also as often as anybody can read a sentence. */
    @SuppressWarnings("ReferenceEquality") // An unchanged diagnosis is the same object, and a large one.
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
