package io.ticketing.app.console.views.overview;

import io.ticketing.app.console.fx.Frame;
import io.ticketing.app.console.views.cluster.drills.InjectedFaults;
import io.ticketing.app.console.views.overview.answers.Mutes;
import io.ticketing.app.operations.analysis.InsightSnapshot;
import io.ticketing.app.operations.analysis.InsightSource;
import io.ticketing.app.operations.analysis.alarms.AlarmSource;
import io.ticketing.app.operations.analysis.alarms.AlarmsSnapshot;
import io.ticketing.app.operations.analysis.findings.Diagnosis;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.incidents.IncidentList;
import io.ticketing.app.operations.analysis.incidents.IncidentRecord;
import io.ticketing.app.operations.analysis.incidents.PastFilter;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.app.operations.state.ConsoleState;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.beans.value.ObservableValue;

/**
 * Holds the snapshot of the server's condition that the overview, the full-screen wall display, the notices and
 * the incident report share. Use it only on the JavaFX thread.
 */
public final class OverviewViewModel {
    private final InsightSource source;
    private final AlarmSource alarms;
    private final Supplier<InjectedFaults> faults;
    private final Supplier<ClockMapping> now;
    private final NameLookup lookup;
    private final ReadOnlyObjectWrapper<Optional<Target>> target = new ReadOnlyObjectWrapper<>(Optional.empty());
    private final ObjectProperty<OverviewRange> range = new SimpleObjectProperty<>(OverviewRange.HOUR);
    private final StringProperty filter = new SimpleStringProperty("");
    private ConsoleState state = ConsoleState.EMPTY;
    private Mutes mutes = Mutes.NONE;
    private OverviewSnapshot snapshot;
    private Locale language = Locale.getDefault();
    private Optional<IncidentRecord> wanted = Optional.empty();
    private Optional<Link> linked = Optional.empty();
    private boolean areMatchesWanted;
    private long refreshedNanos;
    private boolean isPaused;

    private record Link(String id, IncidentRecord.State state, long atNanos) {}

    /** Creates the model without a server. {@code now} supplies the displayed time. */
    public OverviewViewModel(
            InsightSource source,
            AlarmSource alarms,
            Supplier<InjectedFaults> faults,
            Supplier<ClockMapping> now,
            NameLookup lookup) {
        this.source = source;
        this.alarms = alarms;
        this.faults = faults;
        this.now = now;
        this.lookup = lookup;
        this.snapshot = read();
    }

    /** Returns the current snapshot of the server's condition, which is the same object until something changes. */
    public OverviewSnapshot situation() {
        return snapshot;
    }

    /** Returns the displayed server. */
    public ObservableValue<Optional<Target>> target() {
        return target.getReadOnlyProperty();
    }

    /** Returns how far back the list and the charts reach. */
    public ObjectProperty<OverviewRange> rangeProperty() {
        return range;
    }

    /** Returns what the user has typed to filter the lists of the past. */
    public StringProperty filterProperty() {
        return filter;
    }

    PastFilter matcher() {
        return new PastFilter(filter.get(), lookup, snapshot.now());
    }

    /** Asks the overview to bring an incident into view, and widens the range if that has ended before it. */
    public void reveal(IncidentRecord incident) {
        linked = Optional.of(new Link(incident.id(), incident.state(), now.get().nowNanos()));
        update();
        wanted = Optional.of(incident);
        if (!incident.state().isOpen()) {
            filter.set("");
            widenTo(incident.sinceNanos());
        }
    }

    /** Asks the overview to list the incidents that match a text, in a range that reaches back to this instant. */
    public void revealMatches(String typed, long fromNanos) {
        filter.set(typed);
        widenTo(fromNanos);
        areMatchesWanted = true;
    }

    private void widenTo(long nanos) {
        range.set(Stream.of(OverviewRange.values())
                .filter(each -> each.compareTo(range.get()) >= 0)
                .filter(each -> snapshot.beginningOf(each) <= nanos)
                .findFirst()
                .orElse(OverviewRange.MONTH));
    }

