package io.ticketing.wire;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OwnerInRequestIdTest {
    @ParameterizedTest
    @ValueSource(longs = {0, 7, 0x7c0501001L, -1, Long.MIN_VALUE})
    void everyRetryHasAHigherIdThatStillShowsTheOwner(long owner) {
        long first = OwnerInRequestId.idAfter(0, owner);
        long retry = OwnerInRequestId.idAfter(first + 3, owner);

        assertThat(first).isPositive();
        assertThat(retry).isGreaterThan(first + 3);
        assertThat((int) retry).isEqualTo((int) owner);
        assertThat(OwnerInRequestId.isIdOf(first, owner)).isTrue();
        assertThat(OwnerInRequestId.isIdOf(retry, owner)).isTrue();
        assertThat(OwnerInRequestId.isIdOf(retry, owner + 1)).isFalse();
        assertThat(OwnerInRequestId.isIdOf(retry, owner ^ (1L << 55))).isFalse();
    }
}
