package io.ticketing.app.drills.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.observer.proto.Role;
import org.junit.jupiter.api.Test;

final class RoleLogTest {
    private final RoleLog log = new RoleLog(2);

    @Test
    void aLeaderThatFellSilentOrSteppedDownIsNoLongerTheLeader() {
        report(Role.ROLE_LEADER, 0);
        log.onLeader(0, 1, 0);
        assertThat(log.leaderAt(nanos(0.1))).hasValue(0);
        assertThat(log.leaderAt(nanos(1))).isEmpty();

        report(Role.ROLE_FOLLOWER, 2);
        assertThat(log.leaderAt(nanos(2))).isEmpty();
    }

    @Test
    void aNewRoleLeavesThePastAloneAndSilenceLeavesAGap() {
        report(Role.ROLE_LEADER, 0);
        report(Role.ROLE_LEADER, 0.5);
        report(Role.ROLE_FOLLOWER, 1);
        report(Role.ROLE_FOLLOWER, 1.5);
        report(Role.ROLE_FOLLOWER, 6);

        assertThat(log.spans())
                .containsExactly(
                        new RoleSpan(0, NodeRole.LEADER, 0, nanos(1)),
                        new RoleSpan(0, NodeRole.FOLLOWER, nanos(1), nanos(1.5)),
                        new RoleSpan(0, NodeRole.FOLLOWER, nanos(6), nanos(6)));
    }

    @Test
    void answersShowTheLeaderWhileAnObserverPortIsMissing() {
        log.onVersion(0, "0.2.0");
        log.onLeader(0, 1, 5);
        log.onAnswer(0, 10);
        log.onAnswer(0, 20);
        log.onAnswer(1, 30);

        assertThat(log.leader()).isEqualTo(1);
        assertThat(log.changes()).containsExactly(10L, 30L);
    }

    @Test
    void theNodesOwnReportsCountOnceEveryObserverPortHasAnswered() {
        log.onAnswer(1, 10);
        log.onVersion(0, "0.2.0");
        log.onVersion(1, "0.2.0");
        assertThat(log.leader()).isEqualTo(1);

        log.onLeader(1, 1, 20);

        assertThat(log.needsProbe()).isFalse();
        assertThat(log.changes()).containsExactly(20L);
    }

    private static long nanos(double seconds) {
        return Math.round(seconds * 1e9);
    }

    private void report(Role role, double second) {
        log.onStatus(0, NodeFigures.newBuilder().setRole(role).build(), nanos(second));
    }
}
