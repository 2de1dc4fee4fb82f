package io.ticketing.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

class PolledFutureTest {
    /** Only a poll reads this clock, and so completes the future. */
    private final CompletableFuture<String> future = new PolledFuture<>(new BriefPolling(() -> {
        this.future.complete("polled");
        return 0;
    }));

    private String joinedBy(Thread.Builder threads) throws Exception {
        FutureTask<String> waiter = new FutureTask<>(future.thenApply(text -> text)::join);
        Thread thread = threads.start(waiter);
        await().until(() -> waiter.isDone() || thread.getState() == Thread.State.WAITING);
        future.complete("slept");
        return waiter.get();
    }

    @Test
    void aPlatformThreadPollsEvenForADependentStage() throws Exception {
        assertThat(joinedBy(Thread.ofPlatform())).isEqualTo("polled");
    }

    @Test
    void aVirtualThreadSleepsAtOnce() throws Exception {
        assertThat(joinedBy(Thread.ofVirtual())).isEqualTo("slept");
    }
}
