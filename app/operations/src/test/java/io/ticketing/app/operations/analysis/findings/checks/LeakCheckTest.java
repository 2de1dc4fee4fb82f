package io.ticketing.app.operations.analysis.findings.checks;

import static io.ticketing.app.operations.analysis.findings.FindingKind.LEAK;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.findings.Diagnosis;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingFormatter;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.findings.generator.Actor;
import io.ticketing.app.operations.analysis.findings.generator.Scene;
import io.ticketing.app.operations.settings.names.KeyUse;
import io.ticketing.app.operations.settings.names.NameTable;
import java.util.Random;
import java.util.function.IntToDoubleFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LeakCheckTest {
    private Scene scene = new Scene();
    private int keys;

    private void leak(Actor client, int count, double everySeconds) {
        scene.times(count, everySeconds, _ -> client.take("session:" + keys++));
    }

    /** Starts a hold each second, whose length depends on its number. */
    private void work(Actor client, int count, IntToDoubleFunction seconds) {
        scene.times(count, 1, round -> client.hold("session:" + keys++, seconds.applyAsDouble(round)));
    }

    private void assertNeverAWarning() {
        Diagnosis diagnosis = scene.assess().diagnosis();
        assertThat(Stream.concat(diagnosis.active().stream(), diagnosis.ended().stream()))
                .as("%s", scene.findings())
                .allMatch(finding -> finding.severity() == Severity.NOTICE);
    }

    @ParameterizedTest
    @CsvSource({
        "40, 1, 600,",
        "55, 1, 600, NOTICE",
        "60, 1, 99,",
        "60, 1, 100, NOTICE",
        "20, 4, 600,",
        "32, 2.5, 600, NOTICE"
    })
    void fifteenKeysWithLongLeasesMustPileUpOverFiftySeconds(int count, double every, int lease, Severity expected) {
        leak(scene.client().leasing(lease), count, every);
        scene.findings().assertSeverity(LEAK, expected).assertOffers();
    }

    @Test
    void manyKeysAtOnceAreNoLeak() {
        scene.run(30);
        leak(scene.client(), 100, 0.05);
        scene.run(30);
        scene.findings().assertCalm();
    }

    @ParameterizedTest
    @CsvSource({"7300,", "7100, NOTICE", "3750, NOTICE", "3550, WARNING"})
    void markersMatterOnlyIfTheyWillReachTheLimitAndAreUrgentAnHourBefore(int limit, Severity expected) {
        scene = Scene.withLimits(limit, 100);
        leak(scene.client().trying().leasing(7_200), 70, 1);
        scene.findings().assertSeverity(LEAK, expected).assertOffers();
    }

    @Test
    void keysThatLookLikeMarkersAreReportedIfTheyAreDeclaredAsMutexes() {
        scene.declare("session:*", KeyUse.MUTEX);
        leak(scene.client().trying(), 70, 1);
        scene.findings().assertSeverity(LEAK, Severity.NOTICE);
    }

    @ParameterizedTest
    @CsvSource({"1000, levelsOffAt", "500, secondsToLimit"})
    void theEvidenceKeepsItsReleasedNames(int limit, String forecast) {
        scene = Scene.withLimits(limit, 100);
        leak(scene.client(), 70, 1);
        scene.findings()
                .assertEvidence(LEAK, "held", "growthPerSecond", "grants", "releases", "leaseSeconds", forecast);
    }

    @Test
    void declaringMarkersQuietsIt() {
        Actor client = scene.client();
        work(client, 30, _ -> 0.1);
        leak(client, 70, 1);
        scene.findings().assertWarnings(LEAK);
        scene.declare("session:*", KeyUse.MARKER);
        leak(client, 15, 1);
        scene.findings().assertCalm();
    }

    @ParameterizedTest
    @CsvSource({"0, 0, Too many markers", "0, 60, Too many markers", "5, 0, More keys held"})
    void theTitleFitsTheUseAndTheDateIsWithinTheObservation(int wait, int quiet, String title) {
        scene = Scene.withLimits(500, 100);
        scene.runUnobserved(2);
        leak(scene.client().waiting(wait), 70, 1);
        scene.run(quiet);
        Finding finding = scene.findings().only(LEAK);
        assertThat(new FindingFormatter(NameTable.EMPTY, scene.assess().at()).title(finding))
                .isEqualTo(title);
        assertThat(finding.sinceNanos())
                .isEqualTo(scene.assess().diagnosis().scope().fromNanos());
    }

    @ParameterizedTest
    @CsvSource({"60, 140, 180", "600, 600, 3600", "1, 600, 3600"})
    @Tag("exhaustive")
    void theWarmUpOfLongHoldsIsNeverAWarning(int shortest, int longest, int lease) {
        Random random = new Random(1);
        work(scene.client().leasing(lease), longest + 120, _ -> random.nextInt(shortest, longest + 1));
        assertNeverAWarning();
        scene.findings().assertSeverity(LEAK, null);
    }

    @ParameterizedTest
    @CsvSource({"2", "10"})
    @Tag("exhaustive")
    void longHoldsAmongShortOnesAreNoWarningIfTheyWereThereFromTheStart(int oneIn) {
        work(scene.client().leasing(3_600), 700, round -> round % oneIn == 0 ? 600 : 0.1);
        assertNeverAWarning();
    }

    @Test
    void aSecondWarmUpIsNotReported() {
        Actor client = scene.client().leasing(3_600);
        work(client, 30, _ -> 300);
        scene.run(700);
        work(client, 100, _ -> 300);
        scene.findings().assertSeverity(LEAK, null);
    }

    @Test
    void longHoldsUnderANewLeaseAreNotJudgedByTheShortOnes() {
        work(scene.client().leasing(30), 60, _ -> 0.1);
        work(scene.client().leasing(3_600), 100, _ -> 600);
        assertNeverAWarning();
    }

    @Test
    void keysThatUsedToBeReleasedStayALeakAndItsHostIsNamed() {
        work(scene.client().leasing(3_600), 30, _ -> 0.1);
        Actor forgetful = scene.client().leasing(3_600);
        leak(forgetful, 60, 1);
        scene.findings().assertWarnings(LEAK);
        leak(forgetful, 500, 1);
        assertThat(scene.findings().assertWarnings(LEAK).text(LEAK))
                .contains("10.0.3.2 took most")
                .doesNotContain("10.0.3.1");
    }

    @ParameterizedTest
    @CsvSource({"10, WARNING", "300,"})
    void aDeclaredLongestHoldDecides(int seconds, Severity expected) {
        scene.declareHold("session:*", seconds);
        leak(scene.client(), 70, 1);
        scene.findings().assertSeverity(LEAK, expected);
    }

    @ParameterizedTest
    @CsvSource({"90, NOTICE", "110, WARNING"})
    void anyGrowthIsAWarningHalfwayToTheLimit(int count, Severity expected) {
        scene = Scene.withLimits(200, 100);
        leak(scene.client(), count, 1);
        scene.findings().assertSeverity(LEAK, expected);
    }

    @Test
    void aBusyProgramNeedsOnlyAQuarterOfAMinuteOfReleasesBeforeItsLeak() {
        Actor client = scene.client().leasing(3_600);
        scene.times(150, 0.1, _ -> client.hold("session:" + keys++, 0.001));
        leak(client, 600, 0.1);
        scene.findings().assertWarnings(LEAK);
    }

    @ParameterizedTest
    @CsvSource({"70, true", "85, false"})
    void aReleaseOfAHoldAcrossAnOutageIsNotDenied(int seconds, boolean isNoneSeen) {
        Actor early = scene.client();
        early.take("session:" + keys++);
        scene.run(2);
        scene.restart(3);
        scene.run(10);
        Actor client = scene.client();
        scene.times(seconds, 1, round -> {
            client.take("session:" + keys++);
            if (round == 75) {
                early.release();
            }
        });

        assertThat(scene.findings().text(LEAK).contains("No release")).isEqualTo(isNoneSeen);
    }
}
