package io.ticketing.app.operations.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.statistics.pattern.LeaseFit;
import io.ticketing.app.operations.analysis.statistics.pattern.PatternSummary;
import io.ticketing.app.operations.testing.EventScript;
import io.ticketing.app.operations.testing.Observed;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.MatrixRow;
import java.util.List;
import org.junit.jupiter.api.Test;

class PatternStatisticsTest {
    private static final long SECOND = 1_000_000_000L;

    /** Every grant that this event builder creates has a lease of 30 s. */
    private final EventScript script = new EventScript(7_200 * SECOND);

    private final FedInsight insight = new FedInsight();
    private long token;

    @Test
    void keysAreCountedByPatternWithTheirClientsAndHolds() {
        for (int order = 0; order < 10; order++) {
            work(1 + order % 2, "order:" + order, 2);
        }
        insight.accept(TestChanges.snapshot(Observed.held("order:77", 99, script.now + SECOND)), script.now);

        assertThat(figures("order:*"))
                .returns(1, PatternSummary::held)
                .returns(2, PatternSummary::clients)
                .returns(0.5, PatternSummary::grantsPerSecond)
                .returns(0L, PatternSummary::waitP99)
                .returns(2 * SECOND, PatternSummary::holdP99)
                .returns(30 * SECOND, PatternSummary::longestLease)
                .returns(LeaseFit.FITS, PatternSummary::fit);
    }

    @Test
    void aHoldThatUsesMostOfItsLeaseMakesItTight() {
        List.of(1, 2, 26).forEach(seconds -> work(1, "job", seconds));

        assertThat(figures("job"))
                .returns(LeaseFit.TIGHT, PatternSummary::fit)
                .returns(39, PatternSummary::suggestedLeaseSeconds);
    }

    @Test
    void aReleaseAfterTheExpiryCountsWithItsWholeWorkAndShowsOnTheTimeLine() {
        script.granted(1, 5, "job")
                .after(30 * SECOND)
                .expired(1, 5, 30_000, "job")
                .granted(2, 6, "job");
        script.after(10 * SECOND).notCurrent(1, 5, "job");

        assertThat(figures("job"))
                .returns(LeaseFit.TOO_SHORT, PatternSummary::fit)
                .returns(1L, PatternSummary::overlaps)
                .returns(10 * SECOND, PatternSummary::longestOverrun)
                .returns(60, PatternSummary::suggestedLeaseSeconds);
        assertThat(insight.snapshot(InsightQuery.DEFAULT.withFocus(new Subject.OfKey(Key.of("job"))), script.now)
                        .timeline()
                        .spans()
                        .getFirst()
                        .lateReleaseNanos())
                .hasValue(script.now);
    }

    @Test
    void anOperatorsReleaseOfAnExpiredTokenIsNoLateRelease() {
        script.granted(1, 5, "job")
                .after(30 * SECOND)
                .expired(1, 5, 30_000, "job")
                .after(SECOND)
                .notCurrent(9, 5, "job");

        assertThat(figures("job"))
                .returns(0L, PatternSummary::lateReleases)
                .returns(LeaseFit.LEFT_TO_EXPIRE, PatternSummary::fit);
    }

    @Test
    void patternsThatTurnOutToBeOneKeepAllTheirCounts() {
        for (char first = 'g'; first < 'o'; first++) {
            for (char second = 'p'; second < 'u'; second++) {
                work(1, "user:" + first + second, 1);
            }
        }

        assertThat(figures("user:*").grants()).isEqualTo(40);
        assertThat(insight.snapshot(InsightQuery.DEFAULT, script.now).patterns())
                .hasSize(1);
    }

    private void work(long who, String key, int seconds) {
        script.granted(who, ++token, key)
                .after(seconds * SECOND)
                .released(MatrixRow.R2, who, token, seconds * 1_000L, key);
    }

    private PatternSummary figures(String pattern) {
        insight.accept(TestChanges.events(script.take()), script.now);
        return insight.snapshot(InsightQuery.DEFAULT, script.now).patterns().stream()
                .filter(summary -> summary.pattern().text().equals(pattern))
                .findFirst()
                .orElseThrow();
    }
}
