package io.ticketing.app.operations.state;

import static io.ticketing.app.operations.state.ClusterObservations.cluster;
import static io.ticketing.app.operations.state.ClusterObservations.connected;
import static io.ticketing.app.operations.state.ClusterObservations.figures;
import static io.ticketing.app.operations.state.ClusterObservations.leads;
import static io.ticketing.app.operations.state.ClusterObservations.observer;
import static io.ticketing.app.operations.state.ClusterObservations.statisticsSignal;
import static io.ticketing.app.operations.testing.Observed.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.Analysis;
import io.ticketing.app.operations.analysis.AnalysisRequest;
import io.ticketing.app.operations.analysis.InsightSnapshot;
import io.ticketing.app.operations.analysis.alarms.Alarm;
import io.ticketing.app.operations.analysis.alarms.Threshold;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.locks.LockSpan;
import io.ticketing.app.operations.analysis.series.Series;
import io.ticketing.app.operations.analysis.statistics.blocking.Blocker;
import io.ticketing.app.operations.settings.names.DeclaredKeys;
import io.ticketing.app.operations.settings.names.Expectation;
import io.ticketing.app.operations.settings.names.KeyUse;
import io.ticketing.app.operations.testing.EventScript;
import io.ticketing.app.operations.testing.Observed;
import io.ticketing.observer.ObservedWaiter;
import io.ticketing.observer.ReportedKey;
import io.ticketing.observer.Signal;
import io.ticketing.observer.proto.Clock;
import io.ticketing.observer.proto.Role;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.MatrixRow;
import io.ticketing.protocol.WireVersion;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class WaitContinuityTest {
    private static final long FIRST_ASKED = 150 * SECOND;
    private static final String KEY = "invoice:7";
    private static final String ADDRESS = "10.0.5.2:5000";

    private long now = 100 * SECOND;
    private final EventScript script = new EventScript(now);
    private final List<ObservedWaiter> queue = new ArrayList<>();
    private final AnalysisRequest request = new AnalysisRequest();
    private final Analysis analysis = new Analysis(request, _ -> 0);
    private Store store = Store.onCallingThread(() -> now);
    private long term = 5;
    private long electedNanos = now;

    private void aClientWaitsForAMinute(WireVersion wire) {
        script.wire = wire;
        var _ = store.listen((state, changes) -> analysis.accept(state, changes, now));
        connect();
        now = FIRST_ASKED;
        queue(7, ADDRESS);
        pass(60);
    }

    @Test
    void theQueueStaysAsItWasWhileThereIsNoLeader() {
        aClientWaitsForAMinute(WireVersion.V0_3);
        stepDown();

        assertThat(starts()).containsExactly(FIRST_ASKED);

        elect();
        assertThat(key().waiters()).as("the new leader knows better").isZero();
    }

    @Test
    void aQueueThatEmptiedLongBeforeTheOutageIsNotBroughtBack() {
        aClientWaitsForAMinute(WireVersion.V0_3);
        emptyQueue();
        pass(5);
        stepDown();

        assertThat(key().waiters()).isZero();
    }

    @ParameterizedTest
    @EnumSource
    void aClientThatAsksAgainHasWaitedSinceItsFirstRequestOverSeveralFailovers(WireVersion wire) {
        aClientWaitsForAMinute(wire);
        for (int failover = 1; failover <= 3; failover++) {
            failOver();
            queue(wire == WireVersion.V0_3 ? 7 : failover, ADDRESS);
            pass(2);

            assertThat(starts()).containsExactly(FIRST_ASKED);
            assertThat(store.hasUndatedWaits()).isFalse();
        }
    }

    @ParameterizedTest
    @EnumSource
    void theAnalysisGivesAResumedWaitTheSameAgeAndCountsItOnce(WireVersion wire) {
        request.query(query ->
                query.withDeclared(new DeclaredKeys(List.of(), Map.of(KEY, Expectation.of(KeyUse.MUTEX)))));
        aClientWaitsForAMinute(wire);
        failOver();
        queue(wire == WireVersion.V0_3 ? 7 : 1, ADDRESS);
        pass(10);
        request.query(query -> query.withFocus(new Subject.OfKey(Key.of(KEY))));
        analysis.refresh(now);

        InsightSnapshot seen = analysis.insight();
        assertThat(seen.graph().links())
                .extracting(link -> link.request().sinceNanos())
                .containsExactly(FIRST_ASKED);
        assertThat(seen.timeline().spans())
                .filteredOn(span -> span.kind() == LockSpan.Kind.WAIT)
                .extracting(LockSpan::sinceNanos)
                .containsExactly(FIRST_ASKED, FIRST_ASKED);
        assertThat(seen.blockers().worst())
                .extracting(Blocker::causedNanos)
                .as("the wait without the failover")
                .containsExactly(TimeUnit.SECONDS.toNanos(70));
        assertThat(seen.activity().waitSeconds().values().getLast()).isEqualTo(77);
        assertThat(seen.activity().waiting().values()).contains(1.0).noneMatch(waiters -> waiters > 1);
    }

    @Test
    void aRequestThatIsSeenBeforeTheNewTermIsKnownContinuesItsWait() {
        aClientWaitsForAMinute(WireVersion.V0_3);
        stepDown();
        queue(7, ADDRESS);
        elect();

        assertThat(starts()).containsExactly(FIRST_ASKED);
    }

    @Test
    void aRequestThatIsSeenBeforeTheNewTermIsKnownDoesNotHideTheTimeWithoutALeader() {
        aClientWaitsForAMinute(WireVersion.V0_3);
        stepDown();
        queue(7, ADDRESS);
        elect();

        assertThat(analysis.diagnoseNow(now).scope().unobservedNanos()).isEqualTo(7 * SECOND);
    }

    @Test
    void aDelayedReportOfTheNewTermDoesNotPutItsFirstRequestIntoTheOldOne() {
        aClientWaitsForAMinute(WireVersion.V0_3);
        stepDown();
        Clock sent = Clock.newBuilder()
                .setWallMillis(ClusterObservations.NOON_MILLIS + TimeUnit.NANOSECONDS.toMillis(now))
                .build();
        queue(7, ADDRESS);
        now += SECOND / 2;
        deliver(statisticsSignal(leads(0, term + 1, 10).setClock(sent), now));

        assertThat(starts()).containsExactly(FIRST_ASKED);
        assertThat(analysis.queueOf(Key.of(KEY)))
                .extracting(ObservedWaiter::queuedNanos)
                .containsExactly(FIRST_ASKED);
    }

    @ParameterizedTest(name = "the request is seen first: {0}")
    @ValueSource(booleans = {true, false})
    void aBusyLeaderThatDatesItsTermTooLateLosesNoWaiter(boolean isRequestFirst) {
        aClientWaitsForAMinute(WireVersion.V0_3);
        stepDown();
        long askedAgain = now;
        addWaiter(7, ADDRESS);
        Signal queued = new Signal.Events(events().from(ADDRESS).queued(7, KEY).take(), 0);
        if (isRequestFirst) {
            deliver(queued);
        }
        now += SECOND / 2;
        elect();
        if (!isRequestFirst) {
            deliver(queued);
        }
        showKey();
        pass(1);
        report(events().queued(9, "other"));

        assertThat(starts()).containsExactly(FIRST_ASKED);
        request.query(query -> query.withFocus(new Subject.OfKey(Key.of(KEY))));
        analysis.refresh(now);
        assertThat(analysis.insight().timeline().spans())
                .filteredOn(span -> span.kind() == LockSpan.Kind.WAIT)
                .as("the wait does not overlap its repetition")
                .flatExtracting(LockSpan::fromNanos, LockSpan::toNanos)
                .containsExactly(FIRST_ASKED, askedAgain, askedAgain, now);
        assertThat(analysis.insight().graph().links())
                .extracting(link -> link.request().sinceNanos())
                .containsExactly(FIRST_ASKED);
    }

    @ParameterizedTest(name = "queued: {0}, before the term is known: {1}")
    @CsvSource({"false, false", "false, true", "true, true"})
    void aWaitThatWasServedAfterTheOutageIsNotContinuedByTheNextRequest(boolean isQueued, boolean isEarly) {
        aClientWaitsForAMinute(WireVersion.V0_4);
        stepDown();
        if (!isEarly) {
            elect();
        }
        EventScript events = events().from(ADDRESS);
        report(isQueued ? events.queued(1, KEY).handed(MatrixRow.R1, 1, 6, 5, 0, KEY) : events.granted(1, 6, KEY));
        if (isEarly) {
            elect();
        }
        pass(10);
        queue(2, ADDRESS);

        assertThat(starts()).containsExactly(now);
    }

    @Test
    void anImmediateReelectionEndsTheOldQueuesForEveryone() {
        aClientWaitsForAMinute(WireVersion.V0_3);
        long lastSeen = now;
        emptyQueue();
        term++;
        pass(1);

        assertThat(analysis.queueOf(Key.of(KEY))).isEmpty();
        assertThat(store.state().tenure().orElseThrow().sinceNanos()).isGreaterThanOrEqualTo(lastSeen);
        assertThat(store.state().outages().newest().getLast().wallMillis())
                .isEqualTo(ClusterObservations.NOON_MILLIS - 1_000);
    }

    @Test
    void aRequestThatIsSeenBeforeAnImmediateReelectionIsKnownContinuesItsWait() {
        aClientWaitsForAMinute(WireVersion.V0_3);
        emptyQueue();
        term++;
        now += SECOND / 4;
        queue(7, ADDRESS);
        now += SECOND / 4;
        showKey();
        pass(0);

        assertThat(starts()).containsExactly(FIRST_ASKED);
        assertThat(analysis.queueOf(Key.of(KEY)))
                .extracting(ObservedWaiter::queuedNanos)
                .containsExactly(FIRST_ASKED);
    }

    @Test
    void anotherOwnerOrAnotherHostBeginsAWaitOfItsOwn() {
        aClientWaitsForAMinute(WireVersion.V0_3);
        failOver();
        queue(8, ADDRESS);
        queue(7, "10.0.5.3:5000");

        assertThat(starts()).containsExactly(now, now);
        assertThat(store.hasUndatedWaits()).isFalse();
    }

    @Test
    void aWaitContinuesAlthoughTheServerEmptiedItsQueuesSecondsBeforeItStopped() {
        aClientWaitsForAMinute(WireVersion.V0_3);
        emptyQueue();
        pass(3);
        failOver();
        queue(7, ADDRESS);

        assertThat(starts()).containsExactly(FIRST_ASKED);
    }

    @Test
    void aClientMayAskAgainWithTheNextOwnerOfItsSeries() {
        long series = 77L << Integer.SIZE;
        aClientWaitsForAMinute(WireVersion.V0_3);
        long asked = now;
        queue(series + 1, ADDRESS);
        pass(3);
        queue(series + 2, ADDRESS);
        failOver();
        queue(series + 1, ADDRESS);
        queue(series + 3, ADDRESS);
        queue(series + 4, ADDRESS);

        assertThat(starts()).containsExactly(asked, asked + 3 * SECOND, now);
    }

    @Test
    void withoutOwnersAWaitIsContinuedOnceAndOnlyFromItsHost() {
        aClientWaitsForAMinute(WireVersion.V0_4);
        failOver();
        queue(1, "10.0.5.3:5000");
        queue(2, ADDRESS);
        queue(3, ADDRESS);

        assertThat(starts()).containsExactly(now, FIRST_ASKED, now);
    }

    @ParameterizedTest
    @CsvSource({"30, true", "31, false"})
    void aClientMustAskAgainWithinHalfAMinute(int seconds, boolean isResumed) {
        aClientWaitsForAMinute(WireVersion.V0_3);
        failOver();
        pass(seconds);
        queue(7, ADDRESS);

        assertThat(starts()).containsExactly(isResumed ? FIRST_ASKED : now);
    }

    @ParameterizedTest
    @CsvSource({"5, true", "6, false"})
    void onlyAConnectionThatClosedJustBeforeTheOutageWasClosedByIt(int seconds, boolean isResumed) {
        aClientWaitsForAMinute(WireVersion.V0_3);
        report(events().dropped(7, 60_000, KEY));
        emptyQueue();
        pass(seconds);
        failOver();
        queue(7, ADDRESS);

        assertThat(starts()).containsExactly(isResumed ? FIRST_ASKED : now);
    }

    @ParameterizedTest
    @CsvSource({"1, true", "6, false"})
    void aResumedWaitSurvivesAnotherReconnectOnlyAtOnce(int seconds, boolean isResumed) {
        aClientWaitsForAMinute(WireVersion.V0_4);
        failOver();
        queue(1, ADDRESS);
        pass(seconds);
        report(events().dropped(1, seconds * 1_000L, KEY));
        emptyQueue();
        queue(2, ADDRESS);

        assertThat(starts()).containsExactly(isResumed ? FIRST_ASKED : now);
    }

    @Test
    void missedEventsDoNotEndAWaitThatTheKeyStillShows() {
        aClientWaitsForAMinute(WireVersion.V0_3);
        deliver(new Signal.Events(events().granted(1, 1, "other").take(), 500));
        failOver();
        queue(7, ADDRESS);

        assertThat(starts()).containsExactly(FIRST_ASKED);
    }

    @Test
    void whenTheResumedWaitEndsTheNextOneIsTheLongest() {
        aClientWaitsForAMinute(WireVersion.V0_3);
        failOver();
        queue(7, ADDRESS);
        report(events().timedOut(7, 1, KEY));
        queue.clear();
        queue(8, ADDRESS);

        assertThat(starts()).containsExactly(now);
    }

    @ParameterizedTest(name = "the history has the second request: {0}")
    @ValueSource(booleans = {true, false})
    void aLateObserverKnowsOnlyALowerBoundUntilItHasReadTheHistory(boolean isInHistory) {
        aClientWaitsForAMinute(WireVersion.V0_3);
        failOver();
        if (isInHistory) {
            queue(7, ADDRESS);
        }
        Store past = store;
        store = Store.onCallingThread(() -> now);
        connect();
        if (!isInHistory) {
            queue(7, ADDRESS);
        }
        assertThat(starts()).containsExactly(now);
        assertThat(store.state().undated().isLowerBound(key())).isTrue();

        store.dispatch(new Action.HistoryRead(() -> true, HistoryEvents.NONE, past));

        assertThat(starts()).containsExactly(FIRST_ASKED);
        assertThat(store.hasUndatedWaits()).isFalse();
    }

    @Test
    void aWaitThatPassesAThresholdDuringTheOutageAndEndsAtOnceRaisesAnAlarm() {
        request.watch(List.of(new Threshold.WaitTime(65 * SECOND)));
        List<Alarm> alarms = new ArrayList<>();
        analysis.onAlarm(alarms::add);
        aClientWaitsForAMinute(WireVersion.V0_3);
        failOver();
        queue(7, ADDRESS);
        report(events().timedOut(7, 1, KEY));
        emptyQueue();
        pass(1);

        assertThat(alarms).extracting(Alarm::worstInSeconds).containsExactly(67.001);
    }

    @Test
    void aWaitStaysALowerBoundWhenItsKeyGetsAnotherHolder() {
        now = 200 * SECOND;
        electedNanos = now;
        connect();
        queue(7, ADDRESS);
        pass(5);
        deliver(new Signal.Delta(List.of(Observed.held(KEY, 6, now + 30 * SECOND, queue)), List.of(), 1, 1, now));

        assertThat(store.state().undated().isLowerBound(key())).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aWaitThatEndsJustBeforeItsLeaderStepsDownIsChartedOnce(boolean isDropReported) {
        aClientWaitsForAMinute(WireVersion.V0_3);
        passSecondBySecond(5);
        // The search for stale waits is due again, so it sees the emptied queue of a node that still leads.
        now += SECOND;
        if (isDropReported) {
            report(events().from(ADDRESS).dropped(7, 66_000, KEY));
        }
        stepDown();
        assertChartsPeakAtOneWaiter();

        elect();
        queue(7, ADDRESS);
        passSecondBySecond(10);
        assertChartsPeakAtOneWaiter();
    }

    @Test
    void aWaitWhoseEndTheLeaderReportedOnlyAsAnEventIsChartedOnce() {
        aClientWaitsForAMinute(WireVersion.V0_3);
        report(events().from(ADDRESS).timedOut(7, 60_000, KEY));
        assertChartsPeakAtOneWaiter();

        elect();
        assertChartsPeakAtOneWaiter();
    }

    @Test
    void aQueueThatIsStillShownAfterTwoElectionsIsChartedOnce() {
        aClientWaitsForAMinute(WireVersion.V0_3);
        elect();
        pass(1);
        elect();
        emptyQueue();
        assertChartsPeakAtOneWaiter();
    }

    /** Keys (k), events (e) and statistics (s) each report the end of one term and then the start of the next. */
    @ParameterizedTest
    @MethodSource("arrivals")
    @Tag("exhaustive")
    void aWaitIsChartedOnceInWhateverOrderAReelectionIsReported(String order, boolean isDropReported) {
        aClientWaitsForAMinute(WireVersion.V0_3);
        passSecondBySecond(5);
        now += SECOND;
        Signal dropped = new Signal.Events(
                isDropReported ? events().from(ADDRESS).dropped(7, 66_000, KEY).take() : List.of(), 0);
        queue.clear();
        Signal emptied = keySignal();
        Signal steppedDown = statisticsSignal(figures(Role.ROLE_CANDIDATE, -1, term, 10), now);
        now += SECOND / 5;
        electedNanos = now;
        Signal elected = statisticsSignal(leads(0, ++term, 10).setLeaderClaimMillis(0), now);
        now += SECOND / 5;
        addWaiter(7, ADDRESS);
        Signal queued = new Signal.Events(events().from(ADDRESS).queued(7, KEY).take(), 0);
        Map<Character, Iterator<Signal>> streams = Map.of(
                'k', List.of(emptied, keySignal()).iterator(),
                'e', List.of(dropped, queued).iterator(),
                's', List.of(steppedDown, elected).iterator());

        order.chars()
                .forEach(stream -> deliver(
                        Objects.requireNonNull(streams.get((char) stream)).next()));
        passSecondBySecond(10);

        assertChartsPeakAtOneWaiter();
    }

    static Stream<Arguments> arrivals() {
        return ordersOf("kkeess").flatMap(order -> Stream.of(Arguments.of(order, true), Arguments.of(order, false)));
    }

    private static Stream<String> ordersOf(String letters) {
        return letters.isEmpty()
                ? Stream.of("")
                : letters.chars()
                        .distinct()
                        .mapToObj(Character::toString)
                        .flatMap(first ->
                                ordersOf(letters.replaceFirst(first, "")).map(first::concat));
    }

    @Test
    void aWaitWhoseEndTheKeyShowsBeforeTheEventIsChartedOnce() {
        aClientWaitsForAMinute(WireVersion.V0_3);
        passSecondBySecond(5);
        now += SECOND;
        emptyQueue();
        report(events().from(ADDRESS).timedOut(7, 66_000, KEY));

        assertChartsPeakAtOneWaiter();
    }

    private void passSecondBySecond(int seconds) {
        for (int second = 0; second < seconds; second++) {
            pass(1);
        }
    }

    private void assertChartsPeakAtOneWaiter() {
        request.query(query -> query.withSelected(Optional.of(Key.of(KEY))));
        analysis.refresh(now);
        InsightSnapshot shown = analysis.insight();
        assertThat(List.of(
                        shown.activity().waiting(),
                        shown.queue(),
                        shown.heatMap().rows().getFirst().waiters()))
                .extracting(Series::highest)
                .containsOnly(1.0);
    }

    private void connect() {
        store.dispatch(new Action.TargetChosen(cluster(), false));
        deliver(connected(0));
        pass(0);
        deliver(new Signal.Snapshot(List.of(reported()), 1, now));
    }

    private void failOver() {
        stepDown();
        elect();
    }

    private void stepDown() {
        emptyQueue();
        deliver(statisticsSignal(figures(Role.ROLE_CANDIDATE, -1, term, 10), now));
        now += 7 * SECOND;
    }

    private void elect() {
        term++;
        electedNanos = now;
        pass(0);
    }

    private void pass(int seconds) {
        now += seconds * SECOND;
        deliver(statisticsSignal(
                leads(0, term, 10).setLeaderClaimMillis(TimeUnit.NANOSECONDS.toMillis(now - electedNanos)), now));
    }

    private void queue(long owner, String address) {
        addWaiter(owner, address);
        showKey();
        report(events().from(address).queued(owner, KEY));
    }

    private void addWaiter(long owner, String address) {
        queue.add(new ObservedWaiter(
                owner,
                EventScript.connectionOf(owner),
                address,
                now,
                now + 600 * SECOND,
                30_000,
                List.of(),
                script.wire));
    }

    private void emptyQueue() {
        queue.clear();
        showKey();
    }

    private void showKey() {
        deliver(keySignal());
    }

    private Signal keySignal() {
        return new Signal.Delta(List.of(reported()), List.of(), 1, 1, now);
    }

    private ReportedKey reported() {
        return Observed.held(KEY, 5, 140 * SECOND, List.copyOf(queue));
    }

    private EventScript events() {
        script.now = now;
        return script;
    }

    private void report(EventScript events) {
        deliver(new Signal.Events(events.take(), 0));
    }

    private void deliver(Signal signal) {
        store.dispatch(new Action.Observed(cluster(), observer(0), signal));
    }

    private ReportedKey key() {
        return store.keys().all().get(Key.of(KEY));
    }

    /** Returns when each waiter began, after checking that the key's summary agrees with them. */
    private List<Long> starts() {
        List<Long> starts =
                key().queue().stream().map(ObservedWaiter::queuedNanos).toList();
        assertThat(key().waiters()).isEqualTo(starts.size());
        assertThat(key().oldestWaiterSinceNanos()).isEqualTo(Collections.min(starts));
        return starts;
    }
}
