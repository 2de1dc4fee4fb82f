package io.ticketing.server.raft;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SnapshotPolicyTest {
    private final SnapshotPolicy policy = new SnapshotPolicy();

    @Test
    void aSnapshotIsDueAfterEnoughLogGrowthUntilOneIsStarted() {
        policy.applied(SnapshotPolicy.LOG_BYTES - 1);
        assertThat(policy.isDue(0)).isFalse();
        policy.applied(1);
        assertThat(policy.isDue(0)).isTrue();
        policy.applied(1);
        assertThat(policy.isDue(0)).isTrue();

        policy.begun();
        assertThat(policy.isDue(0)).isFalse();
    }

    @Test
    void aLargeSnapshotIsRarer() {
        long snapshotBytes = 10 * SnapshotPolicy.LOG_BYTES;
        policy.applied(snapshotBytes / SnapshotPolicy.SNAPSHOT_PER_LOG - 1);
        assertThat(policy.isDue(snapshotBytes)).isFalse();
        policy.applied(1);
        assertThat(policy.isDue(snapshotBytes)).isTrue();
    }

    @Test
    void aSmallTableLeavesFewerThanFiveThousandEntriesToReplay() {
        int entries = 0;
        while (!policy.isDue(300)) {
            policy.applied(60);
            entries++;
        }
        assertThat(entries).isLessThan(5_000);
    }
}
