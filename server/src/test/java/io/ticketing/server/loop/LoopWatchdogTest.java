package io.ticketing.server.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.server.loop.LoopWatchdog.Verdict;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class LoopWatchdogTest {
    private final ManualLoopThread loop = new ManualLoopThread();
    private final LoopWatchdog watchdog = new LoopWatchdog(loop);

    private Verdict afterSilence(int seconds, Duration flush) {
        for (int i = 1; i < 4 * seconds; i++) {
            watchdog.check(flush);
        }
        return watchdog.check(flush);
    }

    @Test
    void aSilentThreadHangsAfterTenSecondsAndIsLostAfterThirty() {
        assertThat(afterSilence(10, Duration.ZERO)).isEqualTo(Verdict.RUNNING);
        assertThat(afterSilence(1, Duration.ZERO)).isEqualTo(Verdict.HUNG);
        assertThat(afterSilence(19, Duration.ZERO)).isEqualTo(Verdict.HUNG);
        assertThat(afterSilence(1, Duration.ZERO)).isEqualTo(Verdict.LOST);
    }

    @Test
    void oneAnswerEndsAHang() {
        assertThat(afterSilence(29, Duration.ZERO)).isEqualTo(Verdict.HUNG);

        loop.runTasks();

        assertThat(afterSilence(10, Duration.ZERO)).isEqualTo(Verdict.RUNNING);
    }

    @Test
    void theTimeInWhichTheDiskHangsDoesNotCount() {
        assertThat(afterSilence(600, Duration.ofSeconds(2))).isEqualTo(Verdict.RUNNING);
        assertThat(afterSilence(9, Duration.ZERO)).isEqualTo(Verdict.RUNNING);
    }

    @Test
    void aMerelySluggishDiskHidesNoHang() {
        assertThat(afterSilence(11, Duration.ofMillis(500))).isEqualTo(Verdict.HUNG);
    }
}
