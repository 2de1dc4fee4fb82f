package io.ticketing.app.operations.analysis.findings.checks;

import static io.ticketing.app.operations.analysis.findings.checks.Check.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.state.ClusterObservations;
import io.ticketing.observer.Signal;
import io.ticketing.observer.proto.FollowerLag;
import io.ticketing.observer.proto.Role;
import io.ticketing.problem.Problem;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests a machine whose monotonic clock runs on while the program stands still, as in a sleep on Windows or after SIGSTOP. */
class SleepingObserverTest {
    private ReportingNodes nodes = new ReportingNodes(3, false);

    private void sleep(int seconds) {
        nodes.script.after(seconds * SECOND);
    }

    private void stayAwake(int seconds) {
        for (int second = 0; second < seconds; second++) {
            nodes.script.after(SECOND);
            var _ = nodes.diagnosis();
        }
    }

    private void assertUnreachableOnlyAfterItsGrace() {
        long wokeNanos = nodes.script.now;
        assertThat(nodes.findings()).isEmpty();
        assertThat(nodes.incidents()).isEmpty();

        stayAwake(6);
        assertThat(nodes.diagnosis().active())
                .singleElement()
                .returns(FindingKind.UNREACHABLE, Finding::kind)
                .returns(wokeNanos, Finding::sinceNanos);
    }

    @ParameterizedTest
    @CsvSource({"1, 15", "1, 3600", "3, 3600"})
    void theSilenceOfConnectionsThatDiedInASleepBeginsOnWaking(int count, int seconds) {
        nodes = new ReportingNodes(count, false);
        nodes.run(20);
        long lastFrameNanos = nodes.script.now;
        sleep(seconds);
        for (int slot = 0; slot < count; slot++) {
            nodes.send(slot, new Signal.Silent(lastFrameNanos));
        }

        assertUnreachableOnlyAfterItsGrace();
    }

    @ParameterizedTest
    @CsvSource({"3600, false", "20, true"})
    void aConnectionThatWasLostBeforeAPauseStaysLostOnlyIfOneAttemptCanTakeSoLong(int seconds, boolean staysLost) {
        nodes = new ReportingNodes(1, false);
        nodes.run(20);
        long lostNanos = nodes.script.now;
        nodes.send(0, new Signal.Lost(ClusterObservations.observer(0), Problem.verbatim("reset"), lostNanos));
        sleep(seconds);

        if (staysLost) {
            assertThat(nodes.diagnosis().active()).singleElement().returns(lostNanos, Finding::sinceNanos);
        } else {
            assertUnreachableOnlyAfterItsGrace();
        }
    }

    @Test
    void anElectionBeforeASleepHasNotLastedThroughIt() {
        nodes.run(20);
        nodes.figures.forEach(node -> node.setRole(Role.ROLE_CANDIDATE).setLeaderSlot(-1));
        nodes.run(2);
        sleep(3_600);

        assertThat(nodes.findings()).isEmpty();
    }

    @Test
    void onlyANewReportOfTheLeaderShowsThatANodeHasBeenDownThroughASleep() {
        FollowerLag.Builder missed = nodes.figures.getFirst().addFollowersBuilder();
        missed.setSlot(2).setSinceContactMillis(4_000);
        nodes.run(2);
        assertThat(nodes.findings()).singleElement().asString().startsWith("notice node-down");

        sleep(3_600);
        assertThat(nodes.findings()).isEmpty();

        missed.setSinceContactMillis(3_606_000);
        nodes.run(1);
        assertThat(nodes.findings()).singleElement().asString().startsWith("warning node-down");
    }

    @Test
    void aReplayThatJumpsBackBeforeAPauseStillFindsANodeDown() {
        nodes.figures.getFirst().addFollowersBuilder().setSlot(2).setSinceContactMillis(4_000);
        nodes.run(2);
        long downNanos = nodes.script.now;
        sleep(3_600);
        nodes.run(1);

        nodes.replayUntil(downNanos);

        assertThat(nodes.findings()).singleElement().asString().startsWith("notice node-down");
    }
}
