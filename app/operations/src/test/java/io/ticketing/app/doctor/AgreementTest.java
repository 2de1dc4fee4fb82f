package io.ticketing.app.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.observer.proto.Role;
import java.util.List;
import org.junit.jupiter.api.Test;

class AgreementTest {
    private static Agreement.AddressedFigures node(
            String address, Role role, int leader, long term, long applied, long checksum) {
        return new Agreement.AddressedFigures(
                address,
                NodeFigures.newBuilder()
                        .setRole(role)
                        .setLeaderSlot(leader)
                        .setTerm(term)
                        .setAppliedIndex(applied)
                        .setStateChecksum(checksum)
                        .build());
    }

    @Test
    void allNameTheOneThatLeads() {
        Agreement agreement = new Agreement(
                List.of(node("a:1", Role.ROLE_FOLLOWER, 1, 4, 10, 7), node("b:1", Role.ROLE_LEADER, 1, 4, 10, 7)));
        assertThat(agreement.isOnLeader()).isTrue();
        assertThat(agreement.leaderWords()).isEqualTo("all 2 nodes report that slot 1 is the leader in term 4");
    }

    @Test
    void whoDiffersIsQuoted() {
        Agreement agreement = new Agreement(
                List.of(node("a:1", Role.ROLE_CANDIDATE, -1, 5, 10, 7), node("b:1", Role.ROLE_LEADER, 1, 4, 10, 7)));
        assertThat(agreement.isOnLeader()).isFalse();
        assertThat(agreement.leaderWords())
                .isEqualTo("a:1 reports no leader in term 5; b:1 reports slot 1 as the leader in term 4");
    }

    @Test
    void followersAgreeOnALeaderThatCouldNotBeAskedButNotOnNobody() {
        assertThat(new Agreement(List.of(
                                node("a:1", Role.ROLE_FOLLOWER, 2, 4, 10, 7),
                                node("b:1", Role.ROLE_FOLLOWER, 2, 4, 10, 7)))
                        .isOnLeader())
                .isTrue();
        assertThat(new Agreement(List.of(
                                node("a:1", Role.ROLE_FOLLOWER, -1, 4, 10, 7),
                                node("b:1", Role.ROLE_FOLLOWER, -1, 4, 10, 7)))
                        .isOnLeader())
                .isFalse();
    }

    @Test
    void twoThatClaimToLeadDoNotAgree() {
        Agreement agreement = new Agreement(
                List.of(node("a:1", Role.ROLE_LEADER, 1, 4, 10, 7), node("b:1", Role.ROLE_LEADER, 1, 4, 10, 7)));
        assertThat(agreement.isOnLeader()).isFalse();
    }

    @Test
    void statesDifferOnlyWhereTheIndexIsTheSame() {
        Agreement.AddressedFigures first = node("a:1", Role.ROLE_LEADER, 0, 4, 10, 7);
        assertThat(new Agreement(List.of(first, node("b:1", Role.ROLE_FOLLOWER, 0, 4, 9, 8))).isDiverged())
                .isFalse();
        assertThat(new Agreement(List.of(first, node("b:1", Role.ROLE_FOLLOWER, 0, 4, 10, 8))).isDiverged())
                .isTrue();
    }

    @Test
    void theLagIsThatOfTheLast() {
        Agreement agreement = new Agreement(
                List.of(node("a:1", Role.ROLE_LEADER, 0, 4, 10, 7), node("b:1", Role.ROLE_FOLLOWER, 0, 4, 4, 8)));
        assertThat(agreement.lag()).isEqualTo(6);
        assertThat(agreement.hasSharedIndex()).isFalse();
        assertThat(agreement.indexWords()).isEqualTo("a:1 is at index 10, b:1 is at index 4");
    }
}
