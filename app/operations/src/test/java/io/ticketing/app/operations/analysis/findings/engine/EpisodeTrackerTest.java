package io.ticketing.app.operations.analysis.findings.engine;

import static io.ticketing.app.operations.analysis.findings.FindingKind.HANGING_HOLDER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.within;

import io.ticketing.app.operations.analysis.findings.Diagnosis;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.FindingMessage;
import io.ticketing.app.operations.analysis.findings.NextStep;
import io.ticketing.app.operations.analysis.findings.Occurrence;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.findings.checks.Check;
import io.ticketing.app.operations.analysis.findings.checks.Symptom;
import io.ticketing.app.operations.analysis.findings.generator.Actor;
import io.ticketing.app.operations.analysis.findings.generator.Findings;
import io.ticketing.app.operations.analysis.findings.generator.Scene;
import io.ticketing.app.operations.analysis.incidents.Incident;
import io.ticketing.protocol.Key;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EpisodeTrackerTest {
    private final Scene scene = new Scene();
    private final Actor holder = scene.usuallyHeld("ledger", 0.1);

    /** Hangs for 15 seconds, in which one request times out. */
    private void hang() {
        hang(1);
    }

    private void hang(int timeouts) {
        holder.hold("ledger", 15);
        scene.run(1);
        scene.clients(timeouts).forEach(client -> client.waiting(12).take("ledger"));
        scene.run(14);
    }

    @Test
    void anEndedFindingIsToldInThePastAtItsWorstAndOffersNothing() {
        holder.hold("ledger", 40);
        scene.run(1);
        scene.queue(3, "ledger");
        scene.clients(9).forEach(client -> client.waiting(20).take("ledger"));
        scene.run(50);
        Findings findings = scene.findings().assertCalm();
        assertThat(findings.text(HANGING_HOLDER))
                .startsWith("10.0.3.1 held ledger")
                .contains("At the worst moment, 12 clients were blocked", "9 failed")
                .endsWith("needs no action now.");
        assertThat(findings.evidence(HANGING_HOLDER, "waiting")).isEqualTo(12);
    }

    @ParameterizedTest
    @CsvSource({"285, 1", "295, 2"})
    void troubleThatIsFoundAgainWithinFiveMinutesIsOneFinding(int pause, int findings) {
        scene.times(2, pause, _ -> hang());
        assertThat(scene.findings().endedKinds()).hasSize(findings).containsOnly(HANGING_HOLDER);
    }

    @Test
    void timeThatWasNotObservedDoesNotShowThatAnIncidentHasStayedAway() {
        scene.times(8, 30, _ -> hang(3));
        scene.restart(600);
        scene.run(630);

        assertThat(scene.incidents()).extracting(Incident::subject).contains("ledger");
    }

    @Test
    void aWarningStaysWhileTheWaitersOfAFormerLeaderMayStillAskAgain() {
        Scene cluster = Scene.ofCluster();
        cluster.usuallyHeld("ledger", 0.1).hold("ledger", 20);
        cluster.run(1);
        List<Actor> waiters = cluster.clients(40);
        waiters.forEach(waiter -> waiter.hold("ledger", 0.2));
        cluster.run(21);
        assertThat(cluster.findings().only(HANGING_HOLDER).isPaused()).isTrue();

        cluster.failOver(0.5);
        cluster.run(0.2);
        waiters.forEach(Actor::reconnect);
        cluster.times(20, 0.1, _ -> cluster.findings().assertWarnings(HANGING_HOLDER));
        cluster.run(3);
        cluster.findings().assertCalm();
    }

    @Test
    void troubleThatComesBackEndsInBetweenUnlessItIsAnIncident() {
        scene.times(2, 30, _ -> hang());
        Findings findings = scene.findings().assertCalm();
        assertThat(findings.evidence(HANGING_HOLDER, "occurrences")).isEqualTo(2);
        assertThat(findings.evidence(HANGING_HOLDER, "failures")).isEqualTo(2);

        scene.times(6, 30, _ -> hang(3));
        assertThat(scene.incidents()).hasSize(1);
        scene.findings().assertWarnings(FindingKind.SLOWDOWN).assertOffers();
    }

    @Test
    void aFindingTellsItsPresentOccurrenceAndListsTheEarlierOnes() {
        hang();
        scene.run(60);
        holder.hold("ledger", 60);
        scene.run(1);
        scene.client().waiting(12).take("ledger");
        scene.run(14);

        Findings findings = scene.findings();
        Finding finding = findings.only(HANGING_HOLDER);
        assertThat(finding.earlier()).singleElement().satisfies(earlier -> {
            assertThat(earlier.keys()).containsExactly(Key.of("ledger"));
            assertThat(seconds(finding.sinceNanos() - earlier.sinceNanos())).isCloseTo(75, within(2.0));
            assertThat(seconds(finding.sinceNanos() - earlier.untilNanos())).isCloseTo(61, within(3.0));
        });
        assertThat(findings.text(HANGING_HOLDER))
                .containsPattern("and 1 has failed. This has happened 2 times, earlier from .+ to .+ \\(ledger\\)\\.")
                .contains("of waiting and 2 failed requests.");
    }

    private static double seconds(long nanos) {
        return nanos / (double) Check.SECOND;
    }

    @Test
    void allOccurrencesAreCountedButOnlyTheNewestAreListed() {
        scene.times(Finding.MAX_EARLIER + 3, 90, _ -> hang());

        Findings findings = scene.findings();
        assertThat(findings.only(HANGING_HOLDER).earlier())
                .hasSize(Finding.MAX_EARLIER)
                .isSortedAccordingTo(
                        Comparator.comparingLong(Occurrence::sinceNanos).reversed());
        assertThat(findings.text(HANGING_HOLDER)).contains("23 times", "and 19 more.");
    }

    @Test
    void aWarningThatPausesStandsAfterACheaperOneThatIsHappening() {
        Actor other = scene.usuallyHeld("stock", 0.1);
        holder.hold("ledger", 13);
        other.hold("stock", 60);
        scene.run(1);
        scene.queue(80, "ledger");
        scene.client().waiting(12).take("stock");
        scene.run(15);

        assertThat(scene.assess().diagnosis().active())
                .extracting(Finding::subject, Finding::severity, Finding::isPaused)
                .containsExactly(tuple("stock", Severity.WARNING, false), tuple("ledger", Severity.WARNING, true));
    }

    @Test
    void aLongHoldThatJoinsAWarningHasNotEnded() {
        scene.usuallyHeld("order:1", 0.1).take("order:2");
        scene.run(1);
        scene.queue(1, "order:2");
        scene.run(10);
        scene.client().take("order:3");
        scene.run(1);
        scene.queue(1, "order:3");
        scene.run(14);
        assertThat(scene.assess().diagnosis().active())
                .extracting(Finding::severity)
                .containsExactly(Severity.WARNING, Severity.NOTICE);

        scene.run(10);

        assertThat(scene.findings().evidence(HANGING_HOLDER, "keys")).isEqualTo(2);
    }

    @Test
    void aHangThatEndsDuringASlowdownOfItsPatternStaysListed() {
        List<Actor> clients = scene.clients(6);
        scene.times(6, 0.2, id -> clients.get(id).repeat("order:" + id % 2, 0.05, 1));
        scene.run(60);
        clients.forEach(Actor::stop);
        scene.times(6, 0, id -> clients.get(id).repeat("order:" + id % 2, 1, 1));
        scene.run(60);
        scene.client().hold("order:7", 40);
        scene.run(1);
        scene.queue(3, "order:7");
        scene.run(35);
        scene.findings().assertWarnings(FindingKind.SLOWDOWN, HANGING_HOLDER);

        scene.run(20);

        assertThat(scene.findings().assertWarnings(FindingKind.SLOWDOWN).endedKinds())
                .containsExactly(HANGING_HOLDER);
    }

    @Test
    void criticalTroubleThatPausesIsAWarningInThePastTense() {
        Symptom symptom = new Symptom(FindingKind.CAPACITY, "", Severity.CRITICAL, 0)
                .addSentence("down.last")
                .withAdvice(new NextStep.ShowKeys(), "hot.advice");
        Episode episode = new Episode(1, 0, symptom, 0);
        episode.checked(5 * Check.SECOND);
        assertThat(episode.asActive(true).severity()).isEqualTo(Severity.CRITICAL);

        episode.checked(6 * Check.SECOND);
        assertThat(episode.asActive(true).severity()).isEqualTo(Severity.WARNING);
        assertThat(episode.asActive(true).summary())
                .extracting(FindingMessage::name)
                .containsExactly("down.last.past");
    }

    @Test
    void anEndedFindingIsKeptForAnHour() {
        hang();
        scene.run(3_595);
        assertThat(scene.findings().endedKinds()).containsExactly(HANGING_HOLDER);
        scene.run(10);
        assertThat(scene.findings().endedKinds()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"100, 0", "101, 1"})
    void atMostAHundredFindingsAreListed(int holders, int leftOut) {
        List<Actor> clients = scene.clients(holders);
        scene.times(holders, 0, id -> clients.get(id).leasing(3_600).take("order:" + id));
        scene.run(5);
        scene.times(holders, 12, id -> clients.get(id).crash());
        scene.run(10);
        Diagnosis diagnosis = scene.assess().diagnosis();
        assertThat(diagnosis.active()).hasSize(100);
        assertThat(diagnosis.leftOut()).isEqualTo(leftOut);
    }
}
