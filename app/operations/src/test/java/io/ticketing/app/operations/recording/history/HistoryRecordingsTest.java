package io.ticketing.app.operations.recording.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.Analysis;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.recording.Recording;
import io.ticketing.app.operations.recording.replay.RecordingCoverage;
import io.ticketing.app.operations.recording.replay.StoreSeeker;
import io.ticketing.app.operations.state.Action;
import io.ticketing.app.operations.state.ClusterObservations;
import io.ticketing.app.operations.state.Store;
import io.ticketing.app.operations.testing.EventScript;
import io.ticketing.app.operations.testing.Observed;
import io.ticketing.observer.Signal;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import io.ticketing.recording.SignalEntry;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the history of a cluster whose nodes have all lost theirs, so that only the console remembers it. */
class HistoryRecordingsTest {
    private static final int TERM_SECONDS = 20;

    private final Target target = ClusterObservations.cluster();
    private final Store store = Store.onCallingThread(System::nanoTime);
    private final List<SignalEntry> seen = new ArrayList<>();
    private final EventScript script = new EventScript(System.nanoTime() - 4 * TERM_SECONDS * Observed.SECOND);

    @TempDir
    private Path folder;

    @BeforeEach
    void watchThreeFailovers() {
        store.dispatch(new Action.TargetChosen(target, false));
        IntStream.range(0, 3).forEach(slot -> receive(slot, ClusterObservations.connected(slot)));
        for (int term = 1; term <= 4; term++) {
            int leader = (term - 1) % 3;
            report(leader, term);
            receive(leader, new Signal.Snapshot(List.of(Observed.held("k", term, Long.MAX_VALUE)), 1, script.now));
            receive(leader, new Signal.Events(script.granted(term, term, "k").take(), 0));
            for (int second = 0; second < TERM_SECONDS; second++) {
                script.after(Observed.SECOND);
                report(leader, term);
            }
            receive(leader, ClusterObservations.lost(leader, script.now));
            receive(
                    leader,
                    new Signal.Connected(
                            ClusterObservations.observer(leader), ClusterObservations.welcome(leader, "run " + term)));
        }
    }

    private void report(int leader, int term) {
        for (int slot = 0; slot < 3; slot++) {
            receive(
                    slot,
                    ClusterObservations.statisticsSignal(
                            slot == leader
                                    ? ClusterObservations.leads(slot, term, 1)
                                    : ClusterObservations.follows(leader, term, 1),
                            script.now));
        }
    }

    private void receive(int slot, Signal signal) {
        seen.add(new SignalEntry(script.now, ClusterObservations.observer(slot), signal));
    }

    private Path save() {
        Path file = folder.resolve("incident.rec");
        HistoryRecordings.saveLastHour(store.state(), seen, file).join();
        return file;
    }

    private static List<RecordingCoverage.Period> lacking(Path file) throws IOException {
        RecordingCoverage coverage = RecordingCoverage.of(file);
        return coverage.lackingOf(new RecordingCoverage.Period(coverage.fromMillis(), coverage.toMillis()));
    }

    @Test
    void aPeriodBeginsWithTheKeysOfItsTimeAndHasNothingElse() throws IOException {
        Path file = folder.resolve("period.rec");
        long startMillis = Analysis.systemWallMillis(seen.getFirst().atNanos());
        RecordingCoverage.Period period = new RecordingCoverage.Period(startMillis + 25_500, startMillis + 50_500);

        HistoryRecordings.save(store.state(), seen, period, file).join();

        try (Recording recording = Recording.open(file)) {
            assertThat(recording.startWallMillis()).isBetween(period.fromMillis(), period.fromMillis() + 1_000);
            assertThat(recording.wallMillis(recording.endNanos()))
                    .isBetween(period.toMillis() - 1_000, period.toMillis());
            StoreSeeker seeker = new StoreSeeker(recording, 0);
            assertThat(seeker.keysAt(recording.startNanos() + Observed.SECOND)
                            .get(Key.of("k"))
                            .holder()
                            .fencingToken())
                    .isEqualTo(2);
        }
        assertThat(lacking(file)).isEmpty();
    }

