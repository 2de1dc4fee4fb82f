package io.ticketing.app.console.views.overview;

import io.ticketing.app.console.views.cluster.drills.InjectedFaults;
import io.ticketing.app.console.views.overview.answers.Mutes;
import io.ticketing.app.operations.analysis.Analysis;
import io.ticketing.app.operations.analysis.AnalysisRequest;
import io.ticketing.app.operations.analysis.alarms.AlarmsSnapshot;
import io.ticketing.app.operations.analysis.incidents.TestJournal;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.app.operations.state.Action;
import io.ticketing.app.operations.state.Journal;
import io.ticketing.app.operations.state.Store;
import io.ticketing.observer.Signal;
import io.ticketing.observer.proto.JournalDepth;
import io.ticketing.observer.proto.JournalEntry;
import io.ticketing.observer.proto.JournalInfo;
import io.ticketing.observer.proto.MinuteEntry;
import io.ticketing.observer.proto.NodeChange;
import io.ticketing.observer.proto.NodeEntry;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.protocol.HostPort;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** A connected server with a journal, as the overview sees it. Its times are in minutes from {@link #NOW}. */
public final class JournalScene {
    public static final ClockMapping NOW = new ClockMapping(
            TimeUnit.HOURS.toNanos(3), Instant.parse("2026-03-02T12:00:00Z").toEpochMilli());

    private static final Target TARGET = Target.at(HostPort.DEFAULT);

    public final TestJournal told = new TestJournal(NOW);
    private final List<JournalEntry> own = new ArrayList<>();
    private final Analysis analysis = new Analysis(new AnalysisRequest(), NOW::wallMillisAt);
    private final Store store = Store.onCallingThread(NOW::nowNanos);

    public JournalScene(boolean hasJournal) {
        this(Optional.of(JournalInfo.getDefaultInstance()).filter(_ -> hasJournal));
    }

    JournalScene(Optional<JournalInfo> journal) {
        this(journal, false);
    }

    JournalScene(Optional<JournalInfo> journal, boolean isSandbox) {
        Welcome.Builder welcome = Welcome.newBuilder().setServerId("one");
        journal.ifPresent(welcome::setJournal);
        store.listen((state, changes) -> analysis.accept(state, changes, NOW.nowNanos()));
        store.dispatch(new Action.TargetChosen(TARGET, isSandbox));
        store.dispatch(new Action.Observed(TARGET, new Signal.Connected(TARGET.observer(), welcome.build())));
        store.dispatch(new Action.Observed(TARGET, new Signal.Snapshot(List.of(), 0, NOW.nowNanos())));
        store.dispatch(new Action.JournalRead(TARGET, Journal.ASKED));
    }

    public static long millis(int minute) {
        return NOW.nowWallMillis() + minute * 60_000L;
    }

    /** Adds whole minutes with one waiter and a grant in each second. */
    public void served(int from, int until) {
        for (int minute = from; minute < until; minute++) {
            minute(minute, figures -> figures.setGrants(60).setWaiters(1));
        }
    }

    void minute(int minute, Consumer<MinuteEntry.Builder> figures) {
        MinuteEntry.Builder entry =
                MinuteEntry.newBuilder().setStartMillis(millis(minute)).setServedNanos(TimeUnit.MINUTES.toNanos(1));
        figures.accept(entry);
        own.add(entry(minute + 1).setMinute(entry).build());
    }

    void node(int minute, int slot, NodeChange change) {
        own.add(entry(minute)
                .setNode(NodeEntry.newBuilder().setSlot(slot).setChange(change))
                .build());
    }

    private JournalEntry.Builder entry(int minute) {
        return JournalEntry.newBuilder().setId("own-" + own.size()).setWrittenMillis(millis(minute));
    }

    /** Lets the console read everything that has been added. */
    public JournalScene read() {
        Journal journal = Journal.ASKED
                .withClock(NOW)
                .with(own)
                .with(told.entries())
                .withDepth(TARGET.observer(), JournalDepth.JOURNAL_DEPTH_EVERYTHING);
        store.dispatch(new Action.JournalRead(TARGET, journal));
        return this;
    }

    /** Returns what a window with this clock shows. */
    public OverviewSnapshot at(ClockMapping window) {
        analysis.refresh(window.nowNanos());
        return new OverviewSnapshot(
                store.state(),
                analysis.insight(),
                AlarmsSnapshot.NONE,
                analysis.insight().diagnosis(),
                Mutes.NONE,
                Optional.empty(),
                InjectedFaults.NONE,
                window,
                NameTable.EMPTY);
    }
}
