package io.ticketing.app.operations.analysis.usage;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.findings.generator.Actor;
import io.ticketing.app.operations.analysis.findings.generator.Scene;
import io.ticketing.app.operations.settings.names.Expectation;
import io.ticketing.app.operations.settings.names.KeyUse;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class UsageTest {
    private final Scene scene = new Scene();

    private void assertUse(String pattern, KeyUse expected) {
        scene.run(1);
        assertThat(scene.pattern(pattern).profile().use()).isEqualTo(Optional.ofNullable(expected));
    }

    @ParameterizedTest
    @CsvSource({"2,", "3, MUTEX"})
    void aMutexIsWaitedForAndReleased(int holds, KeyUse expected) {
        Actor client = scene.client();
        scene.times(holds, 1, _ -> client.hold("leader", 0.1));
        assertUse("leader", expected);
    }

    @ParameterizedTest
    @CsvSource({"8, MUTEX", "9, JOB"})
    void aJobIsTakenWithoutWaitingNineTimesOutOfTen(int tries, KeyUse expected) {
        Actor client = scene.client();
        scene.times(10, 1, round -> client.waiting(round < tries ? 0 : 1).hold("report", 0.1));
        assertUse("report", expected);
    }

    @Test
    void aRefusedTryDoesNotMakeTheNextRequestATry() {
        Actor other = scene.client().leasing(30);
        Actor client = scene.client();
        scene.times(3, 1, _ -> {
            other.hold("report", 1);
            scene.run(0.5);
            client.trying().take("report");
            scene.run(1);
            client.waiting(5).hold("report", 0.1);
        });
        scene.times(8, 1, _ -> client.trying().hold("report", 0.1));
        assertUse("report", KeyUse.MUTEX);
    }

    @Test
    void aJobMayLetAShortLeaseEnd() {
        List<Actor> instances = scene.clients(3);
        scene.times(
                5, 20, _ -> instances.forEach(each -> each.trying().leasing(5).take("report")));
        assertUse("report", KeyUse.JOB);
        scene.findings().assertCalm();
    }

    @ParameterizedTest
    @CsvSource({"4,", "5, MARKER"})
    void markersAreEverNewKeys(int keys, KeyUse expected) {
        Actor client = scene.client().trying();
        scene.times(keys, 1, id -> client.take("mutex:" + id));
        assertUse("mutex:*", expected);
    }

    @ParameterizedTest
    @CsvSource({"9, 21, MARKER", "9, 18, JOB", "10, 100, JOB"})
    void keysThatAreOftenReleasedOrOnceWereAreNoMarkers(int released, int kept, KeyUse expected) {
        Actor client = scene.client().trying();
        scene.times(released, 0.2, id -> client.hold("payment:" + id, 0.1));
        scene.times(kept, 0.2, id -> client.take("payment:" + id));
        assertUse("payment:*", expected);
    }

    @Test
    void aCoolDownThatRefusesItsOwnHolderIsAMarker() {
        Actor client = scene.client().trying().leasing(30);
        scene.times(40, 2, _ -> client.take("alert"));
        assertUse("alert", KeyUse.MARKER);
    }

    @ParameterizedTest
    @CsvSource({
        "100, 78, 2,",
        "100, 81, 2, LEADER",
        "100, 81, 10, LEADER",
        "100, 81, 11,",
        "14, 12, 2,",
        "15, 13, 2, LEADER"
    })
    void aLeaderHoldsMostOfALongLeaseWhileAFewStandBy(int lease, int held, int standbys, KeyUse expected) {
        scene.clients(1 + standbys).forEach(client -> client.leasing(lease).take("primary"));
        scene.run(held);
        assertUse("primary", expected);
    }

    @ParameterizedTest
    @CsvSource({"0", "5", "600"})
    void leadersThatTakeTurnsRaiseNoWarningHoweverTheirStandbysAsk(int wait) {
        scene.clients(3).forEach(client -> client.waiting(wait).leasing(60).repeat("primary", 50, 1));
        scene.run(400);
        assertUse("primary", KeyUse.LEADER);
        scene.findings().assertCalm();
    }

    @ParameterizedTest
    @EnumSource(names = {"JOB", "LEADER", "MARKER"})
    void aDeclarationOverrulesTheTrafficUntilItIsRemoved(KeyUse declared) {
        scene.usuallyHeld("order:1", 0.1);
        scene.declare("order:*", declared);
        assertUse("order:*", declared);
        scene.declare("order:*", Expectation.NONE);
        assertUse("order:*", KeyUse.MUTEX);
    }

    @ParameterizedTest
    @CsvSource({"1, JOB", "2, MUTEX"})
    void aTriedKeyIsNoJobOnceSeveralClientsQueueForIt(int waiters, KeyUse expected) {
        Scene scene = new Scene();
        Actor trying = scene.client().trying();
        scene.times(30, 1, _ -> trying.hold("ledger", 0.1));
        trying.take("ledger");
        scene.run(1);
        scene.queue(waiters, "ledger");
        scene.run(3);
        assertThat(scene.profileOf("ledger").use()).contains(expected);
    }
}
