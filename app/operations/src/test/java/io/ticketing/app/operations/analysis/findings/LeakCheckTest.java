package io.ticketing.app.operations.analysis.findings;

import static io.ticketing.app.operations.analysis.findings.FindingKind.LEAK;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.findings.generator.Actor;
import io.ticketing.app.operations.analysis.findings.generator.Scene;
import io.ticketing.app.operations.settings.names.KeyUse;
import io.ticketing.app.operations.settings.names.NameTable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LeakCheckTest {
    private Scene scene = new Scene();
    private int keys;

    private void leak(Actor client, int count, double everySeconds) {
        scene.times(count, everySeconds, _ -> client.take("session:" + keys++));
    }

    @ParameterizedTest
    @CsvSource({
        "40, 1, 600,",
        "55, 1, 600, WARNING",
        "60, 1, 99,",
        "60, 1, 100, WARNING",
        "20, 4, 600,",
        "32, 2.5, 600, WARNING"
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
    void keysThatLookLikeMarkersLeakIfTheyAreDeclaredAsMutexes() {
        scene.declare("session:*", KeyUse.MUTEX);
        leak(scene.client().trying(), 70, 1);
        scene.findings().assertWarnings(LEAK);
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
        leak(client, 70, 1);
        scene.findings().assertWarnings(LEAK);
        scene.declare("session:*", KeyUse.MARKER);
        leak(client, 15, 1);
        scene.findings().assertCalm();
    }

    @ParameterizedTest
    @CsvSource({"0, 0, Too many markers", "0, 60, Too many markers", "5, 0, Leak"})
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
}
