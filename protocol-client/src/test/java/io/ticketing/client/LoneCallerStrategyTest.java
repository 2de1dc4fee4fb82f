package io.ticketing.client;

import static io.netty.channel.SelectStrategy.SELECT;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class LoneCallerStrategyTest {
    private final AtomicLong nanos = new AtomicLong();
    private final LoneCallerStrategy strategy = new LoneCallerStrategy(() -> nanos.addAndGet(10_000));
    private final Deque<Integer> selections = new ArrayDeque<>();

    private CompletableFuture<Boolean> request() {
        CompletableFuture<Boolean> outcome = new CompletableFuture<>();
        strategy.track(outcome);
        return outcome;
    }

    private int decide() throws Exception {
        return strategy.calculateStrategy(() -> selections.isEmpty() ? 0 : selections.remove(), false);
    }

    @Test
    void aReplyIsReportedWithTheSelectionThatFoundIt() throws Exception {
        request().complete(true);
        var _ = request();
        selections.addAll(List.of(0, 0, 1, 0));

        assertThat(decide()).isOne();
        assertThat(selections).containsExactly(0);
    }

    /** Without a selection, Netty would process the channels of the previous one again, fail, and pause for a second. */
    @Test
    void aNewTaskIsReportedWithAFreshSelection() throws Exception {
        strategy.watchTasks(() -> true);
        request().complete(true);
        selections.addAll(List.of(2, 3));

        CompletableFuture<Boolean> second = request();
        assertThat(decide()).isEqualTo(2);
        second.complete(true);
        assertThat(decide()).isEqualTo(3);
    }

    @Test
    void anIdleLoopPollsOnlyOnceAfterItsLastRequest() throws Exception {
        request().complete(true);
        request().complete(true);
        assertThat(decide()).isEqualTo(SELECT);
        long afterOnePoll = nanos.get();

        for (int tick = 0; tick < 1_000; tick++) {
            assertThat(decide()).isEqualTo(SELECT);
        }
        assertThat(nanos).hasPositiveValue().hasValue(afterOnePoll);
    }

    @Test
    void burstsOfRequestsAreNeverPolledFor() throws Exception {
        for (int burst = 0; burst < 3; burst++) {
            CompletableFuture<Boolean> first = request();
            assertThat(decide()).isEqualTo(SELECT);
            request().complete(true);
            first.complete(true);
            assertThat(decide()).isEqualTo(SELECT);
        }
        assertThat(nanos).hasValue(0);
    }
}
