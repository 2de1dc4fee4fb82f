package io.ticketing.server.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.server.raft.RaftStatus.Follower;
import io.ticketing.server.raft.RaftStatus.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class PendingWriteMeterTest {
    private final List<CompletableFuture<Boolean>> questions = new ArrayList<>();
    private final PendingWriteMeter meter = new PendingWriteMeter(300, () -> {
        questions.add(new CompletableFuture<>());
        return questions.getLast();
    });

    private long millisWithSilences(long first, long second) {
        List<Follower> followers = List.of(new Follower(1, 0, first), new Follower(2, 0, second));
        return meter.nanos(new RaftStatus(Role.LEADER, 1, 0, followers), 1) / 1_000_000;
    }

    @Test
    void aLeaderAsksNobodyWhileItsMajorityAnswers() {
        assertThat(millisWithSilences(60_000, 150)).isZero();
        assertThat(questions).isEmpty();
    }

    @Test
    void aSilentMajorityThatStillFollowsIsWritingUntilItAnswers() {
        assertThat(millisWithSilences(320, 900)).isZero();
        questions.getLast().complete(true);

        assertThat(millisWithSilences(370, 950)).isEqualTo(320);
        assertThat(millisWithSilences(420, 1_000)).isEqualTo(320);
        assertThat(questions).hasSize(2);
        assertThat(millisWithSilences(10, 1_050)).isZero();
    }

    @Test
    void aMajorityThatIsCutOffIsNotWaitedFor() {
        assertThat(millisWithSilences(320, 320)).isZero();
        assertThat(millisWithSilences(600, 600)).isZero();
        questions.getLast().complete(false);

        assertThat(millisWithSilences(650, 650)).isZero();
    }
}
