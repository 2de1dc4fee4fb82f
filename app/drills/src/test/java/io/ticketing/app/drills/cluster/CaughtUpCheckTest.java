package io.ticketing.app.drills.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.observer.proto.Role;
import org.junit.jupiter.api.Test;

/** Tests the check with made-up status reports of nodes. */
final class CaughtUpCheckTest {
    private final CaughtUpCheck check = new CaughtUpCheck(3);

    @Test
    void passesOnceAllNodesFollowOneLeaderAndHaveAppliedItsCommits() {
        leads(1, 4, 100);
        follows(0, 1, 4, 100);
        follows(2, 1, 4, 99);
        assertThat(check.isCaughtUp()).isFalse();
        assertThat(check.missing()).hasToString("node 2 is behind");

        follows(2, 1, 4, 100);
        assertThat(check.isCaughtUp()).isTrue();
    }

    @Test
    void doesNotWaitForLaterCommits() {
        leads(1, 4, 100);
        leads(1, 4, 900);
        follows(0, 1, 4, 100);
        follows(2, 1, 4, 100);
        assertThat(check.isCaughtUp()).isTrue();
    }

    @Test
    void aNodeThatDoesNotAnswerIsMissing() {
        leads(0, 4, 100);
        follows(1, 0, 4, 100);
        assertThat(check.isCaughtUp()).isFalse();
        assertThat(check.missing()).hasToString("node 2 does not answer");
    }

    @Test
    void doesNotPassWithoutALeader() {
        follows(0, -1, 4, 100);
        follows(1, -1, 4, 100);
        follows(2, -1, 4, 100);
        assertThat(check.isCaughtUp()).isFalse();
        assertThat(check.missing()).hasToString("there is no leader");
    }

    @Test
    void ignoresALeaderOfAnEarlierTerm() {
        leads(0, 4, 100);
        follows(1, 0, 4, 100);
        leads(2, 5, 120);
        follows(1, 2, 5, 120);
        assertThat(check.isCaughtUp()).isFalse();

        follows(0, 2, 5, 120);
        assertThat(check.isCaughtUp()).isTrue();
    }

    @Test
    void aNodeThatKnowsNoLeaderYetIsBehindWhateverItHasApplied() {
        leads(1, 4, 100);
        follows(0, 1, 4, 100);
        follows(2, -1, 4, 100);
        assertThat(check.isCaughtUp()).isFalse();
    }

    private void leads(int slot, long term, long index) {
        check.onStatus(slot, figures(Role.ROLE_LEADER, term, slot, index), 0);
    }

    private void follows(int slot, int leader, long term, long appliedIndex) {
        check.onStatus(slot, figures(Role.ROLE_FOLLOWER, term, leader, appliedIndex), 0);
    }

    private static NodeFigures figures(Role role, long term, int leader, long index) {
        return NodeFigures.newBuilder()
                .setRole(role)
                .setTerm(term)
                .setLeaderSlot(leader)
                .setCommitIndex(index)
                .setAppliedIndex(index)
                .build();
    }
}
