package io.ticketing.app.drills.faults.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.drills.faults.clients.ClientActivity.Client;
import io.ticketing.app.drills.faults.clients.ClientActivity.Hold;
import io.ticketing.app.drills.faults.clients.ClientExperience.Condition;
import io.ticketing.server.relay.RelayedConnection;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClientIdentityTest {
    private static final long ROOT = 1;
    private static final long LOOP = 2;
    private static final long OTHER_LOOP = 3;

    private final FakeTraffic fake = new FakeTraffic();
    private int lastPid = 100;
    private long lastToken;

    @Test
    void lookupsSkipClosedConnectionsAndBeginWithThoseThatAcquire() {
        RelayedConnection first = fake.open(100);
        for (int i = 0; i < ProcessLookups.MAX_BATCH; i++) {
            fake.close(fake.open(100));
            fake.open(100);
        }
        RelayedConnection last = work(fake.open(100));

        assertThat(fake.lookedUp).hasSize(ProcessLookups.MAX_BATCH + 2).startsWith(first, last);
        assertThat(experiences()).extracting(ClientExperience::grants).containsExactly(1L);
    }

    @Test
    void theRoundsOfALoopShareTheirLanesEvenBehindWrappers() {
        for (long wrapper = 10; wrapper < 15; wrapper++) {
            RelayedConnection outer = job(wrapper, LOOP);
            fake.exit(job(lastPid, wrapper, LOOP));
            fake.exit(outer);
            fake.ended.add(wrapper);
        }

        assertThat(experiences()).extracting(ClientExperience::processes).containsExactly(5, 5);
        assertThat(fake.client(2).pid()).hasValue(lastPid);
    }

    @Test
    void aLivingLoopNeverContinuesADeadOne() {
        fake.exit(job(LOOP, ROOT));
        fake.exit(job(OTHER_LOOP, ROOT));
        fake.ended.add(OTHER_LOOP);
        job(LOOP, ROOT);
        job(LOOP, ROOT);

        assertThat(conditions()).containsExactly(Condition.SILENT, Condition.ENDED, Condition.SILENT);
    }

    @Test
    void aLoopInTheForegroundDoesNotContinueItsDeadBackgroundLoop() {
        fake.exit(job(LOOP, ROOT));
        fake.exit(job(ROOT));
        fake.exit(job(LOOP, ROOT));
        fake.ended.add(LOOP);
        job(ROOT);

        assertThat(conditions()).containsExactly(Condition.ENDED, Condition.SILENT);
    }

    @Test
    void leftOverJobsAreSucceededButACrashedWorkerHasEnded() {
        for (RelayedConnection connection : List.of(job(ROOT), job(ROOT), worker())) {
            fake.exit(connection);
            fake.passMillis(1);
        }
        job(ROOT);

        assertThat(conditions()).containsExactly(Condition.SUCCEEDED, Condition.SILENT, Condition.ENDED);
    }

    @Test
    void aRestartedWorkerContinuesItsClientButNotItsHolds() {
        RelayedConnection crashing = worker();
        fake.grant(crashing, "a", 98);
        fake.exit(crashing);
        fake.grant(job(ROOT), "b", 99);
        fake.passMillis(1_000);

        assertThat(conditions()).containsExactly(Condition.SILENT);
        assertThat(fake.client(1).holds())
                .filteredOn(hold -> hold.goneNanos().isPresent())
                .extracting(Hold::token)
                .containsExactly(98L);
    }

    @Test
    void processesThatOnlyConnectOrReleaseContinueNobody() {
        RelayedConnection acquiring = fake.connectBelow(10, LOOP);
        fake.grant(acquiring, "a", 99);
        fake.exit(acquiring);
        fake.connectBelow(11, LOOP);
        fake.passMillis(4_000);
        fake.refuseRelease(fake.connectBelow(12, LOOP), "a", 99);
        job(LOOP);

        assertThat(experiences()).extracting(ClientExperience::processes).containsExactly(2);
        assertThat(fake.experience(1).hardships()).containsOnlyKeys(Hardship.LEASE_ENDED, Hardship.RELEASE_REFUSED);
    }

    @Test
    void aProcessMayEndLongAfterItsConnection() {
        fake.close(job(ROOT));
        fake.passMillis(9_000);
        fake.ended.add((long) lastPid);
        fake.passMillis(250);

        assertThat(conditions()).containsExactly(Condition.ENDED);
    }

    @Test
    void withoutPidsOnlyANewConnectionSucceedsAClosedOne() {
        RelayedConnection first = work(fake.connect(0));
        RelayedConnection second = work(fake.connect(0));
        fake.close(work(first));
        fake.close(work(second));
        assertThat(conditions()).containsExactly(Condition.SILENT, Condition.SILENT);

        work(fake.connect(0));

        assertThat(conditions()).containsExactly(Condition.SUCCEEDED, Condition.SILENT);
    }

    @Test
    void aReleaseShowsWhoseAnUnknownConnectionIs() {
        fake.grant(fake.connect(100), "a", 99);
        RelayedConnection unknown = fake.connect(0);
        fake.release(unknown, "a", 99);
        work(unknown);

        assertThat(experiences()).extracting(ClientExperience::grants).containsExactly(2L);
    }

    private RelayedConnection job(long... ancestors) {
        return work(fake.connectBelow(++lastPid, ancestors));
    }

    private RelayedConnection worker() {
        RelayedConnection connection = job(ROOT);
        for (int i = 0; i < 30; i++) {
            work(connection);
        }
        return connection;
    }

    private RelayedConnection work(RelayedConnection connection) {
        fake.grant(connection, "k", ++lastToken);
        fake.passMillis(100);
        fake.release(connection, "k", lastToken);
        return connection;
    }

    private List<ClientExperience> experiences() {
        return fake.traffic.activity().clients().stream()
                .map(Client::experience)
                .toList();
    }

    private List<Condition> conditions() {
        return experiences().stream().map(ClientExperience::condition).toList();
    }
}
