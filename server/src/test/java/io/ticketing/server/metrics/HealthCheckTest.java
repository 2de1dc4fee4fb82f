package io.ticketing.server.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.observer.proto.Role;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class HealthCheckTest {
    private static final Health WELL = new Health(List.of());

    private static Sample sample(Role role, int leaderSlot, long committed, long applied) {
        NodeFigures place = NodeFigures.newBuilder()
                .setRole(role)
                .setLeaderSlot(leaderSlot)
                .setCommitIndex(committed)
                .setAppliedIndex(applied)
                .build();
        return new Sample(0, List.of(), place);
    }

    private static List<String> reasons(Sample before, Sample newest) {
        return HealthCheck.ready(ServerPhase.SERVING, WELL, Optional.of(before), Optional.of(newest))
                .reasons();
    }

    @Test
    void aLoopThatAnswersLivesAndOneThatHangsDoesNot() {
        assertThat(HealthCheck.live(HealthCheck.HANGING_NANOS).isHealthy()).isTrue();
        assertThat(HealthCheck.live(HealthCheck.HANGING_NANOS + 1).reasons())
                .containsExactly("The lock loop has not answered for 10 s.");
    }

    @Test
    void aSingleServerIsReadyOnceItServes() {
        Optional<Sample> single = Optional.of(sample(Role.ROLE_SINGLE, 0, 0, 0));
        assertThat(HealthCheck.ready(ServerPhase.SERVING, WELL, Optional.empty(), single)
                        .isHealthy())
                .isTrue();
        assertThat(HealthCheck.ready(ServerPhase.STARTING, WELL, Optional.empty(), single)
                        .reasons())
                .containsExactly("The server is starting.");
        assertThat(HealthCheck.ready(ServerPhase.STOPPING, WELL, Optional.empty(), single)
                        .reasons())
                .containsExactly("The server is stopping.");
    }

    @Test
    void nothingIsReadyBeforeTheLoopWasRead() {
        assertThat(HealthCheck.ready(ServerPhase.SERVING, WELL, Optional.empty(), Optional.empty())
                        .reasons())
                .containsExactly("The lock loop has not been sampled yet.");
    }

    @Test
    void aServerThatDoesNotLiveIsNotReadyEither() {
        Optional<Sample> single = Optional.of(sample(Role.ROLE_SINGLE, 0, 0, 0));
        Health dead = HealthCheck.live(Long.MAX_VALUE);
        assertThat(HealthCheck.ready(ServerPhase.SERVING, dead, single, single).reasons())
                .isEqualTo(dead.reasons());
    }

    @Test
    void aNodeWithoutALeaderIsNotReady() {
        Sample lost = sample(Role.ROLE_FOLLOWER, -1, 7, 7);
        assertThat(reasons(lost, lost)).containsExactly("No leader is known.");
        Sample candidate = sample(Role.ROLE_CANDIDATE, 1, 7, 7);
        assertThat(reasons(candidate, candidate)).containsExactly("No leader is known.");
    }

    @Test
    void aFollowerIsReadyWhenItHasAppliedWhatWasCommittedASampleAgo() {
        Sample before = sample(Role.ROLE_FOLLOWER, 1, 100, 40);
        assertThat(reasons(before, sample(Role.ROLE_FOLLOWER, 1, 200, 90)))
                .containsExactly("The node has 10 committed entries to catch up on.");
        assertThat(reasons(before, sample(Role.ROLE_FOLLOWER, 1, 200, 100))).isEmpty();
    }

    @Test
    void aLeaderIsReadyAndANodeWithAClosedLogIsNot() {
        Sample leader = sample(Role.ROLE_LEADER, 0, 100, 99);
        assertThat(reasons(leader, leader)).isEmpty();
        Sample closed = sample(Role.ROLE_STOPPED, -1, 0, 0);
        assertThat(reasons(closed, closed)).containsExactly("The node's log is not open.");
    }
}
