package io.ticketing.app.operations.analysis;

import static io.ticketing.app.operations.testing.Observed.SECOND;
import static io.ticketing.app.operations.testing.Observed.held;
import static io.ticketing.app.operations.testing.Observed.waiter;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.locks.InsightLimits;
import io.ticketing.app.operations.analysis.locks.LockSpan;
import io.ticketing.app.operations.analysis.series.Gap;
import io.ticketing.app.operations.analysis.statistics.timeline.TimelineSnapshot;
import io.ticketing.app.operations.analysis.statistics.timeline.WallClockJump;
import io.ticketing.app.operations.state.Changes;
import io.ticketing.app.operations.state.RequestEntry;
import io.ticketing.app.operations.testing.EventScript;
import io.ticketing.app.operations.testing.ScriptedLocks;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.MatrixRow;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TimelineTest {
    private static final long MILLI = 1_000_000L;
    private static final long START = 1_000 * SECOND;

    private final EventScript script = new EventScript(START);
    private final FedInsight insight = new FedInsight(new InsightLimits(10, 100, 100, 50, 20));
    private Subject subject = new Subject.OfKey(Key.of("k"));

    @Test
    void holdsAndWaitsAreBarsWithTheirOutcomes() {
        script.granted(1, 5, "k").after(MILLI).queued(2, "k").after(MILLI).queued(3, "k");
        script.after(MILLI).released(MatrixRow.R1, 1, 5, 3, "k").handed(MatrixRow.R1, 2, 6, 5, 2, "k");
        script.after(MILLI).timedOut(3, 2, "k").expired(2, 6, 1, "k");
        List<LockSpan> bars = line().spans();
        assertThat(bars)
                .extracting(LockSpan::outcome)
                .containsExactly(
                        LockSpan.SpanOutcome.RELEASED,
                        LockSpan.SpanOutcome.GRANTED,
                        LockSpan.SpanOutcome.TIMED_OUT,
                        LockSpan.SpanOutcome.EXPIRED);
        assertThat(bars.getFirst().fromNanos()).isEqualTo(START);
        assertThat(bars.getFirst().toNanos()).isEqualTo(START + 3 * MILLI);
        assertThat(bars.get(1).fencingToken()).as("it led to this grant").isEqualTo(6);
    }

    @Test
    void openSpansExtendToNow() {
        script.granted(1, 5, "k").queued(2, "k");
        see();
        script.after(SECOND);
        assertThat(line().spans())
                .extracting(LockSpan::outcome, LockSpan::toNanos)
                .containsOnly(tuple(LockSpan.SpanOutcome.LASTS, START + SECOND));
    }

    @Test
    void aHostHasTheRunningWaitsOfItsClientsWithNamedTokens() {
        subject = new Subject.OfAddress("10.0.9.9");

        script.granted(1, 5, "k").from("billing@10.0.9.9:4000").queued(2, "k");

        assertThat(line().spans())
                .extracting(LockSpan::kind, LockSpan::outcome)
                .containsExactly(tuple(LockSpan.Kind.WAIT, LockSpan.SpanOutcome.LASTS));
    }

    @Test
    void aSpanWithAnUnseenStartTakesItsDurationFromTheEndEvent() {
        script.released(MatrixRow.R2, 1, 5, 700, "k");
        LockSpan span = line().spans().getFirst();
        assertThat(span.beginSeen()).isFalse();
        assertThat(span.fromNanos()).isEqualTo(START - 700 * MILLI);
    }

    @Test
    void aClockJumpMovesNoBarAndIsReported() {
        script.granted(1, 5, "k");
        see();
        script.setClock(3_600_000).after(SECOND).released(MatrixRow.R2, 1, 5, 1_000, "k");
        TimelineSnapshot line = line();
        assertThat(line.spans())
                .extracting(LockSpan::fromNanos, LockSpan::toNanos)
                .containsExactly(tuple(START, START + SECOND));
        assertThat(line.clockJump()).contains(new WallClockJump(START + SECOND, 3_600_000));
    }

    @Test
    void aNewLeadersDifferentClockIsNotAJump() {
        script.granted(1, 5, "k");
        see();
        insight.leads(2, 2, script.now);
        script.setClock(3_600_000).after(SECOND).released(MatrixRow.R2, 1, 5, 1_000, "k");
        assertThat(line().clockJump()).isEmpty();
    }

    @Test
    void missedEventsAreAGapFromTheLastThatWasSeenToTheNext() {
        script.granted(1, 5, "k");
        see();
        script.after(SECOND).released(MatrixRow.R2, 1, 5, 1_000, "k");
        insight.accept(TestChanges.events(17, script.take()), script.now);
        assertThat(line().gaps()).containsExactly(new Gap(START, START + SECOND, 17));
    }

    @Test
    void aSpanThatEndedDuringMissedEventsEndsWithTheGap() {
        script.granted(1, 5, "k");
        see();
        insight.accept(TestChanges.snapshot(), script.now);
        script.after(SECOND).granted(2, 9, "other");
        insight.accept(TestChanges.events(17, script.take()), script.now);
        script.after(3 * SECOND);
        assertThat(line().spans())
                .extracting(LockSpan::outcome, LockSpan::toNanos)
                .containsExactly(tuple(LockSpan.SpanOutcome.NOT_SEEN, START + SECOND));
    }

    @Test
    void eventsMissedBeforeTheFirstEventAreNotAGap() {
        script.granted(1, 5, "k");
        insight.accept(TestChanges.events(17, script.take()), script.now);
        assertThat(line().gaps()).isEmpty();
    }

    @Test
    void whenAnotherNodeLeadsWaitsEndUnseenAndHoldsGoOn() {
        script.granted(1, 5, "k").queued(2, "k");
        see();
        script.after(SECOND);
        insight.leads(2, 2, script.now);
        insight.accept(TestChanges.snapshot(held("k", 5, START + 30 * SECOND, List.of())), script.now);
        assertThat(line().spans())
                .extracting(LockSpan::kind, LockSpan::outcome)
                .containsExactly(
                        tuple(LockSpan.Kind.WAIT, LockSpan.SpanOutcome.NOT_SEEN),
                        tuple(LockSpan.Kind.HOLD, LockSpan.SpanOutcome.LASTS));
        assertThat(line().gaps()).containsExactly(new Gap(START, START + SECOND, 0));
    }

    @Test
    void aWaitThatANewLeaderEndsHasNotOutlastedItsDeadline() {
        script.queued(2, "k");
        see();
        script.after(603 * SECOND);
        insight.leads(2, 2, script.now);
        assertThat(line().spans())
                .extracting(LockSpan::outcome, LockSpan::toNanos)
                .containsExactly(tuple(LockSpan.SpanOutcome.NOT_SEEN, START + 600 * SECOND));
    }

    @Test
    void aWaitStandsStillWhileTheServerIsUnreachableAndStillGetsItsOutcome() {
        script.queued(2, "k");
        see();
        insight.link(false, script.now);
        var meanwhile = script.after(SECOND).dropped(2, 1_000, "k").take();
        script.after(700 * SECOND);
        assertThat(line().spans())
                .extracting(LockSpan::outcome, LockSpan::toNanos)
                .containsExactly(tuple(LockSpan.SpanOutcome.LASTS, START));
        insight.answersWithHeartbeat(script.now);
        insight.accept(TestChanges.events(meanwhile), script.now);
        insight.beats(script.after(2 * SECOND).now);
        assertThat(line().spans())
                .extracting(LockSpan::outcome, LockSpan::toNanos)
                .containsExactly(tuple(LockSpan.SpanOutcome.DROPPED, START + SECOND));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aHoldThatTheStateHasLongShownEndsWhenItVanishes(boolean isSnapshot) {
        script.granted(1, 5, "k");
        see();
        insight.accept(TestChanges.snapshot(held("k", 5, START + 30 * SECOND, List.of())), script.now);
        script.after(3 * SECOND);
        assertThat(line().spans()).extracting(LockSpan::outcome).containsExactly(LockSpan.SpanOutcome.LASTS);
        insight.accept(isSnapshot ? TestChanges.snapshot() : TestChanges.gone("k"), script.now);
        script.after(3 * SECOND);
        assertThat(line().spans()).extracting(LockSpan::outcome).containsExactly(LockSpan.SpanOutcome.NOT_SEEN);
    }

    @Test
    void aHoldWhoseEndWasMissedEndsWhenTheStateShowsThatItIsOver() {
        script.granted(1, 5, "k");
        see();
        insight.accept(TestChanges.snapshot(), script.now);
        script.after(3 * SECOND);
        assertThat(line().spans()).extracting(LockSpan::outcome).containsExactly(LockSpan.SpanOutcome.NOT_SEEN);
    }

    @Test
    void lateEventsAfterAReconnectAreNotTreatedAsMissed() {
        script.granted(1, 5, "k").queued(2, "k");
        see();
        var meanwhile = script.after(10 * SECOND)
                .released(MatrixRow.R1, 1, 5, 10_000, "k")
                .handed(MatrixRow.R1, 2, 6, 5, 10_000, "k")
                .take();
        var later = script.after(10 * SECOND)
                .released(MatrixRow.R2, 2, 6, 10_000, "k")
                .take();
        script.after(40 * SECOND);
        insight.accept(TestChanges.snapshot(), script.now);
        assertThat(line().spans()).extracting(LockSpan::outcome).containsOnly(LockSpan.SpanOutcome.LASTS);
        insight.accept(TestChanges.events(meanwhile), script.after(SECOND).now);
        assertThat(line().spans()).extracting(LockSpan::outcome).contains(LockSpan.SpanOutcome.LASTS);
        insight.accept(TestChanges.events(later), script.after(3 * SECOND).now);

        assertThat(line().spans())
                .extracting(LockSpan::outcome)
                .containsExactly(
                        LockSpan.SpanOutcome.RELEASED, LockSpan.SpanOutcome.GRANTED, LockSpan.SpanOutcome.RELEASED);
    }

    @Test
    void aLongHoldWaitsForItsEndEventIfTheKeysStateIsAhead() {
        ScriptedLocks locks = new ScriptedLocks(START).hold(1, "k");
        insight.accept(TestChanges.snapshot(locks.keys()), START);
        insight.accept(TestChanges.events(0, locks.script.take()), START);
        script.after(4 * SECOND);
        insight.accept(new Changes(false, false, List.of(), List.of(Key.of("k")), List.of(), 0, ""), script.now);
        assertThat(line().spans()).extracting(LockSpan::outcome).containsExactly(LockSpan.SpanOutcome.LASTS);

        insight.accept(TestChanges.events(0, locks.after(4).release("k").script.take()), script.now);
        assertThat(line().spans()).extracting(LockSpan::outcome).containsExactly(LockSpan.SpanOutcome.RELEASED);
    }

    @Test
    void noSpanEndsWhileTheServerIsUnreachable() {
        script.granted(1, 5, "k").queued(2, "k");
        see();
        insight.accept(TestChanges.snapshot(), script.now);
        script.after(SECOND);
        insight.link(false, script.now);
        script.after(20 * SECOND);
        assertThat(line().spans()).extracting(LockSpan::outcome).containsOnly(LockSpan.SpanOutcome.LASTS);
        insight.answersWithHeartbeat(script.now);
        assertThat(line().spans()).extracting(LockSpan::outcome).containsOnly(LockSpan.SpanOutcome.LASTS);
        insight.beats(script.after(3 * SECOND).now);
        assertThat(line().spans()).extracting(LockSpan::outcome).containsOnly(LockSpan.SpanOutcome.NOT_SEEN);
    }

    @Test
    void aWaitIsOneBarIfTheKeyLosesItsWaiterBeforeTheGrantArrives() {
        script.granted(1, 5, "k").queued(2, "k");
        see();
        insight.accept(TestChanges.snapshot(held("k", 5, START + 30 * SECOND, List.of(waiter(2, START)))), script.now);
        for (int second = 0; second < 4; second++) {
            script.after(SECOND);
            line();
        }
        script.after(SECOND);
        insight.accept(TestChanges.gone("k"), script.now);
        script.released(MatrixRow.R1, 1, 5, 5_000, "k").handed(MatrixRow.R1, 2, 6, 5, 5_000, "k");

        assertThat(line().spans())
                .filteredOn(span -> span.kind() == LockSpan.Kind.WAIT)
                .extracting(LockSpan::outcome)
                .containsExactly(LockSpan.SpanOutcome.GRANTED);
    }

    @Test
    void endEventsMayStillArriveAfterThisMachineSlept() {
        script.granted(1, 5, "k");
        see();
        insight.accept(TestChanges.snapshot(), script.now);
        assertThat(line().spans()).hasSize(1);
        insight.answersWithHeartbeat(script.now);
        script.after(3_600 * SECOND);
        assertThat(line().spans()).extracting(LockSpan::outcome).containsExactly(LockSpan.SpanOutcome.LASTS);
        insight.beats(script.after(3 * SECOND).now);
        assertThat(line().spans()).extracting(LockSpan::outcome).containsExactly(LockSpan.SpanOutcome.NOT_SEEN);
    }

    @Test
    void aTokenSeenGrantedTwiceEndsTheFirstGrantUnseen() {
        script.granted(1, 5, "k").after(SECOND).granted(2, 5, "k");
        assertThat(line().spans())
                .extracting(LockSpan::owner, LockSpan::outcome)
                .containsExactly(tuple(1L, LockSpan.SpanOutcome.NOT_SEEN), tuple(2L, LockSpan.SpanOutcome.LASTS));
    }

    @Test
    void anOwnerIsFollowedOverAllItsKeys() {
        subject = new Subject.OfOwner(2);
        script.granted(2, 5, "a").granted(2, 6, "b", "c").granted(3, 7, "d");
        assertThat(line().spans()).extracting(LockSpan::fencingToken).containsExactly(5L, 6L);
    }

    @Test
    void theNewestAreKeptAndTheOthersCounted() {
        for (int i = 0; i < 60; i++) {
            script.granted(1, 5 + i, i % 2 == 0 ? "k" : "other").after(MILLI);
            script.released(MatrixRow.R2, 1, 5 + i, 1, i % 2 == 0 ? "k" : "other");
        }
        TimelineSnapshot line = line();
        assertThat(line.leftOut()).isEqualTo(10);
        assertThat(line.spans()).hasSize(20);
        assertThat(line.spans().getLast().fencingToken()).isEqualTo(63);
    }

    @Test
    void theFocusedTimelineKeepsSpansEvictedFromTheSharedList() {
        script.granted(1, 5, "k").released(MatrixRow.R2, 1, 5, 0, "k");
        assertThat(line().spans()).hasSize(1);
        for (int i = 0; i < 60; i++) {
            script.granted(1, 6 + i, "other").released(MatrixRow.R2, 1, 6 + i, 0, "other");
        }
        assertThat(line().spans()).hasSize(1);
    }

    @Test
    void aWallClockThatJumpsByAnHourMovesNoBar() {
        script.granted(1, 5, "k").after(SECOND).released(MatrixRow.R2, 1, 5, 1_000, "k");
        see();
        var before = line();
        var event = script.granted(2, 6, "k").take().getFirst();
        insight.accept(TestChanges.events(List.of(ClockJump.byAnHour(event))), script.now);
        assertThat(line().spans().getFirst()).isEqualTo(before.spans().getFirst());
        assertThat(line().wallMillis() - before.wallMillis()).isEqualTo(3_600_000);
    }

    @Test
    void spansAreGroupedByClientOverAllItsConnections() {
        long series = 0xC3C2_5506_0000_0000L;
        script.from("10.0.3.1:4000").granted(series + 10, 5, "k");
        script.from("10.0.3.1:4001").queued(series + 20, "k").queued(2, "k");
        assertThat(line().clients())
                .extracting(each -> each.client().host(), each -> each.spans().size())
                .containsExactly(tuple("10.0.3.1", 2), tuple("10.0.3.2", 1));
    }

    @Test
    void aHoldHasTheEndOfItsLeaseAndAWaitHasNone() {
        script.granted(1, 5, "k").queued(2, "k").after(SECOND).released(MatrixRow.R1, 1, 5, 1_000, "k");
        assertThat(line().spans())
                .extracting(LockSpan::leaseEndsNanos)
                .containsExactly(OptionalLong.of(START + 30 * SECOND), OptionalLong.empty());
    }

    @Test
    void aReleaseThatTheServerAcceptedAfterTheLeaseIsLate() {
        script.granted(1, 5, "k").after(34 * SECOND).released(MatrixRow.R2, 1, 5, 34_000, "k");
        assertThat(line().spans())
                .extracting(LockSpan::leaseEndsNanos, LockSpan::lateReleaseNanos)
                .containsExactly(tuple(OptionalLong.of(START + 30 * SECOND), OptionalLong.of(START + 34 * SECOND)));
    }

    @Test
    void aHoldThatWasReleasedByForceShowsItsHoldersOwnRelease() {
        insight.started(RequestEntry.release(1, RequestEntry.Kind.FORCE_RELEASE, Key.of("k"), 5, "", START));
        script.granted(1, 5, "k").after(SECOND).released(MatrixRow.R2, 2, 5, 1_000, "k");
        script.after(9 * SECOND).notCurrent(1, 5, "k");
        assertThat(line().spans())
                .extracting(LockSpan::toNanos, LockSpan::lateReleaseNanos)
                .containsExactly(tuple(START + SECOND, OptionalLong.of(START + 10 * SECOND)));
    }

    @Test
    void aLeaseThatANewLeaderMayHaveExtendedHasNoKnownEnd() {
        script.granted(1, 5, "k");
        see();
        insight.leads(2, 2, script.after(10 * SECOND).now);
        script.after(24 * SECOND).released(MatrixRow.R2, 1, 5, 34_000, "k");
        assertThat(line().spans())
                .extracting(LockSpan::leaseEndsNanos, LockSpan::lateReleaseNanos)
                .containsExactly(tuple(OptionalLong.empty(), OptionalLong.empty()));
    }

    private void see() {
        insight.accept(TestChanges.events(script.take()), script.now);
    }

    private TimelineSnapshot line() {
        see();
        return insight.snapshot(InsightQuery.DEFAULT.withFocus(subject), script.now)
                .timeline();
    }
}
