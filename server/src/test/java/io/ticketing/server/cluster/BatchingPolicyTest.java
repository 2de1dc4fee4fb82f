package io.ticketing.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class BatchingPolicyTest {
    private static final int MANY = 10;

    private final BatchingPolicy gathering = new BatchingPolicy();
    private long nowNanos = 5;

    @Test
    void nothingIsWaitedForBeforeAnybodyWasAnswered() {
        assertThat(gathering.isDone(nowNanos)).isTrue();
    }

    @Test
    void aFewAnswersAreNotWorthAWait() {
        gathering.answered(BatchingPolicy.WORTHWHILE_ANSWERS - 1, nowNanos);
        assertThat(gathering.isDone(nowNanos)).isTrue();
    }

    @Test
    void itIsDoneWhenAsManyAskAsWereAnswered() {
        gathering.answered(MANY, nowNanos);
        ask(MANY - 1);
        assertThat(gathering.isDone(nowNanos)).isFalse();
        ask(1);
        assertThat(gathering.isDone(nowNanos)).isTrue();
    }

    @Test
    void itIsDoneAfterAMomentHoweverFewCame() {
        gathering.answered(MANY, nowNanos);
        assertThat(gathering.isDone(nowNanos + BatchingPolicy.MOMENT_NANOS - 1)).isFalse();
        assertThat(gathering.untilNanos()).isEqualTo(nowNanos + BatchingPolicy.MOMENT_NANOS);
        assertThat(gathering.isDone(nowNanos + BatchingPolicy.MOMENT_NANOS)).isTrue();
    }

    @Test
    void whereClientsDoNotComeBackItSoonWaitsHardlyEver() {
        assertThat(waits(1_000, 1)).isBetween(10, 30);
    }

    @Test
    void whereMostComeBackItAlwaysWaits() {
        assertThat(waits(1_000, MANY - 1)).isEqualTo(1_000);
    }

    @Test
    void itWaitsAlwaysAgainOnceItPays() {
        waits(1_000, 1);
        for (int i = 0; i < 65; i++) {
            gathering.answered(MANY, nowNanos);
            ask(MANY);
            gathering.isDone(nowNanos);
        }
        assertThat(waits(100, MANY - 1)).isEqualTo(100);
    }

    /** How many of so many entries waited, when this many clients come back within the moment. */
    private int waits(int entries, int comingBack) {
        int waits = 0;
        for (int i = 0; i < entries; i++) {
            gathering.answered(MANY, nowNanos);
            ask(comingBack);
            waits += gathering.isDone(nowNanos) ? 0 : 1;
            nowNanos += BatchingPolicy.MOMENT_NANOS;
            gathering.isDone(nowNanos);
        }
        return waits;
    }

    private void ask(int requests) {
        for (int i = 0; i < requests; i++) {
            gathering.asked();
        }
    }
}
