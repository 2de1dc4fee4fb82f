package io.ticketing.app.operations.analysis.incidents;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.findings.generator.Actor;
import io.ticketing.app.operations.analysis.findings.generator.Monitored;
import io.ticketing.app.operations.analysis.findings.generator.Scene;
import io.ticketing.app.operations.settings.names.KeyUse;
import io.ticketing.observer.proto.JournalEntry;
import io.ticketing.observer.proto.UsualEntry;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** What the journal remembers leads to no harmful advice, and gives way when the application has changed. */
class RememberedValuesTest extends IncidentScene {
    private final Monitored monitored = scene.monitor();

    private void useAsMutex(String key, int leaseSeconds) {
        Actor client = scene.client().leasing(leaseSeconds);
        scene.times(100, 1, _ -> client.hold(key, 0.05));
        scene.run(70);
    }

    private UsualEntry usual(String pattern) {
        return monitored.journal().of(JournalEntry.KindCase.USUAL).get(pattern).getUsual();
    }

    private void restartMonitor() {
        monitored.setMonitor(scene.arrive(0, true));
        scene.run(20);
    }

    /** Makes the journal's harm and doubt a day older, and lets a new monitor go on from that. */
    private void restartADayLater() {
        monitored.rewrite(usual -> {
            UsualEntry.Builder older = usual.toBuilder();
            if (usual.getHarmedSinceMillis() > 0) {
                older.setHarmedSinceMillis(usual.getHarmedSinceMillis() - TimeUnit.DAYS.toMillis(1));
            }
            older.getLeasesBuilderList().stream()
                    .filter(lease -> lease.getDoubtedNanos() > 0)
                    .forEach(lease -> lease.setDoubtedNanos(TimeUnit.DAYS.toNanos(1)));
            return older.build();
        });
        restartMonitor();
    }

    private void stopMonitor() {
        monitored.setMonitor(null);
    }

    @Test
    void aKeyThatHasBecomeALeadersIsNotOfferedOnTheStrengthOfOldValues() {
        useAsMutex(KEY, 120);
        stopMonitor();
        scene.clients(3).forEach(client -> client.waiting(20).leasing(120).repeat(KEY, 110, 0.1));
        scene.run(400);

        scene.arrive(395, true);

        scene.times(12, 10, _ -> scene.findings().assertOffers());
    }

    @Test
    void keysThatHaveBecomeMarkersAreNotOfferedOnTheStrengthOfOldValues() {
        Actor mailer = scene.client().trying().leasing(3_600);
        scene.times(100, 1, number -> mailer.hold("sent:" + number, 0.05));
        scene.run(70);
        stopMonitor();
        scene.times(30, 2, number -> mailer.take("sent:" + (100 + number)));
        scene.clients(3).forEach(client -> client.trying().leasing(3_600).repeat("sent:101", 0.1, 2));
        scene.run(60);

        scene.arrive(125, true);

        scene.times(3, 10, _ -> scene.findings().assertOffers());
        mailer.crash();
        scene.times(6, 10, _ -> scene.findings().assertOffers());
    }

    @Test
    void aMonitorStopsOfferingHoldsThatAreAllLongNowAndTellsItsReaders() {
        useAsMutex(KEY, 120);
        List<Actor> workers = scene.clients(3);
        workers.forEach(worker -> worker.waiting(10).leasing(120).repeat(KEY, 40, 1));
        scene.run(150);

        scene.arrive(20, true);

        scene.times(8, 10, _ -> {
            scene.findingsOfFirst().assertOffers();
            scene.findings().assertOffers();
        });

        changeWork(workers, KEY, 0.05, 1);
        scene.run(60);
        hang(workers.getFirst(), KEY, 120);
        scene.run(60);
        scene.findings().assertOffers(KEY);
    }

    @Test
    void theDoubtAfterACrashLoopWithholdsTheReleaseButNotTheWarning() {
        Actor job = scene.client().trying().leasing(30);
        scene.times(100, 1, _ -> job.hold(KEY, 0.05));
        scene.times(5, 31, _ -> {
            Actor crashing = scene.client().trying().leasing(30);
            crashing.take(KEY);
            scene.run(0.1);
            crashing.crash();
        });
        Actor last = scene.client().trying().leasing(30);
        last.take(KEY);
        // A client that leaves at once would look like the acquire command.
        scene.run(3);
        last.crash();
        job.repeat(KEY, 0.05, 1);
        scene.run(20);

        scene.findingsOfFirst()
                .assertSeverity(FindingKind.DEAD_HOLDER, Severity.WARNING)
                .assertOffers();
    }

