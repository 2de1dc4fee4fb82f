package io.ticketing.app.operations.analysis;

import static io.ticketing.app.operations.testing.Observed.SECOND;
import static io.ticketing.app.operations.testing.Observed.held;
import static io.ticketing.app.operations.testing.Observed.waiter;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.locks.InsightLimits;
import io.ticketing.app.operations.analysis.statistics.blocking.FairnessReport;
import io.ticketing.app.operations.analysis.statistics.blocking.Overtaking;
import io.ticketing.app.operations.testing.EventScript;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.MatrixRow;
import java.util.List;
import org.junit.jupiter.api.Test;

class FairnessTest {
    private static final long START = 1_000 * SECOND;

    private final EventScript script = new EventScript(START);
    private final FedInsight insight = new FedInsight(InsightLimits.DEFAULT);

    @Test
    void queuesServedInTheirOrderAreFair() {
        script.granted(1, 5, "k").queued(2, "k").queued(3, "k");
        script.released(MatrixRow.R1, 1, 5, 0, "k").handed(MatrixRow.R1, 2, 6, 5, 0, "k");
        script.released(MatrixRow.R1, 2, 6, 0, "k").handed(MatrixRow.R1, 3, 7, 6, 0, "k");
        assertThat(fairness()).isEqualTo(new FairnessReport(List.of(), 0, 3, 0, 0));
    }

    @Test
    void aWaiterOvertakenOnTheReleasePathIsAnErrorThatNamesBothRequests() {
        script.granted(1, 5, "k").queued(2, "k").queued(3, "k");
        script.released(MatrixRow.R1, 1, 5, 0, "k").handed(MatrixRow.R1, 3, 6, 5, 0, "k");
        FairnessReport report = fairness();
        assertThat(report.totalErrors()).isEqualTo(1);
        Overtaking error = report.errors().getFirst();
        assertThat(error.key()).isEqualTo(Key.of("k"));
        assertThat(error.overtaken().owner()).isEqualTo(2);
        assertThat(error.overtaken().sequence()).isEqualTo(2);
        assertThat(error.grant().owner()).isEqualTo(3);
        assertThat(error.overtakerQueued()).isEqualTo(3);
        assertThat(error.grant().fencingToken()).isEqualTo(6);
        assertThat(error.row()).isEqualTo(MatrixRow.R1);
    }

    @Test
    void anAcquireAtOnceWhileSomebodyWaitsIsAnErrorToo() {
        script.granted(1, 5, "k")
                .queued(2, "k")
                .released(MatrixRow.R2, 1, 5, 0, "k")
                .granted(3, 6, "k");
        assertThat(fairness().errors().getFirst().row()).isEqualTo(MatrixRow.A1);
    }

    @Test
    void overtakingOnTheExpiryPathIsCountedAndNoError() {
        script.granted(1, 5, "k").queued(2, "k").queued(3, "k");
        script.expired(1, 5, 30_000, "k").handed(MatrixRow.EXPIRY, 3, 6, 5, 0, "k");
        script.expired(3, 6, 30_000, "k").takenOver(4, 7, 6, "k");
        assertThat(fairness()).isEqualTo(new FairnessReport(List.of(), 0, 3, 0, 2));
    }

    @Test
    void aWaiterThatLeftTheQueueIsNotOvertaken() {
        script.granted(1, 5, "k").queued(2, "k").queued(3, "k").queued(4, "k");
        script.timedOut(2, 20_000, "k").dropped(3, 100, "k");
        script.released(MatrixRow.R1, 1, 5, 0, "k").handed(MatrixRow.R1, 4, 6, 5, 0, "k");
        assertThat(fairness().totalErrors()).isZero();
    }

    @Test
    void waitsThatMayHaveEndedDuringMissedEventsCauseNoViolation() {
        script.granted(1, 5, "k").queued(2, "k");
        see();
        script.queued(3, "k").released(MatrixRow.R1, 1, 5, 0, "k").handed(MatrixRow.R1, 3, 6, 5, 0, "k");
        insight.accept(TestChanges.events(17, script.take()), script.now);
        assertThat(fairness().totalErrors()).isZero();
    }

    @Test
    void aGrantWhoseWaitWasNotSeenIsNotChecked() {
        script.queued(3, "k").handed(MatrixRow.R1, 2, 6, 5, 400, "k");
        assertThat(fairness()).isEqualTo(new FairnessReport(List.of(), 0, 0, 1, 0));
    }

