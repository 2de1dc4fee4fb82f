package io.ticketing.server.raft;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class WatchdogTest {
    private final Watchdog watchdog = new Watchdog(2);

    @Test
    void aNodeThatNeitherHearsALeaderNorAsksForVotesEnds() {
        assertThat(watchdog.look(true, 0, true)).isEmpty();
        assertThat(watchdog.look(true, 0, true)).isEmpty();
        assertThat(watchdog.look(true, 0, true).orElseThrow()).contains("has stopped starting elections");
    }

    @Test
    void aLeaderAndANodeThatKeepsAskingGoOn() {
        for (int look = 0; look < 9; look++) {
            assertThat(watchdog.look(false, 0, true)).isEmpty();
        }
        for (int look = 0; look < 9; look++) {
            assertThat(watchdog.look(true, look / 2, true)).isEmpty();
        }
    }

    @Test
    void aTermThatNeverReachesTheDiskEndsTheNode() {
        assertThat(watchdog.look(true, 1, false)).isEmpty();
        assertThat(watchdog.look(true, 2, false)).isEmpty();
        assertThat(watchdog.look(true, 3, false).orElseThrow()).contains("could not write its term");
    }
}
