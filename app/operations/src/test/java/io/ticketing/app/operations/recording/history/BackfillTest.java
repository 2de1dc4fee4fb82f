package io.ticketing.app.operations.recording.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.operations.analysis.LiveAnalysis;
import io.ticketing.app.operations.analysis.alarms.Threshold;
import io.ticketing.app.operations.analysis.findings.DiagnosisScope;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.settings.names.ReverseDnsCache;
import io.ticketing.app.operations.settings.names.ServerNames;
import io.ticketing.app.operations.state.Action;
import io.ticketing.app.operations.state.Changes;
import io.ticketing.app.operations.state.Observations;
import io.ticketing.app.operations.state.Store;
import io.ticketing.observer.Signal;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import io.ticketing.recording.SignalEntry;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BackfillTest {
    private final Store store = Store.onCallingThread(System::nanoTime);
    private final LiveAnalysis analysis = new LiveAnalysis(store, System::nanoTime, InstantSource.system());
    private final List<Problem> problems = new CopyOnWriteArrayList<>();
    private final Backfill backfill = Backfill.into(analysis, store, problems::add);
    private ServerSocket silent;

    @BeforeEach
    void listen() throws IOException {
        silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        silent.setSoTimeout(30_000);
    }

    @AfterEach
    void close() throws IOException {
        backfill.close();
        analysis.close();
        silent.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void closeAlsoWaitsForTheReaderOfAnEarlierConnection(boolean isLeft) throws IOException {
        connect(true);
        try (Socket _ = silent.accept()) {
            Thread reader = readers().getFirst();
            if (isLeft) {
                store.dispatch(new Action.TargetLeft());
            }

            backfill.close();

            assertThat(reader.isAlive()).isFalse();
            assertThat(problems).isEmpty();
        }
    }

    @Test
    void aServerThatOffersNoHistoryIsNotAskedAndIsWatchedFromNowOn() {
        analysis.alarms().watch(List.of(new Threshold.Waiters(0)));

        connect(false);

        assertThat(readers()).isEmpty();
        await().until(() -> analysis.alarms().newest().current().size() == 1);
        assertThat(problems).isEmpty();
    }

    @Test
    void aDownloadThatBreaksOffEndsTheLoadingAndIsReportedOnce() throws IOException {
        connect(true);
        await().until(this::isLoading);

        breakOffTheDownload();

        await().until(() -> !isLoading());
        assertThat(problems).extracting(Problem::code).containsExactly("past.unread");
    }

    @Test
    void anErrorThatReturnsDoesNotHaveTheHistoryReadOverAndOver() throws IOException {
        backfill.close();
        List<HistoryOutcome> outcomes = new CopyOnWriteArrayList<>();
        AtomicLong restartedNanos = new AtomicLong(System.nanoTime());
        try (Backfill reloading = new Backfill(store, analysis::fresh, outcomes::add)) {
            reloading.reloadAfter(() -> new DiagnosisScope.Failures(Set.of(), OptionalLong.of(restartedNanos.get())));
            connect(true);
            breakOffTheDownload();
            assertThat(outcomes.getLast()).as("after an error in the past").isInstanceOf(HistoryOutcome.Failed.class);

            restartedNanos.set(System.nanoTime());
            store.dispatch(new Action.DivergencesAcknowledged());
            assertThat(outcomes.getLast().isPending()).isTrue();

            connect(store.state().target().orElseThrow(), true, "restarted");
            restartedNanos.set(System.nanoTime());
            store.dispatch(new Action.DivergencesAcknowledged());
            assertThat(outcomes.getLast()).isInstanceOf(HistoryOutcome.Abandoned.class);
        }
    }

    /** The last update would show anything that the failure has set off. */
    private void breakOffTheDownload() throws IOException {
        silent.accept().close();
        await().until(() -> readers().isEmpty());
        store.dispatch(new Action.DivergencesAcknowledged());
    }

    private boolean isLoading() {
        return analysis.insights().newest().diagnosis().scope().isLoadingHistory();
    }

    @ParameterizedTest
    @CsvSource({"0, true", "1, true", "2, false"})
    void theHistoryOfAnotherServiceIsNotAnalysed(long recordedService, boolean isAnalysed) throws IOException {
        backfill.close();
        connect(true);
        Target target = store.state().target().orElseThrow();
        Welcome.Builder welcome = store.state().facts().welcome().toBuilder().setService(1);
        store.dispatch(new Action.Observed(target, new Signal.Connected(target.observer(), welcome.build())));
        HistoryJoin join = new HistoryJoin(analysis.fresh());
        store.dispatch(new Action.Observed(target, new Signal.Snapshot(List.of(), 0, 2)));
        join.keep(new JoinedSteps.Step(store.state(), Changes.NONE, 2));
        Signal recorded = new Signal.Connected(
                target.observer(), welcome.setService(recordedService).build());
        Queue<SignalEntry> history = new ArrayDeque<>(List.of(new SignalEntry(1, target.observer(), recorded)));

        Store past = join.play(() -> Optional.ofNullable(history.poll()), 1, store.state());

        assertThat(past.state().facts().isWelcomed()).isEqualTo(isAnalysed);
    }

    @Test
    void aServerThatIsLostBeforeTheDownloadIsNotSaidToKeepNoHistory() {
        backfill.close();
        connect(true);
        Target target = store.state().target().orElseThrow();
        HistoryJoin join = new HistoryJoin(analysis.fresh());
        join.keep(new JoinedSteps.Step(store.state(), Changes.NONE, 1));
        assertThat(join.isReady(store.state(), 2)).isTrue();

        store.dispatch(new Action.Observed(target, new Signal.Lost(target.observer(), Problem.verbatim("gone"), 0)));

        assertThat(join.isReady(store.state(), 2)).isFalse();
    }

    @Test
    void aHistoryOnDemandIsAskedForAgainAfterAGrowingPause() throws IOException {
        backfill.close();
        connect(true);
        AtomicLong now = new AtomicLong();
        try (HistoryOnDemand history = new HistoryOnDemand(store, now::get)) {
            for (int pauseSeconds : List.of(10, 20, 40)) {
                history.readIf(_ -> true);
                assertThat(history.isPending()).isTrue();
                store.dispatch(new Action.DivergencesAcknowledged());
                silent.accept().close();
                await().until(() -> readers().isEmpty());
                store.dispatch(new Action.DivergencesAcknowledged());

                now.addAndGet(TimeUnit.SECONDS.toNanos(pauseSeconds) - 1);
                history.readIf(_ -> true);
                assertThat(history.isPending()).isFalse();
                now.incrementAndGet();
            }
        }
    }

    private void connect(boolean keepsHistory) {
        HostPort address = new HostPort("127.0.0.1", silent.getLocalPort());
        Target target = new Target("", address, address);
        store.dispatch(new Action.TargetChosen(target, false));
        connect(target, keepsHistory, "s");
    }

    private void connect(Target target, boolean keepsHistory, String serverId) {
        Welcome welcome = Welcome.newBuilder()
                .setServerId(serverId)
                .setKeepsHistory(keepsHistory)
                .build();
        store.dispatch(new Action.Observed(target, new Signal.Connected(target.observer(), welcome)));
        store.dispatch(new Action.Observed(
                target,
                Observations.snapshot(Observations.held(Key.of("k"), 1, 1, "a:1", Observations.waiter(2, "b:1")))));
    }

    private static List<Thread> readers() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().equals("console-backfill"))
                .toList();
    }

    @Test
    void theHistoryIsNotReadBeforeTheNamesOfItsServer() throws IOException {
        ServerNames names = new ServerNames(new ReverseDnsCache(_ -> "", Runnable::run, () -> 0));
        names.setReadFor(Optional.of(Target.at(HostPort.DEFAULT)));
        backfill.prepareWith(server -> {
            names.awaitReadFor(server, Duration.ofHours(1));
            return server;
        });
        connect(true);
        await().untilAsserted(() -> {
            assertThat(readers().getFirst().getState()).isEqualTo(Thread.State.TIMED_WAITING);
            assertThat(readers().getFirst().getStackTrace())
                    .anyMatch(frame -> frame.getClassName().equals(ServerNames.class.getName()));
        });

        names.setReadFor(store.state().target());

        silent.accept().close();
    }
}
