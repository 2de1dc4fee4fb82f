package io.ticketing.app.operations.analysis.incidents;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.Measure;
import io.ticketing.app.operations.analysis.findings.generator.Actor;
import io.ticketing.app.operations.analysis.findings.generator.Scene;
import io.ticketing.protocol.Key;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FailuresTest extends IncidentScene {
    private final Actor holder = scene.client();
    private final List<Actor> clients = scene.clients(20);
    private int turn;

    /** Plays slices of 10 s, each with some requests that are granted and some that time out. */
    private void play(
            int slices, int grants, int failures, Supplier<String> failingKey, Supplier<Actor> failingClient) {
        for (int slice = 0; slice < slices; slice++) {
            for (int failure = 0; failure < failures; failure++) {
                String key = failingKey.get();
                holder.hold(key, 1.5);
                scene.run(0.1);
                failingClient.get().waiting(1).hold(key, 0.01);
            }
            for (int grant = 0; grant < grants; grant++) {
                anyClient().hold(anyKey(), 0.01);
            }
            scene.run(10 - 0.1 * failures);
        }
    }

    private void play(int slices, int grants, int failures) {
        play(slices, grants, failures, this::anyKey, this::anyClient);
    }

    private String anyKey() {
        return "order:" + ++turn;
    }

    private Actor anyClient() {
        return clients.get(turn % clients.size());
    }

    private void begin(int grants) {
        scene.run(1);
        play(3, grants, 0);
    }

    /** Plays enough requests without a failure, and long enough ago, to show that none is usual. */
    private void beginWithoutUsualFailures() {
        scene.run(1);
        play(20, 100, 0);
        scene.run(310);
        play(1, 20, 0);
    }

    @Test
    void itTakesFiveSlices() {
        begin(20);
        play(4, 20, 5);
        play(2, 20, 0);
        assertThat(scene.incidents()).isEmpty();

        play(1, 20, 5);

        Incident incident = pageAfter(1);
        assertThat(incident.subject()).isEqualTo("order:*");
        assertThat(measureOf(incident))
                .isInstanceOfSatisfying(
                        Measure.Failures.class,
                        failed -> assertThat(failed.count()).isEqualTo(25));
    }

    @Test
    void itTakesTenRequests() {
        beginWithoutUsualFailures();
        play(9, 20, 1);
        assertThat(scene.incidents()).isEmpty();

        play(1, 20, 1);
        assertThat(scene.incidents()).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"60, 1", "110, 0"})
    void itTakesOnePercentOfAPattern(int grantsPerFailure, int incidents) {
        beginWithoutUsualFailures();
        play(11, grantsPerFailure, 1);

        assertThat(scene.incidents()).hasSize(incidents);
    }

    @Test
    void oneKeyCountsHoweverSmallItsShareIs() {
        begin(20);
        play(10, 110, 1, () -> "order:0", this::anyClient);

        assertThat(pageAfter(1).harm().flatMap(Suffering::key)).contains(Key.of("order:0"));
    }

    @Test
    void oneHostCountsHoweverSmallItsShareIs() {
        Actor unlucky = scene.client();
        begin(20);
        play(11, 110, 1, this::anyKey, () -> unlucky);

        Incident incident = pageAfter(1);
        assertThat(incident.subject()).isEqualTo("order:*");
        assertThat(incident.hosts()).containsExactly("10.0.3.22");
    }

    @Test
    void strayFailuresDoNotMakeOneStallLast() {
        begin(20);
        play(4, 20, 1);
        play(1, 20, 40);

        assertNoPageFor(30);
    }

    @Test
    void harmThatNoFindingExplainsAppearsAsDegraded() {
        Actor unlucky = scene.client();
        begin(20);
        play(12, 110, 1, this::anyKey, () -> unlucky);

        assertThat(pageAfter(1).cause().map(Finding::kind)).contains(FindingKind.DEGRADED);
        scene.findings().assertWarnings(FindingKind.DEGRADED);
    }

    @Test
    @Tag("exhaustive")
    void lastingFailuresNeverBecomeUsual() {
        beginWithoutUsualFailures();
        play(12, 60, 1);
        Incident incident = pageAfter(0);

        play(90, 60, 1);

        assertThat(pageAfter(0))
                .returns(incident.record().sinceNanos(), open -> open.record().sinceNanos())
                .returns(true, Incident::isPresent);
    }

    @Test
    void aClientThatAsksAgainAtOnceIsStillWaiting() {
        begin(20);
        holder.hold("order:0", 58);
        scene.run(1);
        clients.subList(0, 5).forEach(client -> client.waiting(5).repeat("order:0", 0.1, 0.5));
        assertNoPageFor(120);
    }

    @Test
    @Tag("exhaustive")
    void theThirdBurstInHalfAnHourPagesAndTheNextOnesDoNot() {
        begin(5);
        for (int burst = 0; burst < 2; burst++) {
            play(2, 5, 15);
            play(52, 2, 0);
            assertThat(scene.incidents()).isEmpty();
        }
        play(2, 5, 15);
        Incident incident = pageAfter(10);
        assertThat(incident.subject()).isEqualTo("order:*");
        assertThat(Duration.ofNanos(
                        incident.record().lastNanos() - incident.record().sinceNanos()))
                .isBetween(Duration.ofMinutes(18), Duration.ofMinutes(20));

        for (int burst = 0; burst < 2; burst++) {
            assertStaysOpenFor(incident, 520);
            play(2, 5, 15);
        }
        assertStaysOpenFor(incident, 60);
        scene.run(960);
        assertThat(scene.incidents()).isEmpty();
    }

    @Test
    void aHostThatStillFailsNowAndThenDoesNotHideTheOneThatSuffersNow() {
        Actor later = scene.client();
        List<Actor> forks = Stream.generate(scene.client()::fork).limit(20).toList();
        begin(20);
        play(9, 5, 80, this::anyKey, () -> forks.get(turn % forks.size()));
        for (int round = 0; round < 8; round++) {
            play(1, 5, 1, this::anyKey, forks::getFirst);
            play(2, 5, 2, this::anyKey, () -> later);
        }

        assertThat(pageAfter(0).hosts()).contains("10.0.3.22");
    }

    @Test
    void overlappingRequestsOfOneHostAreSeparateFailures() {
        Actor host = scene.client();
        begin(20);
        holder.hold("order:0", 300);

        scene.times(70, 1, _ -> host.fork().waiting(2).hold("order:0", 0.01));

        assertThat(measureOf(pageAfter(0))).isInstanceOf(Measure.Failures.class);
    }

    @Test
    void aHostThatOnlyWaitedBrieflyIsNoSufferer() {
        Actor unlucky = scene.client();
        begin(20);
        for (int slice = 0; slice < 7; slice++) {
            clients.subList(0, 2).forEach(client -> client.hold("order:0", 0.05));
            play(1, 20, 3, this::anyKey, () -> unlucky);
        }
        assertThat(pageAfter(1).hosts()).containsExactly("10.0.3.22");
    }

    @Test
    void aFullTableIsOneIncidentOfTheService() {
        scene = Scene.withLimits(2, 100);
        List<Actor> workers = scene.clients(3);
        scene.run(1);
        scene.times(2, 0, id -> workers.getFirst().take("kept:" + id));
        scene.times(80, 1, id -> {
            workers.get(1).hold("order:" + id, 0.1);
            workers.get(2).hold("mail:" + id, 0.1);
        });
        Incident incident = pageAfter(0);
        assertThat(incident.subject()).isEmpty();
        assertThat(incident.cause().map(Finding::kind)).contains(FindingKind.CAPACITY);
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void aFewShortStallsAreNoIncident(boolean ofOneHost) {
        List<Actor> victims =
                ofOneHost ? Stream.generate(scene.client()::fork).limit(3).toList() : clients.subList(0, 3);
        begin(20);
        for (int stall = 0; stall < 5; stall++) {
            holder.hold("order:0", 4);
            scene.run(0.1);
            victims.forEach(client -> client.waiting(1).hold("order:0", 0.01));
            play(3, 20, 0);
        }
        assertNoPageFor(30);
    }

    @Test
    @Tag("exhaustive")
    void troubleThatComesBackAfterItsIncidentPagesOnlyOnceMore() {
        begin(5);
        play(6, 5, 10);
        scene.run(540);
        assertThat(scene.incidents()).isEmpty();
        play(6, 5, 10);
        Incident second = pageAfter(0);

        for (int round = 0; round < 2; round++) {
            assertStaysOpenFor(second, 600);
            play(6, 5, 10);
        }

        scene.run(960);
        assertThat(scene.incidents()).isEmpty();
    }

    /** Lets one request fail in every second slice, which is usual for this pattern. */
    private void playUsual(int minutes, int grants) {
        for (int round = 0; round < 3 * minutes; round++) {
            play(1, grants, 1);
            play(1, grants, 0);
        }
    }

    @Test
    @Tag("exhaustive")
    void theUsualFailuresDoNotMakeBurstsOfOneTrouble() {
        begin(20);
        playUsual(20, 70);
        play(18, 20, 60);
        pageAfter(0);

        playUsual(8, 70);
        for (int minute = 0; minute < 15; minute++) {
            playUsual(1, 70);
            assertThat(scene.incidents()).as("in minute %d", minute).isEmpty();
        }
    }

    @Test
    @Tag("exhaustive")
    void theUsualFailuresDoNotKeepAnIncidentOpenAfterAPause() {
        scene.run(1);
        playUsual(20, 16);
        assertThat(scene.incidents()).isEmpty();
        play(6, 16, 30);
        Incident incident = pageAfter(0);
        scene.run(270);
        play(6, 16, 30);
        assertThat(pageAfter(0).record().sinceNanos())
                .isEqualTo(incident.record().sinceNanos());

        playUsual(30, 16);

        assertThat(scene.incidents()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"24, 0", "72, 1"})
    void blindTimeIsNoPauseOfTheHarm(int blindSlices, int unseenFailures) {
        begin(5);
        play(8, 5, 10);
        pageAfter(0);
        scene.setReachable(false);
        play(blindSlices, 0, unseenFailures);
        scene.setReachable(true);
        play(8, 5, 10);

        scene.run(90);
        assertThat(scene.incidents()).isNotEmpty().noneMatch(Incident::isPresent);
        scene.run(400);

        assertThat(scene.incidents()).isEmpty();
    }

    /** Plays minutes in each of which two short stalls fail four of about 190 requests. */
    private void playStalls(int minutes) {
        for (int minute = 0; minute < minutes; minute++) {
            for (int stall = 0; stall < 2; stall++) {
                clients.get(++turn % clients.size()).hold("order:" + turn, 3);
                scene.run(0.1);
                for (int victim = 1; victim <= 2; victim++) {
                    clients.get((turn + victim) % clients.size()).waiting(1).hold("order:" + turn, 0.01);
                }
                play(3, 30, 0);
            }
        }
    }

    @Test
    void usualFailuresDoNotPageAndDoNotHideTrouble() {
        begin(30);
        for (int minute = 0; minute < 12; minute++) {
            playStalls(1);
            assertThat(scene.incidents()).as("in minute %d", minute).isEmpty();
        }

        play(6, 20, 20);

        pageAfter(0);
    }

    @Test
    void oneCrashBesideUsualFailuresDoesNotPage() {
        begin(30);
        playStalls(7);
        Actor dying = hang(scene.client(), "order:0", 60);
        scene.run(0.1);
        dying.crash();

        for (int slice = 0; slice < 6; slice++) {
            clients.subList(0, 6).forEach(client -> client.waiting(1).hold("order:0", 0.01));
            if (slice == 4) {
                // A stall of a living holder is no second crash.
                holder.hold("order:1", 15);
                scene.run(0.1);
                clients.getLast().waiting(1).hold("order:1", 0.01);
            }
            play(1, 30, 0);
            assertThat(scene.incidents()).isEmpty();
        }
        playStalls(2);
        assertThat(scene.incidents()).isEmpty();
    }

    @Test
    void aSecondCrashIsNotExcusedLikeTheFirst() {
        clients.forEach(client -> client.leasing(50));
        beginWithoutUsualFailures();
        for (int crash = 0; crash < 2; crash++) {
            assertThat(scene.incidents()).isEmpty();
            play(12, 45, 0);
            String key = anyKey();
            Actor dying = hang(scene.client(), key, 50);
            scene.run(0.1);
            dying.crash();
            for (int slice = 0; slice < 5; slice++) {
                scene.clients(2).forEach(client -> client.waiting(1).hold(key, 0.01));
                play(1, 45, 0);
            }
        }

        assertThat(measureOf(pageAfter(10))).isInstanceOf(Measure.Failures.class);
    }
}