    @Test
    void oneHangNeverRaisesADoubt() {
        useAsMutex(KEY, 3_600);
        hang(scene.client(), KEY, 3_600);
        scene.clients(3).forEach(client -> client.waiting(10).leasing(3_600).repeat(KEY, 0.05, 5));
        scene.run(300);

        assertThat(usual(KEY).getLeases(0).getDoubtedNanos()).isZero();
    }

    @Test
    void aUseThatHasBeenContradictedForADayIsLearnedAnew() {
        Actor client = scene.client().trying().leasing(60);
        scene.times(100, 0.2, number -> client.take("order:" + number));
        scene.run(70);
        scene.times(5, 10, number -> client.hold("order:" + number, 0.1));
        scene.run(20);
        restartADayLater();
        client.hold("order:1", 0.1);
        scene.run(20);
        assertThat(scene.profileOf("order:1").use()).contains(KeyUse.MARKER);

        restartMonitor();
        scene.times(5, 10, number -> client.hold("order:" + number, 0.1));

        assertThat(scene.profileOf("order:1").use()).contains(KeyUse.JOB);
    }

    @Test
    void theCalmTimeBeforeADayOfHarmIsHandedOnNoFurther() {
        List<Actor> clients = steadyClients(KEY, 600);
        scene.run(60);
        changeWork(clients, KEY, 1, 0.1);
        scene.run(120);
        assertThat(usual(KEY).hasCalm()).isTrue();

        restartADayLater();

        assertThat(usual(KEY).hasCalm()).isFalse();
    }

    @Test
    void aMonitorThatFindsNoUsualValuesWaitsForANodeThatMayHaveThem() {
        scene = Scene.ofCluster();
        Monitored ofCluster = scene.monitor();
        scene.run(1);
        scene.killFollower();
        scene.run(5);
        Actor client = scene.client();
        scene.times(20, 10, _ -> client.hold(KEY, 0.1));
        assertThat(ofCluster.written()).isEmpty();

        scene.run(120);

        assertThat(ofCluster.written()).isNotEmpty();
    }

    @Test
    void aHolderThatMayBeWaitingBehindAnUnknownHoldIsNotOffered() {
        scene.usuallyHeld("outer", 0.1);
        scene.client().leasing(3_600).take("inner");
        scene.run(5);
        scene.client().nest("outer", "inner");
        scene.run(1);
        scene.queue(3, "outer");
        scene.run(120);

        scene.arrive(20, true);

        scene.findingsOfFirst().assertOffers();
        scene.findings().assertOffers();
    }

    @Test
    void aHolderThatMayBeWaitingBehindALongJobIsNotOffered() {
        Actor job = scene.client().leasing(3_600);
        scene.times(3, 201, _ -> job.hold("inner", 200));
        scene.usuallyHeld("outer", 0.1);
        job.take("inner");
        scene.run(5);
        scene.client().nest("outer", "inner");
        scene.run(1);
        scene.queue(3, "outer");
        scene.run(120);

        scene.arrive(20, true);

        scene.findingsOfFirst().assertOffers();
        scene.findings().assertOffers();
    }

    @Test
    void theStandbysOfALeaderDoNotCountAsWaitingHolders() {
        scene.run(1);
        hang(scene.client(), "leader", 3_600);
        scene.queue(2, "leader");
        scene.run(60);
        scene.usuallyHeld(KEY, 0.1).take(KEY);
        scene.run(1);
        scene.queue(3, KEY);
        scene.run(120);

        scene.arrive(20, true);

        scene.findings().assertOffers(KEY);
    }

    @Test
    void threadsThatTakeTurnsAreNoDeadlockForANewReader() {
        Actor threads = scene.client().leasing(3_600).waiting(600);
        scene.times(20, 4, _ -> {
            threads.hold(KEY, 0.1);
            threads.hold(KEY, 0.1);
        });
        scene.run(10);
        threads.take(KEY);
        scene.run(0.05);
        threads.hold(KEY, 0.1);
        scene.run(60);

        scene.arrive(65, true);
        scene.run(20);

        scene.findings().assertSameVerdictAs(scene.findingsOfFirst()).assertWarnings(FindingKind.HANGING_HOLDER);
    }
}