    /** Returns whether {@link #revealMatches} was called, once. */
    boolean takeMatchesWanted() {
        boolean taken = areMatchesWanted;
        areMatchesWanted = false;
        return taken;
    }

    /** Returns the incident to {@linkplain #reveal reveal}, once. */
    Optional<IncidentRecord> takeWanted() {
        Optional<IncidentRecord> taken = wanted;
        wanted = Optional.empty();
        return taken;
    }

    void accept(Frame frame) {
        if (state.target()
                .flatMap(was -> frame.state().target().filter(was::isSameServerAs))
                .isEmpty()) {
            mutes = Mutes.NONE;
        }
        state = frame.state();
        target.set(state.target());
        refresh();
    }

    /** Quiets a finding until it ends or gets worse, or undoes that. */
    void setMuted(Finding finding, boolean isMuted) {
        mutes = isMuted ? mutes.with(finding, now.get().nowNanos()) : mutes.without(finding);
        update();
    }

    /** Returns whether the displayed time stood still between the last two refreshes, as in a paused replay. */
    boolean isPaused() {
        return isPaused;
    }

    /** Builds a new snapshot if the data behind it has changed. Otherwise the call is cheap. */
    public void refresh() {
        long nowNanos = now.get().nowNanos();
        isPaused = nowNanos == refreshedNanos;
        refreshedNanos = nowNanos;
        if (!isCurrent() || (isPaused && !isSnapshotExactlyAt(nowNanos))) {
            update();
        }
    }

    /**
     * Returns whether the snapshot matches the newest data exactly. While a replay is paused, the data for that moment
     * arrives in several pieces, and no later update would correct a snapshot built from only some of them.
     */
    @SuppressWarnings("ReferenceEquality") // The values are large, and are the same objects while unchanged.
    private boolean isSnapshotExactlyAt(long nowNanos) {
        return snapshot.now().nowNanos() == nowNanos
                && snapshot.state() == state
                && snapshot.insight().activity() == source.newest().activity();
    }

    /** Builds a new snapshot unconditionally. */
    public void update() {
        language = Locale.getDefault();
        snapshot = read();
    }

    /**
     * Returns whether the snapshot is recent enough. Statistics and the diagnosis are computed once per second, which
     * is as fast as anyone can read them.
     */
    @SuppressWarnings("ReferenceEquality") // The diagnosis is large, and is the same object while unchanged.
    private boolean isCurrent() {
        InsightSnapshot insight = source.newest();
        return language.equals(Locale.getDefault())
                && insight.statisticsNanos() == snapshot.insight().statisticsNanos()
                && insight.diagnosis() == snapshot.insight().diagnosis()
                && insight.list().source().equals(snapshot.insight().list().source())
                && alarms.newest().activeCount() == snapshot.alarms().activeCount()
                && state.link().equals(snapshot.state().link())
                && state.target().equals(snapshot.state().target())
                && state.safeguards().equals(snapshot.state().safeguards())
                && state.requests().equals(snapshot.state().requests())
                && faults.get().equals(snapshot.faults());
    }

    private OverviewSnapshot read() {
        InsightSnapshot insight = source.newest();
        AlarmsSnapshot newest = alarms.newest();
        Diagnosis diagnosis = state.target().isPresent() ? insight.diagnosisWith(newest) : Diagnosis.NONE;
        mutes = mutes.follow(diagnosis.active());
        linked = linked.filter(link -> isStillFirst(link, insight.list(), diagnosis));
        return new OverviewSnapshot(
                state, insight, newest, diagnosis, mutes, linked.map(Link::id), faults.get(), now.get(), lookup);
    }

    /** A linked incident gives way once it has been mended, or other trouble has begun. */
    private static boolean isStillFirst(Link link, IncidentList list, Diagnosis diagnosis) {
        return list.open().stream()
                        .map(IncidentList.Row::incident)
                        .anyMatch(incident -> incident.id().equals(link.id()) && incident.state() == link.state())
                && diagnosis.active().stream()
                        .noneMatch(finding ->
                                finding.severity() != Severity.NOTICE && finding.sinceNanos() > link.atNanos());
    }
}
