package io.ticketing.server.raft;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LeaderSilencesTest {
    private static final long MILLI = 1_000_000;

    private final LeaderSilences silences = new LeaderSilences(300 * MILLI);
    private long nowNanos = -5_000 * MILLI;

    LeaderSilencesTest() {
        silences.heard(0, false, nowNanos);
    }

    private void heardAfter(long millis, int slot, boolean isFollowed) {
        nowNanos += millis * MILLI;
        silences.heard(slot, isFollowed, nowNanos);
    }

    private long expectedMillis() {
        return silences.expectedNanos(nowNanos) / MILLI;
    }

    @Test
    void silencesThatDidNoHarmTeachNothing() {
        heardAfter(500, 0, true);
        heardAfter(500, 0, true);

        assertThat(expectedMillis()).isZero();
    }

    @Test
    void oneSilenceIsOverlookedAndTheSecondIsExpected() {
        heardAfter(900, 0, false);
        assertThat(expectedMillis()).isZero();

        heardAfter(700, 0, true);
        assertThat(expectedMillis()).isEqualTo(700);
    }

    @Test
    void aReplacedLeaderCountsOnlyIfItAnswers() {
        heardAfter(500, 1, false);
        heardAfter(500, 2, false);
        assertThat(expectedMillis()).isZero();

        LeaderSilences.Contact replaced = silences.takeReplaced().orElseThrow();
        assertThat(replaced.slot()).isEqualTo(1);
        assertThat(silences.takeReplaced()).isEmpty();
        silences.answered(replaced, nowNanos + 300 * MILLI);
        heardAfter(900, 2, true);

        assertThat(expectedMillis()).isEqualTo(800);
    }

    @Test
    void theFollowersOwnWritesAreNoSilence() {
        heardAfter(900, 0, false);
        silences.acknowledged(nowNanos + 800 * MILLI);
        heardAfter(900, 0, true);

        assertThat(expectedMillis()).isZero();
    }

    @Test
    void aQuickChangeOfLeadersIsNoSilence() {
        heardAfter(200, 1, false);

        assertThat(silences.takeReplaced()).isEmpty();
    }

    @Test
    void aLeaderThatWasAwayIsNotWaitedForNextTime() {
        heardAfter(3_000, 0, false);
        heardAfter(3_000, 0, false);

        assertThat(expectedMillis()).isZero();
    }

    @Test
    void silencesAreExpectedWhileTheyRecurAndForgottenAfterAQuietMinute() {
        heardAfter(900, 0, false);
        for (int count = 0; count < 200; count++) {
            heardAfter(900, 0, true);
        }
        assertThat(expectedMillis()).isEqualTo(900);

        for (int count = 0; count < 400; count++) {
            heardAfter(150, 0, true);
        }
        assertThat(expectedMillis()).isZero();
    }
}
