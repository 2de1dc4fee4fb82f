package io.ticketing.app.operations.analysis.alarms;

import static io.ticketing.app.operations.testing.Observed.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.state.ClusterObservations;
import io.ticketing.app.operations.state.Link;
import io.ticketing.observer.ReportedKey;
import io.ticketing.observer.Signal;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.MatrixRow;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ThresholdMonitorTest {
    private static final AlarmSubject KEY = new AlarmSubject.OfKey(Key.of("k"));
    private static final double MILLION = 1e6;

    private final WatchedServer server = new WatchedServer();

    private List<Alarm> current() {
        return server.analysis.alarms().current();
    }

    private List<Alarm> ended() {
        return server.analysis.alarms().ended();
    }

    // ---- keys

    @Test
    void moreWaitersThanTheLimitAreAnAlarmOfTheirKeyUntilTenSecondsAfter() {
        server.watch("waiters>2");
        server.single(server.waitedFor("k", 2), server.waitedFor("calm", 1));
        assertThat(server.evaluateFor(1)).isEmpty();

        server.change(server.waitedFor("k", 3));
        ClockMapping start = server.moment();
        assertThat(server.evaluateFor(5)).singleElement().satisfies(alarm -> {
            assertThat(alarm.about()).isEqualTo(KEY);
            assertThat(alarm.start()).isEqualTo(start);
            assertThat(alarm.isActive()).isTrue();
        });
        server.change(server.waitedFor("k", 5));
        server.evaluateFor(1);
        server.change(server.waitedFor("k", 1));
        ClockMapping end = server.moment();
        assertThat(server.evaluateFor(9.75)).isEmpty();
        assertThat(current()).hasSize(1);

        assertThat(server.evaluateFor(0.5)).singleElement().satisfies(alarm -> {
            assertThat(alarm.end()).contains(end);
            assertThat(alarm.worst()).isEqualTo(5);
        });
        assertThat(current()).isEmpty();
        assertThat(ended()).hasSize(1);
    }

    @Test
    void aFlappingValueCausesOneAlarm() {
        server.watch("waiters>2");
        server.single();
        int news = 0;
        for (int i = 0; i < 30; i++) {
            server.change(server.waitedFor("k", i % 2 == 0 ? 3 : 1));
            news += server.evaluateFor(4).size();
        }
        assertThat(news).isEqualTo(1);
        assertThat(current()).hasSize(1);
    }

    @Test
    void aPeakBetweenTwoEvaluationsIsDetected() {
        server.watch("waiters>2", "wait>5s");
        server.single();
        server.evaluate();
        server.change(server.waitedFor("k", 3));
        server.change(server.waitedFor("k", 0));
        server.script().handed(MatrixRow.R1, 4, 9, 8, 5_001, "k");
        server.seen(0);

        assertThat(server.evaluate()).extracting(Alarm::worst).containsExactlyInAnyOrder(3.0, 5_001 * MILLION);
        assertThat(server.evaluateFor(1)).isEmpty();
    }

    @Test
    void aWaitIsAnAlarmAsSoonAsItIsTooLongWithoutAnyNews() {
        server.watch("wait>5s");
        server.single(server.waitedFor("k", 1));
        assertThat(server.evaluateFor(5)).isEmpty();
        assertThat(server.evaluateFor(0.25)).extracting(Alarm::about).containsExactly(KEY);

        server.gone("k");
        assertThat(server.evaluateFor(11))
                .singleElement()
                .satisfies(alarm -> assertThat(alarm.worst()).isEqualTo(5.25 * SECOND));
    }

    @Test
    void keysThatDoNotPassTheFilterDoNotCount() {
        server.watch("waiters>0", "wait>1s", "expiries>0/min", "timeout-rate>0/s");
        server.single(server.waitedFor("other:k", 9));
        server.script().expired(1, 5, 30_000, "other:k").timedOut(2, 9_000, "other:k");
        server.seen(0);
        assertThat(server.evaluateFor(3)).isEmpty();
    }

    @Test
    void ofVeryManyKeysABoundedNumberIsListedAndTheRestCounted() {
        server.watch("waiters>0");
        server.single(IntStream.range(0, 1_000)
                .mapToObj(i -> server.waitedFor("k" + i, 1))
                .toArray(ReportedKey[]::new));

        assertThat(server.evaluate()).hasSize(ThresholdMonitor.MAX_CURRENT);
        assertThat(server.analysis.alarms().activeCount()).isEqualTo(1_000);
        assertThat(server.evaluate()).isEmpty();
    }

    @Test
    void aNodeDownAlarmStartsDespiteTheLimitOnKeyAlarms() {
        server.watch("waiters>0", "node-down");
        server.cluster();
        List<ReportedKey> keys = IntStream.range(0, ThresholdMonitor.MAX_CURRENT)
                .mapToObj(i -> server.waitedFor("k" + i, 1))
                .toList();
        server.node(0, new Signal.Snapshot(keys, keys.size(), server.moment().nowNanos()));
        assertThat(server.evaluate()).hasSize(ThresholdMonitor.MAX_CURRENT);

        server.loseNode(2);

        assertThat(server.evaluateFor(4))
                .extracting(Alarm::about)
                .singleElement()
                .isInstanceOf(AlarmSubject.OfNode.class);
    }

    @Test
    void endedAlarmsAreBoundedAndListedNewestFirst() {
        server.watch("waiters>0");
        server.single();
        for (int i = 0; i < ThresholdMonitor.MAX_ENDED + 20; i++) {
            server.change(server.waitedFor("k" + i, 1));
            server.evaluate();
            server.gone("k" + i);
            server.evaluate();
            server.pass(11).evaluate();
        }
        assertThat(ended()).hasSize(ThresholdMonitor.MAX_ENDED);
        assertThat(ended().getFirst().about())
                .isEqualTo(new AlarmSubject.OfKey(Key.of("k" + (ThresholdMonitor.MAX_ENDED + 19))));
    }

    // ---- events

    @Test
    void aShareOfRefusalsNeedsTenAnswersAndSlidesOutOfItsMinute() {
        server.watch("busy-rate>10%");
        server.single();
        server.script().busy(1, "k").busy(2, "k");
        server.seen(0);
        assertThat(server.evaluateFor(1)).as("two of two").isEmpty();

        IntStream.range(0, 8).forEach(i -> server.script().granted(i, 100 + i, "k" + i));
        server.seen(0);
        assertThat(server.evaluateFor(1)).singleElement().satisfies(alarm -> {
            assertThat(alarm.about()).isEqualTo(new AlarmSubject.OfServer());
            assertThat(alarm.worst()).isEqualTo(20);
        });
        IntStream.range(0, 11).forEach(i -> server.script().granted(i, 200 + i, "k" + i));
        server.seen(0);
        assertThat(server.evaluateFor(11)).extracting(Alarm::isActive).containsExactly(false);
    }

    @Test
    void aRateIsAnAverageOverTenSeconds() {
        server.watch("timeout-rate>1/s");
        server.single();
        IntStream.range(0, 10).forEach(i -> server.script().timedOut(i, 0, "k"));
        server.seen(0);
        assertThat(server.evaluateFor(1)).isEmpty();

        server.script().timedOut(11, 0, "k");
        server.seen(0);
        assertThat(server.evaluateFor(1)).extracting(Alarm::worst).containsExactly(1.1);
        assertThat(server.evaluateFor(20.5)).extracting(Alarm::isActive).containsExactly(false);
    }

    @Test
    void expiriesAreCountedWithinTheirWindow() {
        server.watch("expiries>2/min");
        server.single();
        for (int i = 0; i < 3; i++) {
            server.script().expired(1, 5 + i, 30_000, "k" + i);
            server.seen(0);
            server.evaluateFor(15);
        }
        assertThat(current()).hasSize(1);
        server.evaluateFor(60);
        assertThat(current()).isEmpty();
        assertThat(ended()).extracting(Alarm::worst).containsExactly(3.0);
    }

    @Test
    void whatHappenedBeforeTheServerWasChosenDoesNotCount() {
        server.watch("expiries>0/min");
        server.script().expired(1, 5, 30_000, "k");
        server.pass(5).single();
        server.seen(0);
        assertThat(server.evaluateFor(1)).isEmpty();
    }

    @Test
    void eventsThatWereMissedAreCountedButNotThoseBeforeTheFirst() {
        server.watch("expiries>0/min");
        server.single();
        server.script().granted(1, 5, "k");
        server.seen(400);
        server.script().granted(1, 6, "k");
        server.seen(17);
        server.evaluate();
        assertThat(server.analysis.alarms().missedEvents()).isEqualTo(17);
    }

    // ---- time

    @Test
    void aClockJumpEndsWindowedAlarmsAndRaisesNone() {
        server.watch("expiries>0/min", "waiters>0", "wait>5s");
        server.single(server.waitedFor("k", 1));
        server.script().expired(1, 5, 30_000, "x");
        server.seen(0);
        server.evaluateFor(1);
        assertThat(current()).hasSize(2);

        server.pass(3_600);
        assertThat(server.evaluateFor(10.5)).extracting(Alarm::isActive).containsExactly(true, false);
        assertThat(ended()).extracting(alarm -> alarm.threshold().text()).containsExactly("expiries>0/min");
        assertThat(current())
                .extracting(alarm -> alarm.threshold().text())
                .containsExactlyInAnyOrder("waiters>0", "wait>5s");
    }

    // ---- while the server is not observed

    @Test
    void keyAlarmsNeitherStartNorEndWhileNoKeysArrive() {
        server.watch("waiters>1", "wait>5s");
        server.single(server.waitedFor("k", 2));
        server.evaluateFor(1);
        server.lose();
        assertThat(server.evaluateFor(60)).isEmpty();
        assertThat(current()).hasSize(1);

        server.back();
        assertThat(server.evaluateFor(11)).extracting(Alarm::isActive).containsExactly(false);
    }

    @Test
    void aServerThatIsNotSeenForThreeSecondsIsDown() {
        server.watch("node-down");
        server.single();
        server.lose();
        assertThat(server.evaluateFor(3)).isEmpty();
        assertThat(server.evaluateFor(0.25))
                .extracting(Alarm::about)
                .containsExactly(new AlarmSubject.OfNode(WatchedServer.CLIENT));
        server.evaluateFor(10);
        server.back();
        assertThat(server.evaluateFor(11)).singleElement().satisfies(alarm -> {
            assertThat(alarm.isActive()).isFalse();
            assertThat(alarm.worst()).isEqualTo(13.25 * SECOND);
        });
    }

    @Test
    void aServerThatNeverAnsweredIsDownToo() {
        server.watch("node-down");
        server.unreachable();
        assertThat(server.evaluateFor(4)).hasSize(1);
    }

    @Test
    void aServerWhoseKeysAreBeingReadIsNotDownUnlessItFallsSilent() {
        server.watch("node-down");
        assertThat(server.chosen().welcomes().evaluateFor(20)).isEmpty();

        server.deliver(new Signal.Silent(server.now));
        assertThat(server.evaluateFor(4)).hasSize(1);

        server.deliver(new Signal.Heard());
        assertThat(server.state().link().isReading())
                .as("its keys are still unknown")
                .isTrue();
    }

    @Test
    void aServerThatIsLostEachTimeBeforeItsKeysAreReadIsDown() {
        server.watch("node-down");
        server.chosen();
        for (int attempt = 0; attempt < 3; attempt++) {
            server.welcomes().evaluateFor(1);
            server.lose().evaluateFor(1);
        }

        assertThat(server.analysis.alarms().current()).hasSize(1);
    }

    // ---- clusters

    @Test
    void ofAClusterTheNodeThatIsDownIsNamed() {
        server.watch("node-down");
        server.cluster();
        server.loseNode(2);
        assertThat(server.evaluateFor(4))
                .extracting(Alarm::about)
                .containsExactly(new AlarmSubject.OfNode(new HostPort("10.0.3.3", 5225)));
    }

    @Test
    void leaderChangesAreCountedButNotTheFirstLeader() {
        server.watch("leader-changes>1/10min");
        server.cluster();
        assertThat(server.evaluateFor(1)).isEmpty();
        server.leads(1, 6);
        assertThat(server.evaluateFor(1)).isEmpty();
        server.leads(2, 7);
        assertThat(server.evaluateFor(1)).extracting(Alarm::worst).containsExactly(2.0);
        assertThat(server.evaluateFor(611)).extracting(Alarm::isActive).containsExactly(false);
    }

    // ---- changing the server or the thresholds

    @Test
    void anotherServerBeginsWithoutAlarms() {
        server.watch("waiters>0");
        server.single(server.waitedFor("k", 1));
        server.evaluate();
        server.leave();
        assertThat(server.evaluate()).isEmpty();
        assertThat(server.analysis.alarms()).isEqualTo(AlarmsSnapshot.NONE);
    }

    @Test
    void anAlarmOfAThresholdThatIsWatchedNoMoreEndsAndTheOthersGoOn() {
        server.watch("waiters>0", "waiters>1");
        server.single(server.waitedFor("k", 2));
        server.evaluate();
        server.watch("waiters>1", "wait>1h");

        server.evaluate();
        assertThat(current()).extracting(alarm -> alarm.threshold().text()).containsExactly("waiters>1");
        assertThat(ended()).extracting(alarm -> alarm.threshold().text()).containsExactly("waiters>0");
        assertThat(server.evaluate()).isEmpty();
    }

    @Test
    void aWaitTooLongBeforeMonitoringBeganIsBackdated() {
        server.watch("wait>5s");
        ReportedKey key = server.waitedFor("k", 1);
        ClockMapping tooLong = server.pass(5).moment();
        server.pass(95).single(key);

        assertThat(server.evaluate()).extracting(Alarm::start).containsExactly(tooLong);
    }

    @Test
    void aWaitExceedingTheLimitBetweenEvaluationsIsBackdated() {
        server.watch("wait>5s");
        server.single(server.waitedFor("k", 1));
        assertThat(server.evaluate()).isEmpty();
        ClockMapping tooLong = server.pass(5).moment();
        server.pass(1);

        assertThat(server.evaluate()).extracting(Alarm::start).containsExactly(tooLong);
    }

    @Test
    void aQueueTooLongBeforeMonitoringBeganIsDatedFromItsLastChange() {
        server.watch("waiters>1");
        ReportedKey key = server.waitedFor("k", 2);
        server.pass(100).single(key);

        assertThat(server.evaluate().getFirst().start().nowNanos()).isEqualTo(key.changedNanos());
    }

    @Test
    void aNodeIsDownSinceItsLastReplyToTheLeader() {
        server.watch("node-down");
        ClockMapping down = server.pass(3).moment();
        server.pass(57).cluster().loseNode(2);
        var leader = ClusterObservations.leads(0, 5, 10);
        leader.getFollowersBuilder(1).setSinceContactMillis(60_000);
        server.figures(0, leader);

        assertThat(server.evaluate()).extracting(Alarm::start).containsExactly(down);
    }

    @Test
    void aNodeThatOnlyLacksHistoryIsNotDown() {
        server.watch("node-down");
        server.cluster().node(2, new Signal.Lost(ClusterObservations.observer(2), Link.NO_HISTORY, 0));
        server.pass(60).leads(0, 5);

        assertThat(server.evaluate()).isEmpty();
    }
}
