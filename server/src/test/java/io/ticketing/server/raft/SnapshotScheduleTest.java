package io.ticketing.server.raft;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SnapshotScheduleTest {
    private final SnapshotSchedule schedule = new SnapshotSchedule();

    @Test
    void itIsDueOnceTheLogHasGrownAndUntilOneIsBegun() {
        schedule.applied(SnapshotSchedule.LOG_BYTES - 1);
        assertThat(schedule.isDue(0)).isFalse();
        schedule.applied(1);
        assertThat(schedule.isDue(0)).isTrue();
        schedule.applied(1);
        assertThat(schedule.isDue(0)).isTrue();

        schedule.begun();
        assertThat(schedule.isDue(0)).isFalse();
    }

    @Test
    void aLargeSnapshotIsRarer() {
        long snapshotBytes = 10 * SnapshotSchedule.LOG_BYTES;
        schedule.applied(snapshotBytes / SnapshotSchedule.SNAPSHOT_PER_LOG - 1);
        assertThat(schedule.isDue(snapshotBytes)).isFalse();
        schedule.applied(1);
        assertThat(schedule.isDue(snapshotBytes)).isTrue();
    }

    @Test
    void aSmallTableLeavesFewerThanFiveThousandEntriesToApplyAtAStartHoweverSmallTheyAre() {
        int entries = 0;
        while (!schedule.isDue(300)) {
            schedule.applied(60);
            entries++;
        }
        assertThat(entries).isLessThan(5_000);
    }
}