    @Test
    void theRecordingHasTheTermOfEveryLeader() throws IOException {
        Path file = save();

        try (Recording recording = Recording.open(file)) {
            for (int term = 1; term <= 4; term++) {
                long middle = recording.startNanos() + (term * TERM_SECONDS - 10) * Observed.SECOND;
                assertThat(new StoreSeeker(recording, 0)
                                .keysAt(middle)
                                .get(Key.of("k"))
                                .holder()
                                .fencingToken())
                        .isEqualTo(term);
            }
        }
        assertThat(lacking(file)).isEmpty();
    }

    @Test
    void theTermOfALeaderThatNobodyRemembersIsKnownToBeLacking() throws IOException {
        seen.removeIf(entry -> entry.node().equals(ClusterObservations.observer(1)));
        Path file = save();

        long start = RecordingCoverage.of(file).fromMillis();
        assertThat(lacking(file)).containsExactly(new RecordingCoverage.Period(start + 20_000, start + 40_000));
    }

    @Test
    void eventsThatALeaderSentWhenTheConsoleConnectedAreNotLacking() throws IOException {
        HostPort leader = ClusterObservations.observer(1);
        long termNanos = seen.getFirst().atNanos() + TERM_SECONDS * Observed.SECOND;
        long connectedNanos = termNanos + 15 * Observed.SECOND;
        seen.removeIf(entry -> entry.node().equals(leader) && entry.atNanos() < connectedNanos);
        EventScript earlier = new EventScript(termNanos + 5 * Observed.SECOND).granted(8, 8, "a");
        earlier.after(9 * Observed.SECOND).granted(9, 9, "b");
        seen.addAll(
                0,
                List.of(
                        new SignalEntry(connectedNanos, leader, ClusterObservations.connected(1)),
                        new SignalEntry(
                                connectedNanos,
                                leader,
                                ClusterObservations.statisticsSignal(
                                        ClusterObservations.leads(1, 2, 1), connectedNanos)),
                        new SignalEntry(connectedNanos, leader, new Signal.Snapshot(List.of(), 0, connectedNanos)),
                        new SignalEntry(connectedNanos, leader, new Signal.Events(earlier.take(), 0))));
        seen.sort(Comparator.comparingLong(SignalEntry::atNanos));
        Path file = save();

        RecordingCoverage coverage = RecordingCoverage.of(file);
        long start = coverage.fromMillis();
        assertThat(lacking(file)).containsExactly(new RecordingCoverage.Period(start + 20_000, start + 25_000));
        assertThat(coverage.eventsOnly()).containsExactly(new RecordingCoverage.Period(start + 25_000, start + 34_000));
    }

    @Test
    void progressGrowsToTheEnd() {
        List<Double> shares = new CopyOnWriteArrayList<>();
        HistoryRecordings.replayAt(store.state(), seen, Instant.now(), shares::add)
                .join()
                .close();

        assertThat(shares).isSorted().anyMatch(share -> share > 0.4 && share < 0.6);
        assertThat(shares.getLast()).isBetween(0.8, 1.0);
    }

    @Test
    void cancellingEndsTheWork() throws Exception {
        CompletableFuture<Future<?>> loading = new CompletableFuture<>();
        CompletableFuture<Thread> worker = new CompletableFuture<>();
        AtomicInteger reports = new AtomicInteger();
        loading.complete(HistoryRecordings.replayAt(store.state(), seen, Instant.now(), _ -> {
            if (reports.incrementAndGet() == 10) {
                loading.join().cancel(true);
                worker.complete(Thread.currentThread());
            }
        }));

        worker.get().join();
        assertThat(reports).hasValue(10);
    }
}
