package io.ticketing.app.cli.inspect;

import static io.ticketing.app.operations.testing.Observed.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.cli.base.ExitCode;
import io.ticketing.app.cli.base.terminal.Printer;
import io.ticketing.app.operations.analysis.alarms.Thresholds;
import io.ticketing.app.operations.analysis.alarms.WatchedServer;
import io.ticketing.app.operations.settings.names.NameTable;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FailIfEvaluatorTest {
    private final WatchedServer server = new WatchedServer();
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    private FailIfEvaluator newEvaluator(int seconds, boolean json, String... thresholds) {
        server.watch(thresholds);
        return new FailIfEvaluator(
                Thresholds.of(thresholds),
                server.analysis,
                new AlarmPrinter(new Printer(new PrintWriter(out), json), NameTable.EMPTY),
                new Printer(new PrintWriter(err), false),
                server.now,
                seconds);
    }

    /** Calls the evaluator repeatedly until it returns an exit code, or until this much virtual time has passed. */
    private Optional<ExitCode> steps(FailIfEvaluator judge, double seconds) {
        long end = server.now + Math.round(seconds * SECOND);
        Optional<ExitCode> ended = judge.step(server.state(), server.now);
        while (ended.isEmpty() && server.now < end) {
            server.pass(0.25);
            ended = judge.step(server.state(), server.now);
        }
        return ended;
    }

    @Test
    void noAlarmWithinTheTimeLimitExitsWithCode0() {
        FailIfEvaluator judge = newEvaluator(60, false, "waiters>1");
        server.single(server.waitedFor("k", 1));
        assertThat(steps(judge, 59.75)).isEmpty();
        assertThat(steps(judge, 0.25)).contains(ExitCode.OK);
        assertThat(out.toString()).isEmpty();
        assertThat(err.toString()).isEmpty();
    }

    @Test
    void withoutATimeLimitItExitsAtTheFirstAlarm() {
        FailIfEvaluator judge = newEvaluator(0, false, "waiters>1");
        server.single();
        assertThat(steps(judge, 3_600)).isEmpty();
        server.change(server.waitedFor("k", 2));
        assertThat(steps(judge, 0)).contains(ExitCode.ALARM);
        assertThat(out.toString()).contains("\tstarted\twaiters>1\tk\t2 waiters\n");
    }

    @Test
    void withATimeLimitEachAlarmStartAndEndIsPrintedAndItExitsWithCode12() {
        FailIfEvaluator judge = newEvaluator(60, false, "waiters>1");
        server.single(server.waitedFor("k", 2));
        steps(judge, 2);
        server.change(server.waitedFor("k", 0));
        assertThat(steps(judge, 60)).contains(ExitCode.ALARM);
        assertThat(out.toString().lines())
                .hasSize(2)
                .last()
                .asString()
                .endsWith("\tended\twaiters>1\tk\t2 waiters, for 2.0 s");
    }

    @Test
    void asJsonEachAlarmIsAnObjectWithPlainFields() {
        FailIfEvaluator judge = newEvaluator(60, true, "wait>5s", "node-down");
        server.single(server.waitedFor("k", 1));
        steps(judge, 6);
        server.gone("k");
        steps(judge, 11);
        server.lose();
        steps(judge, 60);
        assertThat(out.toString().lines())
                .satisfiesExactly(
                        line -> assertThat(line)
                                .startsWith("{\"time\":\"2025-")
                                .endsWith(
                                        "Z\",\"alarm\":\"started\",\"number\":1,\"threshold\":\"wait>5s\",\"key\":\"k\",\"worst\":5.25}"),
                        line -> assertThat(line).contains("\"alarm\":\"ended\"", "\"worst\":6.0,", "\"seconds\":1.0}"),
                        line -> assertThat(line)
                                .contains("\"threshold\":\"node-down\",\"node\":\"10.0.3.1:5225\",\"worst\":"));
    }

    @Test
    void anUnreachableServerExitsWithCode6() {
        FailIfEvaluator judge = newEvaluator(0, false, "waiters>1");
        server.unreachable();
        assertThat(steps(judge, 60)).contains(ExitCode.NO_CONNECTION);
        assertThat(server.now).isEqualTo(110 * SECOND);
        assertThat(err.toString())
                .contains("no connection: Nothing listens.", "Trying again.", "The server cannot be observed");
    }

    @Test
    void aServerThatIsLostWhenTheTimeEndsExitsWithNoConnection() {
        FailIfEvaluator judge = newEvaluator(5, false, "waiters>1");
        server.single();
        steps(judge, 3);
        server.lose();
        assertThat(steps(judge, 60)).contains(ExitCode.NO_CONNECTION);
    }

    @Test
    void watchingContinuesIfTheServerReturnsWithinTenSeconds() {
        FailIfEvaluator judge = newEvaluator(60, false, "waiters>1");
        server.single();
        server.lose();
        assertThat(steps(judge, 9)).isEmpty();
        server.back();
        assertThat(steps(judge, 60)).contains(ExitCode.OK);
        assertThat(err.toString().lines()).hasSize(2).last().asString().contains("connected.");
    }

    @Test
    void anAlarmTakesPrecedenceOverALaterConnectionLoss() {
        FailIfEvaluator judge = newEvaluator(60, false, "waiters>1");
        server.single(server.waitedFor("k", 2));
        steps(judge, 1);
        server.lose();
        assertThat(steps(judge, 60)).contains(ExitCode.ALARM);
    }

    @Test
    void whereNodesAreWatchedAServerThatIsDownIsAnAlarm() {
        FailIfEvaluator judge = newEvaluator(0, false, "node-down");
        server.unreachable();
        assertThat(steps(judge, 60)).contains(ExitCode.ALARM);
        assertThat(out.toString()).contains("\tstarted\tnode-down\t10.0.3.1:5225\tnot seen for 3.3 s");
    }

    @Test
    void aRefusalExitsWithCode6AtOnceWhateverIsWatched() {
        FailIfEvaluator judge = newEvaluator(0, false, "node-down");
        server.refuse();
        assertThat(steps(judge, 0)).contains(ExitCode.NO_CONNECTION);
        assertThat(err.toString()).contains("The token is wrong.");
    }

    @Test
    void oneNodeOfAClusterThatIsDownIsNoLossOfTheCluster() {
        FailIfEvaluator judge = newEvaluator(60, false, "waiters>1");
        server.cluster();
        server.loseNode(2);
        assertThat(steps(judge, 61)).contains(ExitCode.OK);
    }

    @Test
    void aClusterWithoutALeaderCannotBeWatched() {
        FailIfEvaluator judge = newEvaluator(60, false, "waiters>1");
        server.cluster();
        server.loseNode(0);
        assertThat(steps(judge, 61)).contains(ExitCode.NO_CONNECTION);
        assertThat(err.toString()).contains("The server cannot be observed: The leader n0 cannot be observed");
    }

    @Test
    void missedEventsAreReported() {
        FailIfEvaluator judge = newEvaluator(2, false, "expiries>1/min");
        server.single();
        server.script().granted(1, 5, "k");
        server.seen(0);
        server.script().granted(1, 6, "k");
        server.seen(3);
        assertThat(steps(judge, 3)).contains(ExitCode.OK);
        assertThat(err.toString()).contains("warning: 3 events not seen. The thresholds do not count missed events.");
    }

    @Test
    void theTimeLimitStartsWhenTheKeysAreRead() {
        FailIfEvaluator judge = newEvaluator(2, false, "waiters>1");
        server.chosen();
        assertThat(steps(judge, 5)).isEmpty();
        server.welcomes();
        assertThat(steps(judge, 20)).isEmpty();

        server.back();

        assertThat(steps(judge, 1.75)).isEmpty();
        assertThat(steps(judge, 0.25)).contains(ExitCode.OK);
    }

    @Test
    void theTimeLimitAlsoStartsWhenTheServerIsFoundUnreachable() {
        FailIfEvaluator judge = newEvaluator(2, false, "waiters>1");
        server.unreachable();

        assertThat(steps(judge, 2)).contains(ExitCode.NO_CONNECTION);
    }

    @Test
    void theTimeDoesNotRunOutBeforeTheEventsHaveCaughtUp() {
        FailIfEvaluator judge = newEvaluator(1, false, "waiters>1");
        server.singleWithLateEvents(server.waitedFor("k", 2));
        assertThat(steps(judge, 10)).isEmpty();

        server.beats(2);

        assertThat(steps(judge, 0)).contains(ExitCode.ALARM);
    }

    @Test
    void eventsThatNeverCatchUpExitWithCode6() {
        FailIfEvaluator judge = newEvaluator(1, false, "waiters>1");
        server.singleWithLateEvents();

        assertThat(steps(judge, 61)).contains(ExitCode.NO_CONNECTION);
        assertThat(err.toString()).contains("Its events arrive too late.");
    }

    @ParameterizedTest
    @ValueSource(strings = {"node-down", "waiters>1"})
    void anInternalErrorIsNoAllClear(String threshold) {
        FailIfEvaluator judge = newEvaluator(3, false, threshold);
        server.single();
        assertThat(steps(judge, 1)).isEmpty();

        server.breakAnalysis();

        assertThat(steps(judge, 2)).contains(ExitCode.BUG);
        assertThat(err.toString()).contains("internal error").doesNotContain("keys");
    }

    @Test
    void lateEventsDoNotMatterIfOnlyTheNodesAreWatched() {
        FailIfEvaluator judge = newEvaluator(1, false, "node-down");
        server.singleWithLateEvents();

        assertThat(steps(judge, 1)).contains(ExitCode.OK);
    }

    @Test
    void keysThatNeverComeAreAwaitedForAMinute() {
        FailIfEvaluator judge = newEvaluator(2, false, "node-down");
        server.chosen().welcomes();

        assertThat(steps(judge, 61)).isEmpty();
        assertThat(steps(judge, 1)).contains(ExitCode.NO_CONNECTION);
    }
}
