package io.ticketing.app.operations.analysis.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.series.Coverage;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LedgerTest {
    private static final long SECOND = 1_000_000_000L;
    private static final long NOW = 3_000 * SECOND;

    private final Coverage coverage = new Coverage();
    private final Ledger ledger = new Ledger(coverage);

    private void serve(long fromNanos, int everySeconds) {
        coverage.include(0);
        for (long nanos = fromNanos; nanos < NOW; nanos += everySeconds * SECOND) {
            ledger.add(Item.GRANTS, 1, nanos);
            ledger.add(Item.WAITED_NANOS, SECOND, nanos);
            ledger.add(Item.RELEASES, 1, nanos);
            ledger.add(Item.HELD_NANOS, 2 * SECOND, nanos);
        }
        ledger.spread(Item.CONNECTION_NANOS, 1, fromNanos, NOW);
    }

    @ParameterizedTest
    @ValueSource(ints = {45, 200})
    void rareRequestsKeepTheirUsualMeansInAShortWindow(int everySeconds) {
        serve(0, everySeconds);
        Tally usual = ledger.balance(NOW - 60 * SECOND, NOW).usual().orElseThrow();
        assertThat(usual.meanHoldNanos()).isEqualTo(2 * SECOND);
        assertThat(usual.meanWaitNanos()).isEqualTo(SECOND);
    }

    @ParameterizedTest
    @ValueSource(ints = {60, 250})
    void aNewcomerIsComparedOnlyForTheTimeSinceItCame(int seconds) {
        serve(NOW - seconds * SECOND, 1);
        Balance balance = ledger.balance(NOW - 300 * SECOND, NOW);
        assertThat(List.of(balance.recent(), balance.usual().orElseThrow())).allSatisfy(sums -> {
            assertThat(sums.requests()).isEqualTo(seconds);
            assertThat(sums.perSecond(sums.get(Item.CONNECTION_NANOS)) / 1e9).isBetween(0.99, 1.01);
        });
    }
}