    @Test
    void theQueueOfALeaderEndsWithItsTerm() {
        script.granted(1, 5, "k").queued(2, "k");
        see();
        insight.leads(2, 2, script.now);
        script.queued(3, "k").released(MatrixRow.R1, 1, 5, 0, "k").handed(MatrixRow.R1, 3, 6, 5, 0, "k");
        assertThat(fairness().totalErrors()).isZero();
    }

    @Test
    void theQueueOfALeaderEndsWithItsTermEvenIfTheSameNodeLeadsAgain() {
        insight.leads(1, 1, script.now);
        script.granted(1, 5, "k").queued(2, "k");
        see();
        insight.leads(1, 2, script.after(9 * SECOND).now);
        script.queued(3, "k").released(MatrixRow.R1, 1, 5, 0, "k").handed(MatrixRow.R1, 3, 6, 5, 0, "k");

        assertThat(fairness().totalErrors()).isZero();
    }

    @Test
    void aViolationIsWithdrawnWhenItsGrantBelongsToANewTerm() {
        insight.leads(1, 1, script.now);
        script.granted(1, 5, "k").queued(2, "k").after(9 * SECOND);
        script.queued(3, "k").released(MatrixRow.R1, 1, 5, 0, "k").handed(MatrixRow.R1, 3, 6, 5, 0, "k");
        see();

        insight.leads(1, 2, script.now);

        assertThat(fairness().totalErrors()).isZero();
    }

    @Test
    void waitersFromEarlierTermsCauseNoViolation() {
        script.granted(1, 5, "k").queued(2, "k").after(9 * SECOND);
        insight.leads(1, 2, script.now);
        script.queued(3, "k").released(MatrixRow.R1, 1, 5, 0, "k").handed(MatrixRow.R1, 3, 6, 5, 0, "k");

        assertThat(fairness().totalErrors()).isZero();
    }

    @Test
    void aSetAtTheHeadOfOneQueueIsOvertakenThere() {
        script.granted(1, 5, "a").granted(2, 6, "b").queued(3, "a", "b").queued(4, "a");
        script.released(MatrixRow.R1, 1, 5, 0, "a").handed(MatrixRow.R1, 4, 7, 5, 0, "a");
        assertThat(fairness().errors().getFirst().overtaken().owner()).isEqualTo(3);
    }

    @Test
    void oneOwnerThatWaitsTwiceLeavesTheQueueOnceForEachGrant() {
        script.granted(1, 5, "k").queued(2, "k").queued(2, "k").queued(3, "k");
        script.released(MatrixRow.R1, 1, 5, 0, "k").handed(MatrixRow.R1, 2, 6, 5, 0, "k");
        script.released(MatrixRow.R1, 2, 6, 0, "k").handed(MatrixRow.R1, 3, 7, 6, 0, "k");
        assertThat(fairness().errors())
                .singleElement()
                .satisfies(error -> assertThat(error.overtaken().sequence()).isEqualTo(3));
    }

    @Test
    void onlyTheNewestErrorsAreKeptAndAllAreCounted() {
        for (int i = 0; i < 150; i++) {
            String key = "k" + i;
            script.queued(2, key).queued(3, key).handed(MatrixRow.R1, 3, 6 + i, 5, 0, key);
        }
        assertThat(fairness().totalErrors()).isEqualTo(150);
        assertThat(fairness().errors()).hasSize(100);
        assertThat(fairness().errors().getFirst().key()).isEqualTo(Key.of("k149"));
    }

    @Test
    void aWaitWhoseEndWasMissedGoesWhenTheStateShowsAnEmptyQueue() {
        script.granted(1, 5, "k").queued(2, "k");
        see();
        insight.accept(TestChanges.snapshot(held("k", 5, START + 30 * SECOND, List.of(waiter(2, START)))), script.now);
        script.after(3 * SECOND);
        assertThat(insight.snapshot(InsightQuery.DEFAULT, script.now).graph().links())
                .hasSize(1);
        insight.accept(TestChanges.delta(held("k", 5, START + 30 * SECOND)), script.now);
        script.after(3 * SECOND);
        assertThat(insight.snapshot(InsightQuery.DEFAULT, script.now).graph().links())
                .isEmpty();
    }

    private void see() {
        insight.accept(TestChanges.events(script.take()), script.now);
    }

    private FairnessReport fairness() {
        see();
        return insight.snapshot(InsightQuery.DEFAULT, script.now).fairness();
    }
}
