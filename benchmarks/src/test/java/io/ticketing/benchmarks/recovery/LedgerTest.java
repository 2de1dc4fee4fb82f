package io.ticketing.benchmarks.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class LedgerTest {
    private long nowNanos = 50_000_000_000L;
    private final Ledger ledger = new Ledger(() -> nowNanos);

    private void operate(int key, long token) {
        ledger.granted(key, token);
        ledger.releasing(key);
        ledger.released();
    }

    @Test
    void holdsThatFollowEachOtherAreSafeEvenWithTokensAboveTheSignBit() {
        operate(0, Long.MAX_VALUE);
        operate(0, Long.MIN_VALUE);
        operate(1, 1);
        assertThat(ledger.tally().isSafe()).isTrue();
        assertThat(ledger.tally().operations()).isEqualTo(3);
    }

    @Test
    void aGrantOfAHeldKeyIsUnsafe() {
        ledger.granted(0, 1);
        ledger.granted(0, 2);
        assertThat(ledger.tally().secondHolders()).isEqualTo(1);
        assertThat(ledger.tally().lines().getLast()).startsWith("UNSAFE");
    }

    @Test
    void aRepeatedTokenIsUnsafe() {
        operate(0, 7);
        operate(0, 7);
        assertThat(ledger.tally().isSafe()).isFalse();
    }

    @Test
    void theLongestGapLeavesOutTheTimeBeforeTheFirstGrant() {
        operate(0, 1);
        nowNanos += 1_500_000_000L;
        operate(1, 2);
        nowNanos += 1_000;
        operate(0, 3);
        assertThat(ledger.tally().longestGapSeconds()).isEqualTo(1.5);
    }

    @Test
    void theNextGrantIsTheFirstAfterTheQuestion() {
        operate(0, 1);
        CompletableFuture<Long> next = ledger.nextGrantNanos();
        assertThat(next).isNotDone();
        nowNanos = 60_000_000_000L;
        operate(0, 2);
        nowNanos++;
        operate(0, 3);
        assertThat(next).isCompletedWithValue(60_000_000_000L);
    }
}
