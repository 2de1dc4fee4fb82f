package io.ticketing.app.operations.support.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.observer.proto.Role;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClusterAgreementTest {
    private static ClusterAgreement.QueriedNode node(
            String address, Role role, int leader, long term, long applied, long checksum) {
        return new ClusterAgreement.QueriedNode(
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
    void nodesThatReportTheSameLeaderAgree() {
        ClusterAgreement agreement = new ClusterAgreement(
                List.of(node("a:1", Role.ROLE_FOLLOWER, 1, 4, 10, 7), node("b:1", Role.ROLE_LEADER, 1, 4, 10, 7)));
        assertThat(agreement.agreesOnLeader()).isTrue();
        assertThat(agreement.describeLeader().toString())
                .isEqualTo("all 2 nodes report that slot 1 is the leader in term 4");
    }

    @Test
    void aDisagreementListsEachNodesLeaderAndTerm() {
        ClusterAgreement agreement = new ClusterAgreement(
                List.of(node("a:1", Role.ROLE_CANDIDATE, -1, 5, 10, 7), node("b:1", Role.ROLE_LEADER, 1, 4, 10, 7)));
        assertThat(agreement.agreesOnLeader()).isFalse();
        assertThat(agreement.describeLeader().toString())
                .isEqualTo("a:1 reports no leader in term 5; b:1 reports slot 1 as the leader in term 4");
    }

    @Test
    void followersAloneAgreeOnlyIfTheyKnowALeader() {
        assertThat(new ClusterAgreement(List.of(
                                node("a:1", Role.ROLE_FOLLOWER, 2, 4, 10, 7),
                                node("b:1", Role.ROLE_FOLLOWER, 2, 4, 10, 7)))
                        .agreesOnLeader())
                .isTrue();
        assertThat(new ClusterAgreement(List.of(
                                node("a:1", Role.ROLE_FOLLOWER, -1, 4, 10, 7),
                                node("b:1", Role.ROLE_FOLLOWER, -1, 4, 10, 7)))
                        .agreesOnLeader())
                .isFalse();
    }

    @Test
    void twoLeadersDoNotAgree() {
        ClusterAgreement agreement = new ClusterAgreement(
                List.of(node("a:1", Role.ROLE_LEADER, 1, 4, 10, 7), node("b:1", Role.ROLE_LEADER, 1, 4, 10, 7)));
        assertThat(agreement.agreesOnLeader()).isFalse();
    }

    @Test
    void checksumsAreComparedOnlyAtTheSameIndex() {
        ClusterAgreement.QueriedNode first = node("a:1", Role.ROLE_LEADER, 0, 4, 10, 7);
        assertThat(new ClusterAgreement(List.of(first, node("b:1", Role.ROLE_FOLLOWER, 0, 4, 9, 8))).isDiverged())
                .isFalse();
        assertThat(new ClusterAgreement(List.of(first, node("b:1", Role.ROLE_FOLLOWER, 0, 4, 10, 8))).isDiverged())
                .isTrue();
    }

    @Test
    void theLagIsMeasuredToTheSlowestNode() {
        ClusterAgreement agreement = new ClusterAgreement(
                List.of(node("a:1", Role.ROLE_LEADER, 0, 4, 10, 7), node("b:1", Role.ROLE_FOLLOWER, 0, 4, 4, 8)));
        assertThat(agreement.lag()).isEqualTo(6);
        assertThat(agreement.hasSharedIndex()).isFalse();
        assertThat(agreement.describeIndexes().toString()).isEqualTo("a:1 is at index 10, b:1 is at index 4");
    }
}
