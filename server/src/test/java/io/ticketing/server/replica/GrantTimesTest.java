package io.ticketing.server.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.server.lock.InitialHolder;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;

class GrantTimesTest {
    private static final long SECOND = 1_000_000_000L;

    private static long grantedNanos(GrantTimes times, long token, long appliedNanos) {
        return times.dated(held(token, appliedNanos)).grantedNanos();
    }

    private static InitialHolder held(long token, long nanos) {
        return new InitialHolder(KeySet.of(Key.of("k")), 1, token, nanos, SECOND, null);
    }

    @Test
    void fewMarksBoundAnHourOfGrantsSafelyAndClosely() {
        long step = SECOND / 4;
        int tokens = 4 * 3_600;
        GrantTimes times = GrantTimes.NONE;
        for (int token = 1; token <= tokens; token++) {
            times = times.with(GrantTimes.upTo(token, token * step), token * step);
        }
        long now = tokens * step;

        for (int token = 1; token <= tokens; token++) {
            long truth = token * step;
            assertThat(grantedNanos(times, token, now) - truth)
                    .isBetween(0L, Math.max(SECOND / 2, (now - truth) / 100));
        }
        assertThat(times.toAges(now).length).isLessThan(16_000);
    }

    @Test
    void agesFromAnotherClockCountForTheirTokensAndNoLaterOnes() {
        byte[] ages = GrantTimes.upTo(7, 1_000 * SECOND).toAges(1_040 * SECOND);
        GrantTimes here =
                GrantTimes.upTo(7, SECOND).with(GrantTimes.ofAges(ByteBuffer.wrap(ages), 2 * SECOND), 2 * SECOND);

        assertThat(grantedNanos(here, 7, SECOND)).isEqualTo(-38 * SECOND);
        assertThat(grantedNanos(here, 8, SECOND)).isEqualTo(SECOND);
        assertThat(grantedNanos(here, -1, SECOND))
                .as("the highest unsigned token")
                .isEqualTo(SECOND);
    }

    @Test
    void holdersWhoseTimesAreOutOfOrderDoNotAgeEachOther() {
        GrantTimes times = GrantTimes.of(List.of(held(2, SECOND), held(1, 5 * SECOND)), 9 * SECOND);

        assertThat(grantedNanos(times, 1, 9 * SECOND)).isEqualTo(5 * SECOND);
    }

    @Test
    void mergingTimesOfOlderGrantsDoesNotShortenNewerLeases() {
        GrantTimes times = GrantTimes.upTo(7, 5 * SECOND).with(GrantTimes.upTo(3, SECOND), 9 * SECOND);

        assertThat(grantedNanos(times, 3, 9 * SECOND)).isEqualTo(SECOND);
        assertThat(grantedNanos(times, 7, 9 * SECOND)).isEqualTo(5 * SECOND);
    }

    @Test
    void aRedundantMarkIsDropped() {
        GrantTimes times = GrantTimes.upTo(7, SECOND);

        assertThat(times.with(times, SECOND).toAges(SECOND)).isEqualTo(times.toAges(SECOND));
    }

    @Test
    void aGrantBetweenTwoThatAreHalfASecondApartCountsFromTheLater() {
        GrantTimes times = GrantTimes.of(List.of(held(1, 0), held(2, 1), held(3, SECOND / 2)), SECOND);

        assertThat(grantedNanos(times, 2, SECOND)).isEqualTo(SECOND / 2);
    }
}
