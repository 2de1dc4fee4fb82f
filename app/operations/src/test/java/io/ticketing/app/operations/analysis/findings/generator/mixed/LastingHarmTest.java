package io.ticketing.app.operations.analysis.findings.generator.mixed;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.settings.names.KeyUse;
import io.ticketing.protocol.Key;
import java.util.BitSet;
import java.util.List;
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

    @Test
    void oneKeyIsHarmedHoweverSmallItsShareIs() {
        for (int i = 0; i < 800; i++) {
            request(i / 4.0, i / 4.0 + 0.1);
        }
        for (int second = 0; second < 200; second += 5) {
            request("small", second, second + 0.1).hasFailed = true;
        }

        assertThat(harm(KeyUse.MUTEX).nextSetBit(0)).isEqualTo(60);
    }

    @Test
    void failuresInAnOutageAndItsBacklogAreNotTheApplications() {
        for (int second = 40; second < 160; second++) {
            request(second, second + 0.1).hasFailed = true;
        }

        assertThat(harm(KeyUse.MUTEX).stream()).isNotEmpty();
        assertThat(harmWith(new Outage(40, 60)).stream()).isEmpty();
    }

    @Test
    void harmThatOutlastsAnOutageIsLastingAgainOnePeriodAfterTheBacklog() {
        failOneIn(5);

        BitSet harm = harmWith(new Outage(100, 15));
        assertThat(harm.nextClearBit(60)).isEqualTo(81);
        assertThat(harm.nextSetBit(81)).isEqualTo(150);
    }

    private BitSet harmWith(Outage outage) {
        return LastingHarm.of(KeyUse.MUTEX, log, 1, outage, 200);
    }

    private void failOneIn(int count) {
        for (int i = 0; i < 800; i++) {
            request(i / 4.0, i / 4.0 + 0.1).hasFailed = i % count == 0;
        }
    }

    private Request request(double began, double ended) {
        return request("busy", began, ended);
    }

    private Request request(String key, double began, double ended) {
        Request request = new Request(List.of(Key.of(key)), began);
        request.ended = ended;
        log.requests().add(request);
        return request;
    }

    private BitSet harm(KeyUse use) {
        return LastingHarm.of(use, log, 1, Outage.NONE, 200);
    }
}
