package io.ticketing.app.operations.analysis;

import static io.ticketing.app.operations.testing.Observed.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SleepDetectorTest {
    private final SleepDetector sleepDetector = new SleepDetector();

    @Test
    void afterASleepNothingIsJudgedUntilADeadConnectionIsKnownToBeDead() {
        long woke = 8 * 3_600 * SECOND;
        assertThat(sleepDetector.isAwake(0)).isTrue();
        assertThat(sleepDetector.isAwake(SECOND)).isTrue();

        assertThat(sleepDetector.isAwake(woke)).isFalse();
        assertThat(sleepDetector.isAwake(woke + 4 * SECOND)).isFalse();
        assertThat(sleepDetector.isAwake(woke + 5 * SECOND)).isTrue();
        assertThat(sleepDetector.isAwake(woke + 6 * SECOND)).isTrue();
    }

    @Test
    void aBusyMachineThatIsLateIsAwake() {
        assertThat(sleepDetector.isAwake(0)).isTrue();
        assertThat(sleepDetector.isAwake(4 * SECOND)).isTrue();
    }
}
