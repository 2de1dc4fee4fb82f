package io.ticketing.app.drills.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.state.Action;
import io.ticketing.app.operations.state.ClusterObservations;
import io.ticketing.app.operations.state.Steps;
import io.ticketing.observer.Signal;
import io.ticketing.observer.proto.Role;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class NodeRolesTest {
    private static final long SECOND = 1_000_000_000L;

    private final Target target = ClusterObservations.cluster();
    private final AtomicLong now = new AtomicLong(SECOND);
    private final Steps steps = new Steps(now::get);
    private final NodeRoles lane = new NodeRoles();

    @BeforeEach
    void leadFromTheFirstToTheTwentiethSecond() {
        steps.reduce(new Action.TargetChosen(target, false));
        send(ClusterObservations.connected(0));
        report(1, Role.ROLE_LEADER, 0, 0);
        report(20, Role.ROLE_LEADER, 0, 19_000);
    }

    @Test
    void aLeaderThatHandsOverKeepsItsPastAlthoughItStillReportsItsOldClaim() {
        report(21, Role.ROLE_CANDIDATE, 0, 20_000);

        assertThat(lane.at(20 * SECOND)).isEqualTo(NodeRole.LEADER);
        assertThat(lane.at(21 * SECOND)).isEqualTo(NodeRole.CANDIDATE);
    }

    @Test
    void aPausedLeaderThatWakesDoesNotPaintOverItsPause() {
        now.set(22 * SECOND);
        send(new Signal.Silent(20 * SECOND));
        report(30, Role.ROLE_LEADER, 0, 29_000);

        assertThat(lane.at(25 * SECOND)).isEqualTo(NodeRole.UNSEEN);
    }

    @Test
    void aNewClaimDatesTheChangeBetweenTwoReports() {
        report(21, Role.ROLE_FOLLOWER, 1, 500);

        assertThat(lane.changes().lastKey()).isEqualTo(21 * SECOND - SECOND / 2);
    }

    private void report(int second, Role role, int leader, long claimMillis) {
        now.set(second * SECOND);
        send(ClusterObservations.statisticsSignal(
                ClusterObservations.figures(role, leader, 1, second).setLeaderClaimMillis(claimMillis), now.get()));
    }

    private void send(Signal signal) {
        steps.reduce(new Action.Observed(target, ClusterObservations.observer(0), signal));
        lane.observe(steps.state().nodes().all().getFirst(), now.get());
    }
}
