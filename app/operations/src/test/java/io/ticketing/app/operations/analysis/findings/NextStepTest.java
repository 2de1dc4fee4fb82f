package io.ticketing.app.operations.analysis.findings;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.testing.Observed;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.WireVersion;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests which locks are offered for release when forked workers share one series of owners. */
class NextStepTest {
    private final ReportedKey first = held(1, 7);
    private final ReportedKey ofSameWorker = held(2, 7);
    private final ReportedKey ofSibling = held(3, 8);

    private static ReportedKey held(long token, long connection) {
        return Observed.heldBy(
                "key:" + token, token, "10.0.0.1:400" + connection, (1L << 32) + token, connection, WireVersion.V0_3);
    }

    @Test
    void onlyTheLocksOfOneConnectionAreOffered() {
        assertThat(NextStep.Release.ofHolderOf(first, List.of(first, ofSibling, ofSameWorker), Long.MIN_VALUE, false))
                .isEqualTo(new NextStep.Release(List.of(first, ofSameWorker), List.of(ofSibling), false));
    }

    @Test
    void aKilledWorkerIsPreferredToItsLivingSiblings() {
        ReportedKey ofKilled = held(4, 0);

        assertThat(NextStep.Release.ofHolderOf(ofKilled, List.of(first, ofKilled), Long.MIN_VALUE, false))
                .isEqualTo(new NextStep.Release(List.of(ofKilled), List.of(first), false));
    }

    @Test
    void aConnectionThatWasGuessedAfterAFailoverJoinsNoLocks() {
        assertThat(NextStep.Release.ofHolderOf(first, List.of(first, ofSameWorker), Long.MAX_VALUE, false))
                .isEqualTo(new NextStep.Release(List.of(first), List.of(ofSameWorker), false));
    }
}
