package io.ticketing.app.operations.analysis.findings.generator.mixed;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.settings.names.KeyUse;
import java.util.BitSet;
import org.junit.jupiter.api.Test;

class LastingHarmTest {
    private final ClientLog log = new ClientLog();

    @Test
    void failuresOfAFifthAreLastingHarmAfterAMinuteButOnlyForAMutex() {
        failOneIn(5);

        assertThat(harm(KeyUse.MUTEX).nextSetBit(0)).isEqualTo(60);
        assertThat(harm(KeyUse.JOB).stream()).isEmpty();
        assertThat(harm(KeyUse.MARKER).stream()).isEmpty();
    }

    @Test
    void failuresOfASixthAreNot() {
        failOneIn(6);

        assertThat(harm(KeyUse.MUTEX).stream()).isEmpty();
    }

    @Test
    void twoStuckThreadsAreHarmedUntilTheLastPeriodOfTheirWait() {
        request(9, 92);
        assertThat(harm(KeyUse.MUTEX).stream()).isEmpty();

        request(9, 92);
        assertThat(harm(KeyUse.MUTEX).stream()).containsExactly(70, 71, 72);
    }

    private void failOneIn(int count) {
        for (int i = 0; i < 800; i++) {
            request(i / 4.0, i / 4.0 + 0.1).hasFailed = i % count == 0;
        }
    }

    private Request request(double began, double ended) {
        Request request = new Request(began);
        request.ended = ended;
        log.requests().add(request);
        return request;
    }

    private BitSet harm(KeyUse use) {
        return LastingHarm.of(use, log, 1, 200);
    }
}
