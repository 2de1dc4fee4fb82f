package io.ticketing.app.operations.analysis.incidents;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.findings.Measure;
import io.ticketing.app.operations.analysis.findings.generator.Actor;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StoppedWorkTest extends IncidentScene {

    /** Plays a job that three clients try to run at the same moment. */
    private void schedule(List<Actor> clients, int rounds, int periodSeconds) {
        scene.times(
                rounds,
                periodSeconds,
                _ -> clients.forEach(client -> client.trying().hold(KEY, 1)));
    }

    @ParameterizedTest
    @CsvSource({"1, 55, 18", "5, 28, 5", "20, 11, 2", "40, 9, 2"})
    void aHungJobPagesAfterTenRoundsButGetsTimeForALongRun(int periodSeconds, int calmRounds, int moreRounds) {
        List<Actor> clients = scene.clients(3);
        schedule(clients, 15, periodSeconds);
        hang(clients.getFirst(), KEY, 3_600);
        scene.run(0.1);

        schedule(clients.subList(1, 3), calmRounds, periodSeconds);
        assertThat(scene.incidents()).isEmpty();

        schedule(clients.subList(1, 3), moreRounds, periodSeconds);
        Incident incident = pageAfter(0);
        assertThat(measureOf(incident)).isInstanceOf(Measure.Stopped.class);
        assertThat(incident.culprits()).containsExactly("10.0.3.1");
    }

    @Test
    void aHangThatNobodyMindsDoesNotPage() {
        hang(scene.usuallyHeld(KEY, 1), KEY, 3_600);

        assertNoPageFor(300);
    }

    @Test
    void aNewHostThatKeepsTheKeyFromItsClientsPages() {
        List<Actor> clients = scene.clients(3);
        schedule(clients, 15, 5);
        scene.client().repeat(KEY, 8, 0.001);
        scene.run(0.1);

        schedule(clients, 10, 5);
        assertThat(scene.incidents()).isEmpty();

        schedule(clients, 5, 5);
        Incident incident = pageAfter(0);
        assertThat(measureOf(incident)).isInstanceOf(Measure.Stopped.class);
        assertThat(incident.harm().map(Suffering::holder)).contains("10.0.3.4");
    }

    @Test
    void aNewHostThatDoesTheSameWorkDoesNotPage() {
        List<Actor> clients = scene.clients(3);
        schedule(clients, 15, 5);

        schedule(Stream.concat(Stream.of(scene.client()), clients.stream()).toList(), 30, 5);

        assertThat(scene.incidents()).isEmpty();
    }

    private Actor leader(int leaseSeconds) {
        scene.run(1);
        Actor leader = hang(scene.client(), KEY, leaseSeconds);
        scene.clients(2)
                .forEach(standby -> standby.trying().leasing(leaseSeconds).repeat(KEY, 3_000, 2));
        assertNoPageFor(200);
        return leader;
    }

    @Test
    void aDeadLeaderPagesAfterAMinute() {
        leader(3_600).crash();

        assertNoPageFor(55);
        assertThat(measureOf(pageAfter(20))).isInstanceOf(Measure.Leaderless.class);
    }

    @Test
    void aDeadLeaderWhoseLeaseEndsSoonDoesNotPage() {
        leader(330).crash();

        assertNoPageFor(180);
    }

    @Test
    void aHoldBeyondItsDeclaredLengthPagesAlthoughNobodyWaits() {
        scene.declareHold(KEY, 30);
        scene.run(5);
        hang(scene.client(), KEY, 60);

        assertNoPageFor(35);
        assertThat(measureOf(pageAfter(15))).isInstanceOf(Measure.Overlong.class);
    }

    @Test
    void aHoldWithinItsDeclaredLengthDoesNotPageAlthoughOthersWait() {
        scene.declareHold(KEY, 300);
        steadyClients(KEY, 600).getFirst().hold(KEY, 280);

        assertNoPageFor(320);
    }

    @ParameterizedTest
    @CsvSource({"120, 0", "200, 1"})
    void failuresBehindALeaseThatEndsSoonDoNotPage(int leaseSeconds, int incidents) {
        hang(steadyClients(KEY, 2).getFirst(), KEY, leaseSeconds);
        scene.run(220);

        assertThat(scene.incidents()).hasSize(incidents);
    }

    @Test
    void aJobThatCrashesEachOfItsRunnersHasStopped() {
        List<Actor> clients = scene.clients(3);
        schedule(clients, 15, 10);
        scene.times(6, 0, _ -> {
            Actor runner = hang(scene.client(), KEY, 60);
            scene.run(0.1);
            runner.crash();
            schedule(clients, 6, 10);
        });
        assertThat(measureOf(pageAfter(0))).isInstanceOf(Measure.Stopped.class);
    }

    @Test
    void aCrashBeforeAQuietTimeIsNoMissedWork() {
        List<Actor> clients = scene.clients(3);
        schedule(clients, 15, 2);
        hang(scene.client(), KEY, 5);
        scene.run(300);

        clients.getFirst().hold(KEY, 40);
        scene.run(1);
        scene.queue(1, KEY);

        assertNoPageFor(60);
    }

    @Test
    void aQuietTimeBeforeANewHostIsNoMissedWork() {
        List<Actor> clients = scene.clients(3);
        schedule(clients, 15, 5);
        scene.run(300);
        scene.client().hold(KEY, 8);
        scene.run(0.1);

        schedule(clients, 2, 5);
        scene.client().hold(KEY, 20);
        scene.run(0.1);
        schedule(clients, 3, 5);

        assertNoPageFor(20);
    }

    @Test
    void aLeaderThatStopsRenewingPagesAfterAMinute() {
        scene.run(1);
        Actor leader = hang(scene.client(), KEY, 600);
        scene.clients(2).forEach(standby -> standby.trying().repeat(KEY, 3_000, 2));
        scene.run(15);
        scene.times(8, 15, _ -> {
            leader.take(KEY);
            scene.run(0.05);
            leader.release();
        });

        assertNoPageFor(35);

        assertThat(measureOf(pageAfter(30))).isInstanceOf(Measure.Stopped.class);
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "30, 1"})
    void leasesThatEndSoonHealNothingIfAnotherHoldHasGoneWrongSince(int laterSeconds, int incidents) {
        List<Actor> clients = scene.clients(3);
        scene.times(60, 0.5, round -> clients.get(round % 3).leasing(120).hold("order:" + round % 20, 0.1));
        hang(clients.get(0), "order:1", 120);
        scene.run(0.1);
        scene.queue(2, "order:1");
        scene.run(laterSeconds);
        hang(clients.get(1), "order:2", 120);
        scene.run(0.1);
        scene.queue(2, "order:2");

        scene.run(90 - laterSeconds);

        assertThat(scene.incidents()).hasSize(incidents);
    }

    @Test
    void aQuietTimeAfterANewHostIsNoMissedWork() {
        List<Actor> clients = scene.clients(3);
        schedule(clients, 15, 5);
        scene.client().hold(KEY, 8);
        scene.run(0.1);
        schedule(clients, 1, 300);

        clients.getFirst().hold(KEY, 15);
        scene.run(0.1);
        schedule(clients.subList(1, 3), 1, 0);

        assertNoPageFor(20);
    }

    @Test
    void oneCrashOfANewHostDoesNotPageWhenItsLeaseHasJustEnded() {
        Actor regular = scene.client().waiting(1);
        scene.times(30, 2, _ -> regular.hold(KEY, 0.05));
        Actor dying = hang(scene.client(), KEY, 65);
        scene.run(1);
        dying.crash();
        scene.times(8, 8, _ -> regular.hold(KEY, 0.05));

        assertNoPageFor(30);
    }
}
