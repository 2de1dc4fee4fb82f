package io.ticketing.app.drills.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.junit.jupiter.api.Test;

class GrantTimestampsTest {
    private static final long MILLI = 1_000_000L;
    private static final int MAX = 1_000;

    private final GrantTimestamps times = new GrantTimestamps(MAX);

    @Test
    void keepsAllTimesBelowTheLimit() {
        for (long at : new long[] {5, 3, 9, 7}) {
            times.add(at);
        }

        assertThat(times.after(3)).containsExactly(5, 7, 9);
        assertThat(times.lastUpTo(8, 0)).isEqualTo(7);
        assertThat(times.lastUpTo(2, 1)).isEqualTo(1);
    }

    @Test
    void thinningKeepsTheStartAndEndOfEachPause() {
        Random random = new Random(7);
        long now = 0;
        for (int i = 0; i < 400_000; i++) {
            now += random.nextLong(MILLI / 10);
            times.add(now);
        }
        long begin = now;
        long end = begin + 900 * MILLI;
        for (int i = 0; i < 400_000; i++) {
            times.add(end + i * MILLI / 10);
        }

        assertThat(times.size()).isBetween(MAX / 10, MAX);
        assertThat(times.lastUpTo(begin, 0)).isEqualTo(begin);
        assertThat(times.after(begin)).startsWith(end).endsWith(end + 399_999 * MILLI / 10);
    }
}
