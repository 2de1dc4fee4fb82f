package io.ticketing.app.operations.analysis.incidents;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.findings.Measure;
import io.ticketing.app.operations.analysis.findings.generator.Actor;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DelaysTest extends IncidentScene {

    @Test
    void longWaitsPageAfterNineSlices() {
        changeWork(steadyClients(KEY, 600), KEY, 1, 0.1);

        assertNoPageFor(80);
        assertThat(measureOf(pageAfter(30))).isInstanceOf(Measure.Waits.class);
    }

    @Test
    void waitsOfLessThanASecondDoNotPage() {
        changeWork(steadyClients(KEY, 600), KEY, 0.3, 0.1);

        assertNoPageFor(130);
    }

    @Test
    void aShortStallNowAndThenDoesNotPage() {
        steadyClients(KEY, 600);
        scene.client().repeat(KEY, 8, 22);

        assertNoPageFor(330);
    }

    @ParameterizedTest
    @CsvSource({"3, 0", "7, 1"})
    void aKeyThatAlwaysHadAQueueMustWaitTenTimesAsLong(double holdSeconds, int incidents) {
        List<Actor> clients = scene.clients(8);
        changeWork(clients, KEY, 0.5, 0.01);
        scene.run(330);

        changeWork(clients, KEY, holdSeconds, 0.01);
        scene.run(240);

        assertThat(scene.incidents()).hasSize(incidents);
    }

    @ParameterizedTest
    @CsvSource({"2", "19"})
    void pollingBehindSlowHoldsPages(int holdSeconds) {
        List<Actor> clients = steadyClients(KEY, 0);
        changeWork(clients, KEY, holdSeconds, 0.2);

        assertNoPageFor(80);
        assertThat(measureOf(pageAfter(40))).isInstanceOf(Measure.Polling.class);
    }

    @Test
    void pollingBehindHoldsThatAreNeverReleasedPages() {
        Actor forgetful = steadyClients(KEY, 0).getFirst().leasing(20);
        scene.times(5, 25, _ -> forgetful.waiting(1).take(KEY));

        assertThat(measureOf(pageAfter(0))).isInstanceOf(Measure.Polling.class);
    }

    @Test
    void moreClientsThatPollDoNotPage() {
        steadyClients(KEY, 0);
        scene.clients(12).forEach(client -> client.trying().repeat(KEY, 0.05, 0.5));

        assertNoPageFor(120);
    }

    @Test
    void aDelayThatPassesByItselfPagesOnlyTheFirstTime() {
        Actor job = steadyClients(KEY, 600).getFirst();
        job.hold(KEY, 180);
        pageAfter(150);
        scene.run(600);

        job.hold(KEY, 180);
        assertNoPageFor(240);
    }

    @Test
    @Tag("exhaustive")
    void aKnownDelayPagesAfterTenMinutes() {
        Actor job = steadyClients(KEY, 600).getFirst();
        job.hold(KEY, 180);
        scene.run(750);

        hang(job, KEY, 3_600);
        assertNoPageFor(580);
        pageAfter(60);
    }

    @Test
    void aDelayThatAPersonHasEndedTeachesNothing() {
        Actor job = hang(steadyClients(KEY, 600).getFirst(), KEY, 3_600);
        pageAfter(180);
        scene.person().releaseFor(job);
        scene.run(570);
        assertThat(scene.incidents()).isEmpty();

        hang(job, KEY, 3_600);
        pageAfter(100);
    }

    @Test
    @Tag("exhaustive")
    void aDelayThatALeaseHasEndedTeachesNothing() {
        Actor job = hang(steadyClients(KEY, 600).getFirst(), KEY, 240);
        pageAfter(180);
        scene.run(630);
        assertThat(scene.incidents()).isEmpty();

        hang(job, KEY, 3_600);
        pageAfter(100);
    }

    @Test
    void pollingStaysAnIncidentAlthoughNothingIsReleasedAnyMore() {
        List<Actor> clients = scene.clients(4);
        clients.forEach(client -> client.trying().leasing(5));
        scene.times(120, 0.5, round -> clients.get(round % 4).hold(KEY, 0.05));

        scene.times(1_400, 0.5, round -> clients.get(round % 4).take(KEY));

        assertThat(pageAfter(0).isPresent()).isTrue();
    }

    @Test
    void aDelayThatHasNotPagedDoesNotLetAFewFailuresPage() {
        Actor job = steadyClients(KEY, 600).getFirst();
        job.hold(KEY, 180);
        scene.run(750);
        job.hold(KEY, 180);
        scene.run(100);

        scene.times(
                3, 10, _ -> scene.clients(2).forEach(client -> client.waiting(1).hold(KEY, 0.1)));

        assertNoPageFor(120);
    }

    @Test
    void aPatternDoesNotShareThePatienceOfAnother() {
        scene.declare(names(row("stock:", "", "Warehouse")));
        Actor job = steadyClients(KEY, 600).getFirst();
        job.hold(KEY, 180);
        scene.run(690);
        Actor mover = steadyClients("stock:move:7:out", 600).getFirst();
        job.hold(KEY, 300);
        assertNoPageFor(90);

        hang(mover, "stock:move:7:out", 3_600);

        pageAfter(90);
    }

    @Test
    @Tag("exhaustive")
    void aDelayThatPassesEveryQuarterOfAnHourPagesOnlyTheFirstTime() {
        Actor job = steadyClients(KEY, 600).getFirst();
        job.hold(KEY, 180);
        pageAfter(150);
        scene.run(750);

        for (int run = 0; run < 2; run++) {
            job.hold(KEY, 180);
            assertNoPageFor(900);
        }
    }
}
