package io.ticketing.app.drills.run;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LeaderLogTest {
    private final LeaderLog log = new LeaderLog(2);

    @Test
    void answersShowTheLeaderWhileAnObserverPortIsMissing() {
        log.onVersion(0, "0.2.0");
        log.onLeader(0, 1, 5);
        log.onAnswer(0, 10);
        log.onAnswer(0, 20);
        log.onAnswer(1, 30);

        assertThat(log.leader()).isEqualTo(1);
        assertThat(log.changes()).containsExactly(new LeaderSighting(0, 10), new LeaderSighting(1, 30));
    }

    @Test
    void theNodesOwnReportsCountOnceEveryObserverPortHasAnswered() {
        log.onAnswer(1, 10);
        log.onVersion(0, "0.2.0");
        log.onVersion(1, "0.2.0");
        assertThat(log.leader()).isEqualTo(1);

        log.onLeader(1, 1, 20);

        assertThat(log.needsProbe()).isFalse();
        assertThat(log.changes()).containsExactly(new LeaderSighting(1, 20));
    }
}
