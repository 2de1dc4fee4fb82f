package io.ticketing.app.insight;

import static io.ticketing.app.Observed.SECOND;
import static io.ticketing.app.Observed.held;
import static io.ticketing.app.Observed.waiter;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.Happenings;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.MatrixRow;
import java.util.List;
import org.junit.jupiter.api.Test;

class FairnessTest {
    private static final long START = 1_000 * SECOND;

    private final Happenings happen = new Happenings(START);
    private final Insight insight = new Insight(Limits.USUAL);

    @Test
    void queuesServedInTheirOrderAreFair() {
        happen.granted(1, 5, "k").queued(2, "k").queued(3, "k");
        happen.released(MatrixRow.R1, 1, 5, 0, "k").handed(MatrixRow.R1, 2, 6, 5, 0, "k");
        happen.released(MatrixRow.R1, 2, 6, 0, "k").handed(MatrixRow.R1, 3, 7, 6, 0, "k");
        assertThat(fairness()).isEqualTo(new FairnessReport(List.of(), 0, 3, 0, 0));
    }

    @Test
    void aWaiterOvertakenOnTheReleasePathIsAnErrorThatNamesBothRequests() {
        happen.granted(1, 5, "k").queued(2, "k").queued(3, "k");
        happen.released(MatrixRow.R1, 1, 5, 0, "k").handed(MatrixRow.R1, 3, 6, 5, 0, "k");
        FairnessReport report = fairness();
        assertThat(report.errorsInAll()).isEqualTo(1);
        Overtaking error = report.errors().getFirst();
        assertThat(error.key()).isEqualTo(Key.of("k"));
        assertThat(error.overtaken().owner()).isEqualTo(2);
        assertThat(error.overtaken().sequence()).isEqualTo(2);
        assertThat(error.overtakerOwner()).isEqualTo(3);
        assertThat(error.overtakerQueued()).isEqualTo(3);
        assertThat(error.overtakerToken()).isEqualTo(6);
        assertThat(error.row()).isEqualTo(MatrixRow.R1);
    }

    @Test
    void anAcquireAtOnceWhileSomebodyWaitsIsAnErrorToo() {
        happen.granted(1, 5, "k")
                .queued(2, "k")
                .released(MatrixRow.R2, 1, 5, 0, "k")
                .granted(3, 6, "k");
        assertThat(fairness().errors().getFirst().row()).isEqualTo(MatrixRow.A1);
    }

    @Test
    void overtakingOnTheExpiryPathIsCountedAndNoError() {
        happen.granted(1, 5, "k").queued(2, "k").queued(3, "k");
        happen.expired(1, 5, 30_000, "k").handed(MatrixRow.EXPIRY, 3, 6, 5, 0, "k");
        happen.expired(3, 6, 30_000, "k").takenOver(4, 7, 6, "k");
        assertThat(fairness()).isEqualTo(new FairnessReport(List.of(), 0, 3, 0, 2));
    }

    @Test
    void whoLeftTheQueueIsNotOvertaken() {
        happen.granted(1, 5, "k").queued(2, "k").queued(3, "k").queued(4, "k");
        happen.timedOut(2, 20_000, "k").dropped(3, 100, "k");
        happen.released(MatrixRow.R1, 1, 5, 0, "k").handed(MatrixRow.R1, 4, 6, 5, 0, "k");
        assertThat(fairness().errorsInAll()).isZero();
    }

    @Test
    void afterAGapNobodyIsAccusedByWhatMayHaveEndedInIt() {
        happen.granted(1, 5, "k").queued(2, "k");
        see();
        happen.queued(3, "k").released(MatrixRow.R1, 1, 5, 0, "k").handed(MatrixRow.R1, 3, 6, 5, 0, "k");
        insight.accept(Seen.events(17, happen.take()), happen.now);
        assertThat(fairness().errorsInAll()).isZero();
    }

    @Test
    void aGrantWhoseWaitWasNotSeenIsNotChecked() {
        happen.queued(3, "k").handed(MatrixRow.R1, 2, 6, 5, 400, "k");
        assertThat(fairness()).isEqualTo(new FairnessReport(List.of(), 0, 0, 1, 0));
    }

    @Test
    void theQueueOfALeaderEndsWithItsReign() {
        happen.granted(1, 5, "k").queued(2, "k");
        see();
        insight.accept(Seen.newSource("n2"), happen.now);
        happen.queued(3, "k").released(MatrixRow.R1, 1, 5, 0, "k").handed(MatrixRow.R1, 3, 6, 5, 0, "k");
        assertThat(fairness().errorsInAll()).isZero();
    }

    @Test
    void aSetAtTheHeadOfOneQueueIsOvertakenThere() {
        happen.granted(1, 5, "a").granted(2, 6, "b").queued(3, "a", "b").queued(4, "a");
        happen.released(MatrixRow.R1, 1, 5, 0, "a").handed(MatrixRow.R1, 4, 7, 5, 0, "a");
        assertThat(fairness().errors().getFirst().overtaken().owner()).isEqualTo(3);
    }

    @Test
    void oneOwnerThatWaitsTwiceLeavesTheQueueOnceForEachGrant() {
        happen.granted(1, 5, "k").queued(2, "k").queued(2, "k").queued(3, "k");
        happen.released(MatrixRow.R1, 1, 5, 0, "k").handed(MatrixRow.R1, 2, 6, 5, 0, "k");
        happen.released(MatrixRow.R1, 2, 6, 0, "k").handed(MatrixRow.R1, 3, 7, 6, 0, "k");
        assertThat(fairness().errors())
                .singleElement()
                .satisfies(error -> assertThat(error.overtaken().sequence()).isEqualTo(3));
    }

    @Test
    void onlyTheNewestErrorsAreKeptAndAllAreCounted() {
        for (int i = 0; i < 150; i++) {
            String key = "k" + i;
            happen.queued(2, key).queued(3, key).handed(MatrixRow.R1, 3, 6 + i, 5, 0, key);
        }
        assertThat(fairness().errorsInAll()).isEqualTo(150);
        assertThat(fairness().errors()).hasSize(100);
        assertThat(fairness().errors().getFirst().key()).isEqualTo(Key.of("k149"));
    }

    @Test
    void aWaitWhoseEndWasMissedGoesWhenTheStateShowsAnEmptyQueue() {
        happen.granted(1, 5, "k").queued(2, "k");
        see();
        insight.accept(Seen.snapshot(held("k", 5, START + 30 * SECOND, List.of(waiter(2, START)))), happen.now);
        happen.after(3 * SECOND);
        assertThat(insight.snapshot(InsightQuery.FIRST, happen.now).graph().waits())
                .isEqualTo(1);
        insight.accept(Seen.delta(held("k", 5, START + 30 * SECOND)), happen.now);
        happen.after(3 * SECOND);
        assertThat(insight.snapshot(InsightQuery.FIRST, happen.now).graph().waits())
                .isZero();
    }

    private void see() {
        insight.accept(Seen.events(happen.take()), happen.now);
    }

    private FairnessReport fairness() {
        see();
        return insight.snapshot(InsightQuery.FIRST, happen.now).fairness();
    }
}
