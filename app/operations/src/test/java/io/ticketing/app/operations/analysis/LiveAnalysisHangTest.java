package io.ticketing.app.operations.analysis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.operations.analysis.alarms.AlarmsSnapshot;
import io.ticketing.app.operations.state.Store;
import java.time.Instant;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Each test begins with a thread that is stuck in computing its results, where it reads the wall clock. */
class LiveAnalysisHangTest {
    private final AtomicLong nowNanos = new AtomicLong();
    private final Semaphore clockReadings = new Semaphore(0);
    private final LiveAnalysis live = new LiveAnalysis(Store.onCallingThread(nowNanos::get), nowNanos::get, () -> {
        clockReadings.acquireUninterruptibly();
        return Instant.EPOCH;
    });

    @BeforeEach
    void hang() {
        await().until(clockReadings::hasQueuedThreads);
    }

    @AfterEach
    void close() {
        live.close();
        clockReadings.release(1_000_000);
    }

    @Test
    void aThreadThatHangsHasNoResultsUntilItReturns() {
        watch(30);
        assertThat(live.insights().newest()).isNotSameAs(InsightSnapshot.STOPPED);

        watch(1);
        assertThat(live.insights().newest()).isSameAs(InsightSnapshot.STOPPED);
        assertThat(live.alarms().newest()).isSameAs(AlarmsSnapshot.NONE);

        // The results began 31 s ago, but they are the newest that can be had.
        clockReadings.release(1_000_000);
        await().until(() -> !live.insights().newest().equals(InsightSnapshot.STOPPED));
    }

    @Test
    void aSleepOfTheMachineIsNoHang() {
        nowNanos.addAndGet(TimeUnit.HOURS.toNanos(1));

        assertThat(live.insights().newest()).isNotSameAs(InsightSnapshot.STOPPED);
    }

    private void watch(int seconds) {
        for (int second = 0; second < seconds; second++) {
            nowNanos.addAndGet(TimeUnit.SECONDS.toNanos(1));
            var _ = live.insights().newest();
        }
    }
}
