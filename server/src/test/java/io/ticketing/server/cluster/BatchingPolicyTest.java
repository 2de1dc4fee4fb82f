package io.ticketing.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class BatchingPolicyTest {
    private static final int MANY = 10;

    private final BatchingPolicy batching = new BatchingPolicy();
    private long nowNanos = 5;

    @Test
    void thereIsNoWaitBeforeTheFirstReplies() {
        assertThat(batching.isDone(nowNanos)).isTrue();
    }

    @Test
    void aFewAnswersAreNotWorthAWait() {
        batching.onReplies(BatchingPolicy.WORTHWHILE_ANSWERS - 1, 0, nowNanos);
        assertThat(batching.isDone(nowNanos)).isTrue();
    }

    @Test
    void theWaitEndsWhenRequestsMatchReplies() {
        batching.onReplies(MANY, 0, nowNanos);
        ask(MANY - 1);
        assertThat(batching.isDone(nowNanos)).isFalse();
        ask(1);
        assertThat(batching.isDone(nowNanos)).isTrue();
    }

    @Test
    void theWaitEndsAtItsTimeLimitHoweverFewRequestsCame() {
        batching.onReplies(MANY, 0, nowNanos);
        assertThat(batching.isDone(nowNanos + BatchingPolicy.MIN_LINGER_NANOS - 1))
                .isFalse();
        assertThat(batching.untilNanos()).isEqualTo(nowNanos + BatchingPolicy.MIN_LINGER_NANOS);
        assertThat(batching.isDone(nowNanos + BatchingPolicy.MIN_LINGER_NANOS)).isTrue();
    }

    @Test
    void theTimeLimitIsTheLastEntrysLatencyWithinBounds() {
        batching.onReplies(MANY, 2_000_000, nowNanos);
        assertThat(batching.untilNanos()).isEqualTo(nowNanos + 2_000_000);
        batching.onReplies(MANY, 300_000_000, nowNanos);
        assertThat(batching.untilNanos()).isEqualTo(nowNanos + BatchingPolicy.MAX_LINGER_NANOS);
    }

    @Test
    void thePolicyBacksOffIfClientsSendNoFurtherRequests() {
        assertThat(waits(1_000, 1)).isBetween(10, 30);
    }

    @Test
    void thePolicyAlwaysWaitsIfMostClientsSendAgain() {
        assertThat(waits(1_000, MANY - 1)).isEqualTo(1_000);
    }

    @Test
    void theBackOffEndsOnceAWaitSucceeds() {
        waits(1_000, 1);
        for (int i = 0; i < 65; i++) {
            batching.onReplies(MANY, 0, nowNanos);
            ask(MANY);
            batching.isDone(nowNanos);
        }
        assertThat(waits(100, MANY - 1)).isEqualTo(100);
    }

    /**
     * Simulates this many log entries, and returns how many of them the leader delayed to wait for more requests. After
     * each entry, {@code comingBack} clients send their next request in time.
     */
    private int waits(int entries, int comingBack) {
        int waits = 0;
        for (int i = 0; i < entries; i++) {
            batching.onReplies(MANY, 0, nowNanos);
            ask(comingBack);
            waits += batching.isDone(nowNanos) ? 0 : 1;
            nowNanos += BatchingPolicy.MIN_LINGER_NANOS;
            batching.isDone(nowNanos);
        }
        return waits;
    }

    private void ask(int requests) {
        for (int i = 0; i < requests; i++) {
            batching.onRequest();
        }
    }
}
