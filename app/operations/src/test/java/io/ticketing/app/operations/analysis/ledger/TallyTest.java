package io.ticketing.app.operations.analysis.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class TallyTest {
    private final Tally sums = Tally.of(Map.of(
            Item.GRANTS, 100L,
            Item.TIMEOUTS, 1L,
            Item.EXPECTED_TIMEOUTS, 2L,
            Item.EXCUSED_TIMEOUTS, 4L,
            Item.BUSY, 8L,
            Item.REFUSED_TRIES, 16L,
            Item.EXCUSED_TRIES, 32L,
            Item.WAITED_NANOS, 1_450L,
            Item.EXCUSED_NANOS, 5_000L));

    /** What version 0.6.0 stores for the same requests. */
    private final Map<String, Double> released = Map.of(
            "grants", 100.0,
            "timeouts", 1.0,
            "excused_timeouts", 4.0 + 32,
            "busy", 8.0,
            "refused_tries", 16.0 + 2,
            "waited_nanos", 1_450.0,
            "excused_nanos", 5_000.0);

    @Test
    void partsCountForTheirWhole() {
        assertThat(sums.failures()).isEqualTo(1 + 2 + 4 + 8);
        assertThat(sums.get(Item.REFUSED_TRIES)).isEqualTo(16 + 32);
        assertThat(sums.requests()).isEqualTo(163);
        assertThat(sums.get(Item.WAITED_NANOS)).isEqualTo(6_450);
    }

    @Test
    void anEntryOfTheLastReleaseGivesRulesTheSameValues() {
        for (Tally each : new Tally[] {sums, Tally.ofNamed(released)}) {
            assertThat(each.requests()).isEqualTo(163);
            assertThat(each.unexpected())
                    .returns(9L, Tally.Unexpected::failures)
                    .returns(18L, Tally.Unexpected::polls)
                    .returns(1_450L, Tally.Unexpected::waitedNanos)
                    .returns(10L, Tally.Unexpected::meanWaitNanos);
        }
    }

    @Test
    void aNewEntryKeepsTheMeaningOfTheReleasedNamesAndLosesNothing() {
        assertThat(sums.named()).containsAllEntriesOf(released);
        Tally read = Tally.ofNamed(sums.named());
        assertThat(Item.values()).allMatch(item -> read.get(item) == sums.get(item));
    }

    @Test
    void aStoredPartWithoutItsWholeMakesNoSumNegative() {
        Tally read = Tally.ofNamed(Map.of("expected_timeouts", 5.0, "excused_tries", 7.0));
        assertThat(Item.values()).allMatch(item -> read.get(item) >= 0);
    }
}
