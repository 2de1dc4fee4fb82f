package io.ticketing.app.operations.analysis.incidents;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.generator.Actor;
import io.ticketing.app.operations.settings.names.KeyUse;
import io.ticketing.app.operations.settings.names.NameTable;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a sentence in the present tense is true now, although harm is read from the last minutes. */
class TenseTest extends IncidentScene {

    private String headline() {
        return new IncidentFormatter(NameTable.EMPTY, scene.assess().at()).summary(pageAfter(0));
    }

    private List<Actor> stuckClients(int seconds) {
        List<Actor> clients = steadyClients(KEY, 10);
        hang(scene.client(), KEY, 3_600);
        scene.run(seconds);
        return clients;
    }

    @ParameterizedTest
    @ValueSource(ints = {120, 123, 126, 129})
    void clientsThatHaveDiedNeitherAskNorWaitAndTheirIncidentStaysOpen(int seconds) {
        List<Actor> clients = stuckClients(seconds);
        assertThat(headline()).contains("still ask for it");
        assertThat(scene.findings().text(FindingKind.HANGING_HOLDER)).contains("4 clients are blocked");

        clients.forEach(Actor::crash);
        scene.run(16);

        scene.times(20, 5, _ -> {
            assertThat(headline()).containsPattern("kept asking|waited|No harm");
            assertThat(scene.findings().toString()).doesNotContain("are blocked", " wait ");
        });
    }

    @Test
    void aStoppedJobIsNotToldAsThePastBetweenItsRounds() {
        Actor scheduler = scene.client().trying();
        scene.times(12, 30, _ -> scheduler.hold("job", 1));
        hang(scene.client(), "job", 3_600);
        scene.times(12, 30, _ -> scheduler.hold("job", 1));

        scene.times(2, 0, _ -> {
            scheduler.hold("job", 1);
            scene.times(6, 5, _ -> assertThat(headline()).contains("still ask for it"));
        });

        scene.run(50);
        assertThat(headline()).doesNotContain("still ask");
    }

    @Test
    void aDeadLeaderIsStillGoneBetweenTheTriesOfItsStandby() {
        scene.declare("leader", KeyUse.LEADER);
        Actor leader = hang(scene.client(), "leader", 3_600);
        scene.client().trying().repeat("leader", 1, 20);
        scene.run(100);
        leader.crash();
        scene.run(120);

        scene.times(8, 5, _ -> assertThat(headline()).contains("is gone"));
    }

    @Test
    void failuresAreToldAsThePastSoonAfterTheRequestsSucceedAgain() {
        List<Actor> clients = steadyClients(KEY, 1);
        changeWork(clients, KEY, 2, 3);
        scene.run(120);
        assertThat(headline()).contains("have failed in the last");

        changeWork(clients, KEY, 0.05, 1);
        scene.run(23);

        assertThat(headline()).contains("kept failing");
    }

    @Test
    void aHoldThatWasReleasedIsNoLongerSaidToBeHeld() {
        scene.declareHold(KEY, 30);
        scene.run(5);
        Actor holder = hang(scene.client(), KEY, 600);
        scene.run(70);
        assertThat(headline()).contains("has been held");

        holder.release();
        scene.run(11);

        assertThat(headline()).contains("was held");
        assertThat(scene.findings().toString()).doesNotContain("has been held");
    }

    @Test
    void theTenseDoesNotChangeWithEachAttemptButReturnsWithSteadyHarm() {
        stuckClients(120).forEach(Actor::crash);
        scene.run(20);
        Actor seldom = scene.client().waiting(1);
        scene.times(4, 0, _ -> {
            seldom.take(KEY);
            scene.times(5, 5, _ -> assertThat(headline()).doesNotContain("still ask", " wait "));
        });

        scene.queue(2, KEY);
        scene.run(45);

        assertThat(headline()).contains("still ask for it");
    }

    @Test
    void aSlowdownIsToldAsThePastWhenNobodyAsksAnyMore() {
        List<Actor> clients = steadyClients(KEY, 1);
        changeWork(clients, KEY, 2, 3);
        scene.run(60);
        assertThat(scene.findings().text(FindingKind.SLOWDOWN)).contains(" take 2 s", " time out");

        clients.forEach(Actor::stop);
        scene.run(20);

        assertThat(scene.findings().assertWarnings(FindingKind.SLOWDOWN).text(FindingKind.SLOWDOWN))
                .contains(" took 2 s")
                .doesNotContain(" time out");
    }
}
