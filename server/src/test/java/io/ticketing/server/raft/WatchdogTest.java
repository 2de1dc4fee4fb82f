package io.ticketing.server.raft;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class WatchdogTest {
    private final Watchdog watchdog = new Watchdog(2);

    @Test
    void aNodeWithoutLeaderMessagesOrVoteRequestsIsStopped() {
        assertThat(watchdog.check(true, 0, true)).isEmpty();
        assertThat(watchdog.check(true, 0, true)).isEmpty();
        assertThat(watchdog.check(true, 0, true).orElseThrow()).contains("has stopped starting elections");
    }

    @Test
    void aLeaderAndANodeThatRequestsVotesKeepRunning() {
        for (int look = 0; look < 9; look++) {
            assertThat(watchdog.check(false, 0, true)).isEmpty();
        }
        for (int look = 0; look < 9; look++) {
            assertThat(watchdog.check(true, look / 2, true)).isEmpty();
        }
    }

    @Test
    void aNodeMayBeIdleForALongTimeoutThatWasSetBefore() {
        watchdog.allow(5);
        assertThat(watchdog.check(true, 1, true)).isEmpty();
        for (int look = 0; look < 6; look++) {
            watchdog.allow(0);
            assertThat(watchdog.check(true, 1, true)).isEmpty();
        }

        assertThat(watchdog.check(true, 1, true)).isPresent();
    }

    @Test
    void aTermThatNeverReachesTheDiskStopsTheNode() {
        assertThat(watchdog.check(true, 1, false)).isEmpty();
        assertThat(watchdog.check(true, 2, false)).isEmpty();
        assertThat(watchdog.check(true, 3, false).orElseThrow()).contains("could not write its term");
    }
}
