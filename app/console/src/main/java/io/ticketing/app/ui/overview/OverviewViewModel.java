package io.ticketing.app.ui.overview;

import io.ticketing.app.export.Instants;
import io.ticketing.app.fx.Frame;
import io.ticketing.app.insight.Insights;
import io.ticketing.app.insight.series.Series;
import io.ticketing.app.names.Names;
import io.ticketing.app.state.ConsoleState;
import io.ticketing.app.threshold.Alarm;
import io.ticketing.app.threshold.Alarms;
import io.ticketing.app.threshold.Threshold;
import io.ticketing.app.words.Texts;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;

/** The situation and what is to be said of it, worked out anew when its sources have changed. On the JavaFX thread. */
public final class OverviewViewModel {
    private final Texts texts = Texts.beside(OverviewViewModel.class);
    private final Insights insights;
    private final Alarms alarms;
    private final Supplier<List<Threshold>> thresholds;
    private final Supplier<Instants> now;
    private final Names names;
    private ConsoleState state = ConsoleState.EMPTY;
    private Situation situation;
    private List<Finding> findings = List.of();
    private Locale language = Locale.getDefault();
    private long refreshedNanos;
    private long lastTroubleNanos = Long.MIN_VALUE;
    private long observedSinceNanos = Long.MAX_VALUE;

    /** Of no server yet; {@code now} is the moment that is shown. */
    public OverviewViewModel(
            Insights insights,
            Alarms alarms,
            Supplier<List<Threshold>> thresholds,
            Supplier<Instants> now,
            Names names) {
        this.insights = insights;
        this.alarms = alarms;
        this.thresholds = thresholds;
        this.now = now;
        this.names = names;
        this.situation = read();
        refresh();
    }

    /** The same object until something has changed. */
    public Situation situation() {
        return situation;
    }

    /** The worst first; at least one, which may say that nothing is wrong. */
    public List<Finding> findings() {
        return findings;
    }

    /** Also while the view is hidden, or trouble that came and went meanwhile would count as calm. */
    void accept(Frame frame) {
        if (frame.newServer()) {
            lastTroubleNanos = Long.MIN_VALUE;
            observedSinceNanos = Long.MAX_VALUE;
        }
        state = frame.state();
        refresh();
    }

    void refresh() {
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
        List<Finding> found = Findings.of(situation);
        if (!found.isEmpty() && state.link().isLive()) {
            lastTroubleNanos = situation.now().nowNanos();
        }
        findings = found.isEmpty() ? List.of(calm()) : found;
    }

    /** Figures are counted once a second, which is also as often as anybody can read a sentence. */
    private boolean isCurrent() {
        return !findings.isEmpty()
                && language.equals(Locale.getDefault())
                && insights.newest().figuresNanos() == situation.insight().figuresNanos()
                && insights.newest().blockers().worst().size()
                        == situation.insight().blockers().worst().size()
                && alarms.newest().standing() == situation.alarms().standing()
                && state.link().equals(situation.state().link());
    }

    private Situation read() {
        return new Situation(state, insights.newest(), alarms.newest(), thresholds.get(), now.get(), names);
    }

    private Finding calm() {
        long nowNanos = situation.now().nowNanos();
        Series waiting = situation.insight().activity().waiting();
        if (waiting.values().stream().allMatch(value -> value.isNaN())) {
            // The link is up, but nothing has been counted yet.
            return new Finding(Finding.Severity.UNKNOWN, texts.text("link.connecting"), to -> to.view()
                    .accept("keys"));
        }
        int lastUnknown = waiting.values().lastIndexOf(Double.NaN);
        if (lastUnknown == waiting.values().size() - 1) {
            observedSinceNanos = nowNanos;
        } else if (lastUnknown >= 0) {
            // The slot after it may have been observed only in part.
            observedSinceNanos = Math.min(nowNanos, waiting.nanosAt(lastUnknown + 2));
        } else {
            observedSinceNanos = Math.min(observedSinceNanos, waiting.fromNanos());
        }
        // A recording may have gone back to before the trouble.
        long since = Math.max(observedSinceNanos, lastTroubleNanos <= nowNanos ? lastTroubleNanos : Long.MIN_VALUE);
        for (Alarm alarm : situation.alarms().ended()) {
            since = Math.max(since, alarm.end().orElseThrow().nanos());
        }
        return new Finding(Finding.Severity.CALM, texts.text("calm", situation.time(since)), to -> to.view()
                .accept("keys"));
    }
}
