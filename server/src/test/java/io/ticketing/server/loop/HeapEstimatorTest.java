package io.ticketing.server.loop;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class HeapEstimatorTest {
    private static final int MILLION = 1_000_000;
    private static final long HISTORY = 64 << 20;

    @Test
    void aHeapTooSmallForTheKeyLimitIsReportedWithAdvice() {
        assertThat(new HeapEstimator(128 << 20, HISTORY, false)
                        .shortageToHold(MILLION)
                        .orElseThrow())
                .contains("has 128 MiB", "needs at least 238 MiB", "-Xmx", "limits.keys");
    }

    @Test
    void aLargeEnoughHeapGivesNoWarning() {
        assertThat(new HeapEstimator(256 << 20, HISTORY, false).shortageToHold(MILLION))
                .isEmpty();
    }

    @Test
    void aNodeNeedsRoomToLead() {
        assertThat(new HeapEstimator(256 << 20, HISTORY, true)
                        .shortageToHold(MILLION)
                        .orElseThrow())
                .contains("needs at least 381 MiB");
    }

    @Test
    void aHeapThatHoldsItsKeysMayStillBeUnableToShowThem() {
        assertThat(new HeapEstimator(330 << 20, HISTORY, false)
                        .shortageToShow(MILLION, MILLION, MILLION)
                        .orElseThrow())
                .contains("would need 632 MiB", "has 330 MiB", "locks are not affected", "-Xmx");
    }

    @Test
    void aHeapMayBeEnoughToShowSomeOfTheKeys() {
        HeapEstimator heap = new HeapEstimator(330 << 20, HISTORY, false);

        assertThat(heap.shortageToShow(MILLION, 10_000, 10_000)).isEmpty();
        assertThat(heap.shortageToShow(MILLION, 200_000, 200_000).orElseThrow()).contains("200000 of its 1000000 keys");
    }

    @Test
    void theGibibyteThatTheManualAsksForLetsALeaderShowAMillionKeysToSixObservers() {
        assertThat(new HeapEstimator(1 << 30, HISTORY, true).shortageToShow(MILLION, MILLION, 6 * MILLION))
                .isEmpty();
    }

    @Test
    void theJournalCountsWithWhatItHolds() {
        HeapEstimator heap = new HeapEstimator(256 << 20, HISTORY, true);

        assertThat(heap.withJournal(() -> 1 << 20).shortageToShow(250_000, 250_000, 250_000))
                .isEmpty();
        assertThat(heap.withJournal(() -> 32 << 20).shortageToShow(250_000, 250_000, 250_000))
                .isPresent();
    }

    @Test
    void aHeapBelowTheHistoryLimitStillShowsASmallTable() {
        assertThat(new HeapEstimator(32 << 20, HISTORY, false).shortageToShow(10_000, 10_000, 10_000))
                .isEmpty();
    }
}
