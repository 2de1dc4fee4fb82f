package io.ticketing.server.raft;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SnapshotScheduleTest {
    private final SnapshotSchedule schedule = new SnapshotSchedule();

    @Test
    void itIsDueOnceTheLogHasGrown() {
        assertThat(schedule.applied(SnapshotSchedule.LOG_BYTES - 1)).isFalse();
        assertThat(schedule.applied(1)).isTrue();
    }

    @Test
    void itIsAskedForOnce() {
        schedule.applied(SnapshotSchedule.LOG_BYTES);
        assertThat(schedule.applied(SnapshotSchedule.LOG_BYTES - 1)).isFalse();
    }

    @Test
    void whereNoneComesItIsAskedForAgainAndAgain() {
        schedule.applied(SnapshotSchedule.LOG_BYTES);
        assertThat(schedule.applied(SnapshotSchedule.LOG_BYTES)).isTrue();
        assertThat(schedule.applied(SnapshotSchedule.LOG_BYTES - 1)).isFalse();
        assertThat(schedule.applied(1)).isTrue();
    }

    @Test
    void countingBeginsAnewWithEachSnapshot() {
        schedule.applied(SnapshotSchedule.LOG_BYTES);
        schedule.taken(0);
        assertThat(schedule.applied(SnapshotSchedule.LOG_BYTES - 1)).isFalse();
        assertThat(schedule.applied(1)).isTrue();
    }

    @Test
    void aLargeSnapshotIsRarer() {
        schedule.taken(10 * SnapshotSchedule.LOG_BYTES);
        assertThat(schedule.applied(10 * SnapshotSchedule.LOG_BYTES / SnapshotSchedule.SNAPSHOT_PER_LOG - 1))
                .isFalse();
        assertThat(schedule.applied(1)).isTrue();
    }

    @Test
    void aSmallTableLeavesFewerThanFiveThousandEntriesToApplyAtAStartHoweverSmallTheyAre() {
        schedule.taken(300);
        int entries = 1;
        while (!schedule.applied(60)) {
            entries++;
        }
        assertThat(entries).isLessThan(5_000);
    }
}
