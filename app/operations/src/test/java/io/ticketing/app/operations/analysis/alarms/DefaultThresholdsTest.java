package io.ticketing.app.operations.analysis.alarms;

import static io.ticketing.app.operations.testing.Observed.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.settings.AlarmSettings;
import io.ticketing.app.operations.settings.names.Expectation;
import io.ticketing.app.operations.settings.names.KeyUse;
import io.ticketing.app.operations.testing.Observed;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.MatrixRow;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DefaultThresholdsTest {
    private static final String KEY = "a:one";
    private static final int LEASE_SECONDS = 30;

    /** A server notices only at its next sweep that a key without waiters has expired. */
    private static final int SWEPT_SECONDS = LEASE_SECONDS + 4;

    private WatchedServer server = WatchedServer.diagnosed().single();
    private long token = 100;

    @BeforeEach
    void watchTheDefaults() {
        server.watch(AlarmSettings.DEFAULT.everywhere().toArray(String[]::new));
    }

    @Test
    void aDeclaredLeaderMayHaveAnyNumberOfStandbys() {
        server.declare("a:", Expectation.of(KeyUse.LEADER));
        queue(51);

        assertThat(pass(40)).isEmpty();
    }

    @Test
    void chosenThresholdsStayLiteral() {
        server.declare("a:", Expectation.of(KeyUse.LEADER));
        server.watch("wait>29s", "waiters>49", "expiries>9/min");
        queue(51);
        expire("a:", 11, true);

        assertThat(active()).containsExactlyInAnyOrder("wait>29s", "waiters>49", "expiries>9/min");
    }

    @Test
    void aThresholdOfWatchIsChosenEvenIfItEqualsADefault() {
        server = new WatchedServer().single();
        server.declare("a:", Expectation.of(KeyUse.LEADER));
        server.watch("wait>30s");
        queue(2);
        pass(31);

        assertThat(active()).containsExactly("wait>30s");
    }

    @Test
    void anAlarmEndsWhenALeaderIsInferredAndReturnsWithACrowd() {
        long leaseEndsNanos = server.now + LEASE_SECONDS * SECOND;
        server.change(held(10, leaseEndsNanos, server.now - 60 * SECOND));
        pass(23);
        assertThat(active()).containsExactly("wait>30s");

        pass(13);
        assertThat(active()).isEmpty();

        server.change(held(11, leaseEndsNanos, server.now - 96 * SECOND));
        pass(1);
        assertThat(active()).containsExactly("wait>30s");
    }

    @Test
    void theEndedWaitOfAStandbyIsLeftOutToo() {
        server.declare("a:", Expectation.of(KeyUse.LEADER));
        server.script().handed(MatrixRow.R1, 1, 11, 10, 90_000, KEY).handed(MatrixRow.R1, 2, 13, 12, 90_000, "b");
        server.seen(0);

        assertThat(pass(1)).extracting(Alarm::about).containsExactly(new AlarmSubject.OfKey(Key.of("b")));
    }

    @ParameterizedTest
    @CsvSource({"120, 120", "5, 30"})
    void aDeclaredLongestHoldCanOnlyRaiseTheLimitOnWaits(int holdSeconds, int limitSeconds) {
        server.declare("a:", Expectation.ofHold(Duration.ofSeconds(holdSeconds)));
        queue(2);
        assertThat(pass(limitSeconds)).isEmpty();
        ClockMapping reached = server.moment();

        assertThat(pass(1)).extracting(Alarm::start).containsExactly(reached);
    }

    @ParameterizedTest
    @CsvSource({"MARKER, 0", "LEADER, 0", "JOB, 0", "MUTEX, 1"})
    void theDeclaredUseDecidesWhetherExpiriesCount(KeyUse use, int alarms) {
        server.declare("a:", Expectation.of(use));

        assertThat(expire("a:", 11, use == KeyUse.MUTEX)).hasSize(alarms);
    }

    @Test
    void inferredMarkersAreLeftOutOfTheCountOfOtherExpiries() {
        assertThat(expire("a:", 40, true)).isEmpty();

        assertThat(expire("b:", 11, false)).extracting(Alarm::worst).containsExactly(11.0);
    }

    @Test
    void theExpiriesOfAJobThatIsUsuallyReleasedCount() {
        for (int run = 0; run < 20; run++) {
            token++;
            server.script()
                    .tried(1, "a:" + run)
                    .granted(1, token, "a:" + run)
                    .released(MatrixRow.R2, 1, token, 0, "a:" + run);
        }

        assertThat(expire("a:", 11, true)).hasSize(1);
    }

    @Test
    void aDeclarationAlsoAppliesToEarlierExpiries() {
        assertThat(expire("a:", 11, false)).hasSize(1);
        server.declare("a:", Expectation.of(KeyUse.MARKER));
        ClockMapping declared = server.moment();

        assertThat(pass(10)).extracting(alarm -> alarm.end().orElseThrow()).containsExactly(declared);
    }

    private void queue(int waiters) {
        server.change(held(waiters, server.now + 600 * SECOND, server.now));
    }

    private static ReportedKey held(int waiters, long leaseEndsNanos, long sinceNanos) {
        return Observed.held(
                KEY,
                5,
                leaseEndsNanos,
                LongStream.range(0, waiters)
                        .mapToObj(owner -> Observed.waiter(owner, sinceNanos))
                        .toList());
    }

    private List<Alarm> expire(String prefix, int count, boolean areTried) {
        for (int id = 1; id <= count; id++) {
            if (areTried) {
                server.script().tried(1, prefix + id);
            }
            server.script().granted(1, token + id, prefix + id);
        }
        server.seen(0);
        pass(SWEPT_SECONDS);
        for (int id = 1; id <= count; id++) {
            server.script().expired(1, token + id, SWEPT_SECONDS * 1_000L, prefix + id);
        }
        token += count;
        server.seen(0);
        return pass(1);
    }

    /** The server reports each second, because the diagnosis learns nothing from a silent one. */
    private List<Alarm> pass(int seconds) {
        List<Alarm> news = new ArrayList<>();
        for (int second = 0; second < seconds; second++) {
            server.change();
            news.addAll(server.evaluateFor(1));
        }
        return news;
    }

    private List<String> active() {
        return server.analysis.alarms().current().stream()
                .map(alarm -> alarm.threshold().text())
                .toList();
    }
}
