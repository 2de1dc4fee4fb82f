package io.ticketing.app.operations.analysis;

import static io.ticketing.app.operations.testing.Observed.SECOND;
import static java.lang.Double.NaN;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.series.Series;
import io.ticketing.app.operations.analysis.statistics.activity.Activity;
import io.ticketing.app.operations.analysis.statistics.activity.Marker;
import io.ticketing.app.operations.state.RequestEntry;
import io.ticketing.app.operations.testing.ScriptedLocks;
import io.ticketing.protocol.Key;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ActivityTest {
    private static final long START = 7_200 * SECOND;

    private final ScriptedLocks locks = new ScriptedLocks(START);
    private final FedInsight insight = new FedInsight();

    @Test
    void eventsThatArriveLateFillTheirOwnTimeAndEarlierTimeIsUnknown() {
        locks.hold(1, "k")
                .after(5)
                .queue(2, "k")
                .queue(3, "k")
                .hold(4, "other")
                .after(5)
                .timeOut("k")
                .after(5)
                .release("other")
                .after(2);
        Activity activity = see().activity();
        assertThat(activity.waiting().values()).hasSize(720).endsWith(NaN, 0.0, 2.0, 1.0, 1.0);
        assertThat(activity.held().values()).endsWith(NaN, 1.0, 2.0, 2.0, 1.0);
        assertThat(activity.grants().values()).endsWith(NaN, 0.2, 0.2, 0.0, 0.0);
        assertThat(activity.refusals().values()).endsWith(NaN, 0.0, 0.0, 0.2, 0.0);
    }

    @Test
    void aSlotThatWasObservedOnlyForAMomentHasNoValue() {
        locks.script.after(5 * SECOND - SECOND / 100);
        locks.hold(1, "a").queue(2, "a").after(7);

        Activity activity = see().activity();
        assertThat(activity.grants().values()).endsWith(NaN, 0.0, 0.0);
        assertThat(activity.waiting().values()).endsWith(NaN, 1.0, 1.0);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void noChartShowsZeroDuringAWaitThatGoesOnNorAfterItEnded(boolean wasBeginningSeen) {
        locks.hold(1, "k").queue(2, "k").queue(3, "k");
        if (!wasBeginningSeen) {
            locks.script.take();
        }
        see();
        locks.after(61);
        assertTwoWaitedAllAlong(see());
        locks.timeOut("k").timeOut("k");
        assertTwoWaitedAllAlong(see());
    }

    private static void assertTwoWaitedAllAlong(InsightSnapshot snapshot) {
        assertThat(snapshot.rows().getFirst().trend()).containsExactly(2, 2, 2);
        for (Series series : List.of(
                snapshot.activity().waiting(),
                snapshot.queue(),
                snapshot.heatMap().rows().getFirst().waiters())) {
            assertThat(series.values())
                    .filteredOn(value -> !value.isNaN())
                    .hasSize(13)
                    .containsOnly(2.0);
        }
    }

    @Test
    void periodsWithMissedEventsOrASilentServerHaveNoValues() {
        locks.hold(1, "a").after(5).hold(1, "b");
        see();
        insight.accept(TestChanges.events(9, locks.after(5).hold(1, "c").script.take()), locks.script.now);
        locks.after(5);
        see();
        insight.link(false, START + 16 * SECOND);
        assertThat(insight.snapshot(InsightQuery.DEFAULT, START + 22 * SECOND)
                        .activity()
                        .held()
                        .values())
                .endsWith(1.0, NaN, 2.0, NaN, NaN);
    }

    @Test
    void aChangeOfLeaderIsMarkedAndTheFirstLeaderIsNot() {
        insight.leads(1, 1, START);
        insight.leads(2, 2, locks.after(9).script.now);
        assertThat(see().activity().markers()).containsExactly(new Marker.NewLeader(START + 9 * SECOND, "n2"));
    }

    @Test
    void aReleaseOverASecondConnectionIsNeverMarkedAndOneFromAnotherHostIsNotCalledForced() {
        locks.hold(1, "far")
                .hold(1, "near")
                .hold(1, "own")
                .queue(2, "near")
                .queue(2, "own")
                .after(5);

        locks.releaseFrom("10.9.9.9:1", "far").releaseFrom("10.0.3.1:9", "near").release("own");

        assertThat(see().activity().markers())
                .containsExactly(
                        new Marker.ForcedRelease(START + 5 * SECOND, Key.of("far"), 5_001, "10.9.9.9:1", false));
    }

    @Test
    void theLongestWaitGrowsWhileItGoesOnAndStaysOnRecord() {
        locks.hold(1, "k").queue(2, "k").after(12).release("k").after(5).hold(9, "now");

        assertThat(see().activity().waitSeconds().values()).endsWith(NaN, 5.0, 10.0, 12.0, 0.0);
    }

    @Test
    void aWaitThatOutlastsAFrozenServerIsUnknownAtFirstAndThenHasNoDip() {
        // Short holds of several clients show that the key elects no leader.
        for (int turn = 0; turn < 12; turn++) {
            locks.hold(3 + turn % 4, "k").release("k");
        }
        locks.hold(1, "k").queue(2, "k");
        see();
        locks.after(9);
        see();
        insight.link(false, locks.script.now);
        insight.answersWithHeartbeat(locks.after(13).script.now);
        assertThat(see().activity().waitSeconds().values()).endsWith(5.0, 9.0, NaN, NaN, NaN);

        insight.beats(locks.after(5).script.now);
        assertThat(see().activity().waitSeconds().values()).endsWith(5.0, 10.0, 15.0, 20.0, 25.0, 27.0);
    }

    @Test
    void aForcedReleaseOfThisConsoleIsAlwaysMarked() {
        insight.started(RequestEntry.release(1, RequestEntry.Kind.FORCE_RELEASE, Key.of("k"), 5_001, "", START));
        locks.hold(1, "k").releaseFrom("10.0.3.1:9", "k");
        assertThat(see().activity().markers())
                .containsExactly(new Marker.ForcedRelease(START, Key.of("k"), 5_001, "10.0.3.1:9", true));
    }

    private InsightSnapshot see() {
        insight.accept(TestChanges.snapshot(locks.keys()), locks.script.now);
        insight.accept(TestChanges.events(locks.script.take()), locks.script.now);
        return insight.snapshot(InsightQuery.DEFAULT.withSelected(Optional.of(Key.of("k"))), locks.script.now);
    }

    @Test
    void theStandbysOfAFirstLeaderAreTheLongestWait() {
        locks.script.leaseSeconds = 3_600;
        locks.hold(1, "k").after(1).queue(2, "k");
        for (int step = 0; step < 24; step++) {
            see();
            locks.after(5);
        }
        locks.hold(3, "job").queue(4, "job").after(3).release("job");

        assertThat(see().activity().waitSeconds().highest()).isEqualTo(123.0);
    }
}
