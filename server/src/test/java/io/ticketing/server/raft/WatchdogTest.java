package io.ticketing.server.raft;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class WatchdogTest {
    private final Watchdog watchdog = new Watchdog(2);

    @Test
    void aNodeWithoutLeaderMessagesOrVoteRequestsIsStopped() {
        assertThat(watchdog.check(true, 0, 0, 0)).isEmpty();
        assertThat(watchdog.check(true, 0, 0, 0)).isEmpty();
        assertThat(watchdog.check(true, 0, 0, 0).orElseThrow()).contains("has stopped starting elections");
    }

    @Test
    void aLeaderAndANodeThatRequestsVotesKeepRunning() {
        for (int look = 0; look < 9; look++) {
            assertThat(watchdog.check(false, 0, 0, 0)).isEmpty();
        }
        for (int look = 0; look < 9; look++) {
            assertThat(watchdog.check(true, look / 2, 0, 0)).isEmpty();
        }
    }

    @Test
    void aNodeMayBeIdleForALongTimeoutThatWasSetBefore() {
        watchdog.allow(5);
        assertThat(watchdog.check(true, 1, 0, 0)).isEmpty();
        for (int look = 0; look < 6; look++) {
            watchdog.allow(0);
            assertThat(watchdog.check(true, 1, 0, 0)).isEmpty();
        }

        assertThat(watchdog.check(true, 1, 0, 0)).isPresent();
    }

    @Test
    void aTermThatNeverReachesTheDiskStopsTheNode() {
        assertThat(watchdog.check(true, 1, 1, 0)).isEmpty();
        assertThat(watchdog.check(true, 2, 1, 0)).isEmpty();
        assertThat(watchdog.check(true, 3, 1, 0).orElseThrow()).contains("could not write its term");
    }

    @Test
    void termsThatReachTheDiskOneAfterAnotherStopNothing() {
        for (int look = 0; look < 20; look++) {
            assertThat(watchdog.check(true, look, look / 2 + 1, look / 2)).isEmpty();
        }
    }
}
