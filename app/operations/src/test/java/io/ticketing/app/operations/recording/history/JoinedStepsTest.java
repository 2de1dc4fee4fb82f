package io.ticketing.app.operations.recording.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.Analysis;
import io.ticketing.app.operations.analysis.AnalysisRequest;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.state.Action;
import io.ticketing.app.operations.state.Changes;
import io.ticketing.app.operations.state.Journal;
import io.ticketing.app.operations.state.Observations;
import io.ticketing.app.operations.state.Steps;
import io.ticketing.app.operations.state.Store;
import io.ticketing.app.operations.testing.Observed;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.observer.Signal;
import io.ticketing.observer.proto.JournalDepth;
import io.ticketing.observer.proto.JournalInfo;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.protocol.HostPort;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JoinedStepsTest {
    private static final Target TARGET = Target.at(new HostPort("db7", 5225));

    private final Steps steps = new Steps(() -> 1);
    private final List<Changes> deliveredChanges = new ArrayList<>();
    private final JoinedSteps joined = new JoinedSteps(step -> deliveredChanges.add(step.changes()));

    @BeforeEach
    void connect() {
        steps.reduce(new Action.TargetChosen(TARGET, false));
        welcome("first");
        joined.addEarlier(events(1, 5, 0));
    }

    private void welcome(String id) {
        steps.reduce(new Action.Observed(
                TARGET,
                new Signal.Connected(
                        TARGET.observer(), Welcome.newBuilder().setServerId(id).build())));
    }

    private JoinedSteps.Step events(long first, long last, long missed) {
        steps.reduce(new Action.Observed(
                TARGET,
                new Signal.Events(
                        LongStream.rangeClosed(first, last)
                                .mapToObj(i -> Observed.granted(i, "k", i))
                                .toList(),
                        missed)));
        return new JoinedSteps.Step(steps.state(), steps.changes(), 1);
    }

    @ParameterizedTest
    @CsvSource({"1, 6, 0", "5, 6, 0", "6, 6, 0", "8, 8, 2"})
    void whereverTheLiveEventsBeginEachIsDeliveredOnceOrCountedAsMissed(long firstLive, long firstNew, long missed) {
        joined.addLive(events(firstLive, 9, 0));

        assertThat(deliveredChanges.getLast().events())
                .extracting(ReportedEvent::sequence)
                .isEqualTo(LongStream.rangeClosed(firstNew, 9).boxed().toList());
        assertThat(deliveredChanges.getLast().missedEvents()).isEqualTo(missed);
    }

    @Test
    void aRestartedServerNumbersItsEventsAnew() {
        welcome("second");
        joined.addLive(events(1, 2, 0));

        assertThat(deliveredChanges.getLast().events()).hasSize(2);
    }

    @ParameterizedTest
    @CsvSource({"first, 104, 8", "successor, 1, 5"})
    void eventsBeforeTheFirstKeysCountOnlyIfTheSameNodeSendsThose(String serverId, long next, long counted) {
        Analysis analysis = new Analysis(new AnalysisRequest(), _ -> 0);
        HistoryJoin join = new HistoryJoin(analysis);
        join.keepEvents(new JoinedSteps.Step(steps.state(), events(101, 103, 0).changes(), 0));

        welcome(serverId);
        steps.reduce(new Action.Observed(TARGET, Observations.snapshot()));
        join.keep(new JoinedSteps.Step(steps.state(), steps.changes(), 1));
        join.keep(events(next, next + 4, 0));
        join.catchUp();
        analysis.refresh(1);

        assertThat(analysis.insight().events()).isEqualTo(counted);
    }

    @Test
    void theHistoryWaitsForTheJournalButNotForLong() {
        HistoryJoin join = new HistoryJoin(new Analysis(new AnalysisRequest(), _ -> 0));
        Welcome welcome = Welcome.newBuilder()
                .setJournal(JournalInfo.getDefaultInstance())
                .build();
        steps.reduce(new Action.JournalRead(TARGET, Journal.ASKED));
        steps.reduce(new Action.Observed(TARGET, new Signal.Connected(TARGET.observer(), welcome)));
        steps.reduce(new Action.Observed(TARGET, Observations.snapshot()));
        join.keep(new JoinedSteps.Step(steps.state(), steps.changes(), 1));
        Journal read = Journal.ASKED.withDepth(TARGET.observer(), JournalDepth.JOURNAL_DEPTH_RECENT);

        assertThat(join.isReady(steps.state(), 2)).isFalse();
        assertThat(join.isReady(steps.state().withJournal(read), 2)).isTrue();
        assertThat(join.isReady(steps.state(), TimeUnit.SECONDS.toNanos(3))).isTrue();
    }

    @Test
    void liveEventsAlreadyInTheHistoryAreNotDeliveredAgain() {
        steps.reduce(new Action.HistoryRead(() -> true, joined.earlier(), Store.onCallingThread(() -> 0)));

        Changes late = events(4, 7, 3).changes();

        assertThat(late.events()).extracting(ReportedEvent::sequence).containsExactly(6L, 7L);
        assertThat(late.missedEvents()).isZero();
    }

    @Test
    void historyArrivingAfterDisconnectIsIgnored() {
        steps.reduce(new Action.HistoryRead(() -> false, joined.earlier(), Store.onCallingThread(() -> 0)));

        assertThat(events(4, 7, 0).changes().events()).hasSize(4);
    }
}
