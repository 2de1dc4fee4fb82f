package io.ticketing.net;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class BriefPollingTest {
    private static final long NEVER = Long.MAX_VALUE;

    private long nowMicros;
    private final BriefPolling polling = new BriefPolling(() -> nowMicros * 1_000);

    /** Returns how many of these events polling has seen. Each look takes {@code lookMicros}. */
    private long seenOf(int events, long dueAfterMicros, long lookMicros) {
        long seen = 0;
        for (int i = 0; i < events; i++) {
            long startMicros = nowMicros;
            seen += polling.poll(() -> {
                        nowMicros += lookMicros;
                        return nowMicros - startMicros >= dueAfterMicros;
                    })
                    ? 1
                    : 0;
        }
        return seen;
    }

    @Test
    void everyQuickEventIsSeen() {
        assertThat(seenOf(100, 50, 25)).isEqualTo(100);
    }

    @Test
    void aPollEndsAfterATenthOfAMillisecond() {
        assertThat(seenOf(1, NEVER, 25)).isZero();
        assertThat(nowMicros).isEqualTo(100);
    }

    @Test
    void aDistantServerCostsAtMostAMicrosecondForEachWait() {
        seenOf(10_000, 500, 50);
        assertThat(nowMicros).isBetween(1L, 10_000L);
    }

    @Test
    void aBusyProcessorMakesPollsRarer() {
        seenOf(10_000, NEVER, 4_000);
        assertThat(nowMicros).isEqualTo(3 * 4_000);
    }

    @Test
    void oneLateEventAmongManyQuickOnesDoesNotStopThePolling() {
        seenOf(20, 50, 50);
        seenOf(1, NEVER, 50);

        assertThat(seenOf(5, 50, 50)).isEqualTo(5);
    }

    @Test
    void pollingResumesAfterThePauseOfAWholeHour() {
        seenOf(1, NEVER, 3_600_000_000L);

        assertThat(seenOf(6_000, 50, 50)).isEqualTo(1_000);
    }
}
