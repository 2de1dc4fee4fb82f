package io.ticketing.app.console.views.cluster;

import static io.ticketing.app.drills.run.ApplicationSnapshots.activity;
import static io.ticketing.app.drills.run.ApplicationSnapshots.client;
import static io.ticketing.app.drills.run.ApplicationSnapshots.fault;
import static io.ticketing.app.drills.run.ApplicationSnapshots.served;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.drills.application.ClientLanes;
import io.ticketing.app.drills.faults.Fault;
import io.ticketing.app.drills.faults.Injection;
import io.ticketing.app.drills.faults.clients.ClientActivity;
import io.ticketing.app.drills.faults.clients.ClientActivity.Client;
import io.ticketing.app.drills.faults.clients.ClientActivity.Wait;
import io.ticketing.app.drills.faults.clients.ClientActivity.WaitOutcome;
import io.ticketing.app.drills.faults.clients.ClientExperience;
import io.ticketing.app.drills.faults.clients.ClientExperience.Condition;
import io.ticketing.app.drills.faults.clients.ClientFault;
import io.ticketing.app.drills.faults.clients.InjectedFault;
import io.ticketing.app.drills.faults.clients.LooseEnds;
import io.ticketing.app.drills.faults.clients.LooseEnds.Reply;
import io.ticketing.app.operations.output.drawing.ThemeColour;
import io.ticketing.protocol.Key;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ApplicationTimelineTest {
    private static final long SECOND = 1_000_000_000L;
    private static final OptionalLong NEVER = OptionalLong.empty();
    private static final OptionalLong ENDED = OptionalLong.of(11 * SECOND);
    private static final String UNHARMED = "Your application has not stood still since the last fault began.";
    private static final Injection PAUSE = new Injection(Fault.PAUSE, 0, 10 * SECOND).undoneAt(22 * SECOND);

    private final ApplicationTimeline timeline = new ApplicationTimeline();

    @Test
    void aStandstillGrowsUntilAGrantIsReceivedAndAShorterOneDoesNotReplaceIt() {
        assertThat(at(13, served(1, Condition.AWAITS_REPLY, 6, 7, 8, 9, 10)))
                .isEqualTo("Your application has been standing still for 3.0 s.");
        assertThat(at(26, served(1, Condition.SILENT, 6, 7, 8, 9, 10, 22.7, 26)))
                .isEqualTo("Your application stood still for 12.7 s.");
        assertThat(timeline.standstills()).hasSize(2);
    }

    @Test
    void aStandstillOutlivesTheHoldsThatShowedIt() {
        at(23, served(1, Condition.SILENT, 7, 8, 9, 10, 23));
        assertThat(at(60, served(1, Condition.SILENT, 59, 60))).endsWith("stood still for 13 s.");
    }

    @Test
    void onlyARecentGrantAfterTheFaultEarnsTheGoodMark() {
        assertThat(at(11, client(1, true))).endsWith("has not received a lock yet.");
        assertThat(health()).isEqualTo(StatusLine.Health.UNKNOWN);
        assertThat(at(30, served(1, Condition.SILENT, 1, 2, 3, 4)))
                .endsWith("has not received a lock since the last fault began.");
        assertThat(health()).isEqualTo(StatusLine.Health.UNKNOWN);
        assertThat(at(33, served(1, Condition.SILENT, 1, 2, 3, 4, 31, 32))).isEqualTo(UNHARMED);
        assertThat(health()).isEqualTo(StatusLine.Health.GOOD);
        assertThat(at(40, served(1, Condition.SILENT, 1, 2, 3, 4, 31, 32))).endsWith("has not received a lock lately.");
        assertThat(health()).isEqualTo(StatusLine.Health.UNKNOWN);
    }

    @Test
    void aStandstillAfterManyGrantsGrowsWithoutANewSnapshot() {
        double[] seconds =
                IntStream.rangeClosed(1, 100).mapToDouble(at -> at / 10.0).toArray();
        at(10, served(1, Condition.SILENT, seconds));
        ClientActivity same = activity(List.of(served(1, Condition.AWAITS_REPLY, seconds)));
        assertThat(at(12, same)).endsWith("standing still for 2.0 s.");
        assertThat(at(13, same)).endsWith("standing still for 3.0 s.");
    }

    @Test
    void aOneOffStepIsNotExpectedBack() {
        assertThat(at(30, served(1, Condition.SILENT, 29, 30), served(2, Condition.ENDED, 9)))
                .isEqualTo(UNHARMED);
    }

    @Test
    void aWorkerWithoutALaneStillCounts() {
        Client[] clients = IntStream.rangeClosed(1, ShownClients.MAX_CLIENTS + 1)
                .mapToObj(id -> id <= ShownClients.MAX_CLIENTS
                        ? served(id, Condition.SILENT, 9, 10)
                        : served(id, Condition.SILENT, 11, 12, 13, 14))
                .toArray(Client[]::new);
        assertThat(at(14, clients)).startsWith("A part of your application has stopped taking locks.");
    }

    @Test
    void aWaitingFaultDoesNotHideThatItsClientIsMissing() {
        at(
                30,
                activity(
                        List.of(served(1, Condition.SILENT, 9, 10)),
                        fault(1, ClientFault.BUSY, 1, InjectedFault.State.WAITING)));
        assertThat(timeline.lanes()).extracting(ClientLanes.Lane::note).containsExactly("Has not come back");
    }

    @Test
    void aSlowRhythmIsNoStandstill() {
        assertThat(at(30, served(1, Condition.SILENT, 0, 6, 12, 18, 24))).isEqualTo(UNHARMED);
    }

    @Test
    void anApplicationWithoutAGrantStandsStillFromItsFirstAcquire() {
        Wait open = new Wait(List.of(Key.of("k")), 12 * SECOND, OptionalLong.empty(), WaitOutcome.STILL_WAITING);
        Client waiting = new Client(
                1, "", OptionalLong.empty(), true, List.of(open), List.of(), List.of(), ClientExperience.NONE);
        assertThat(at(17, waiting)).endsWith("standing still for 5.0 s.");
    }

    @Test
    void theOldWaitOfAStandbyDoesNotMakeDroppedGrantsAStandstill() {
        Wait open = new Wait(List.of(Key.of("leader")), SECOND, OptionalLong.empty(), WaitOutcome.STILL_WAITING);
        Client standby = new Client(
                2, "", OptionalLong.empty(), true, List.of(open), List.of(), List.of(), ClientExperience.NONE);
        List<Client> clients = List.of(served(1, Condition.SILENT, 2, 58.1, 59, 60), standby);

        at(60, new ClientActivity(clients, List.of(), 1_000, 999, 1_990, 58 * SECOND));

        assertThat(timeline.standstills()).isEmpty();
    }

    @Test
    void clientsThatHangOrHaveCrashedAreNamedUnlessTheyHaveASuccessor() {
        assertThat(at(
                        60,
                        served(1, Condition.SILENT, 9, 10, 59, 60),
                        served(2, Condition.SILENT, 9, 10),
                        ended(3, new LooseEnds(Reply.FAILURE, false, NEVER, ENDED)),
                        served(4, Condition.SUCCEEDED, 9, 10)))
                .endsWith("Client 2 has not come back. Client 3 ended after a failed request.");
        assertThat(timeline.lanes())
                .extracting(ClientLanes.Lane::note)
                .containsExactly("PID 4001", "Has not come back", "Ended after a failure", "PID 4004");
    }

    @Test
    void aClientThatReleasedItsLocksAndEndedHasFinished() {
        assertThat(at(30, ended(1, LooseEnds.NONE)))
                .isEqualTo("Your application has ended, and left no lock or request open.");
        assertThat(health()).isEqualTo(StatusLine.Health.UNKNOWN);
        assertThat(timeline.lanes()).singleElement().satisfies(lane -> {
            assertThat(lane.note()).isEqualTo("Finished");
            assertThat(lane.noteColour()).isEqualTo(ThemeColour.MUTED);
        });
    }

    @Test
    void clientsThatEndedWithLooseEndsAreNamedWithWhatWasSeen() {
        LooseEnds cut = new LooseEnds(Reply.SUCCESS, false, OptionalLong.of(10 * SECOND), ENDED);

        assertThat(at(
                        30,
                        ended(1, cut),
                        ended(2, LooseEnds.NONE),
                        ended(3, cut),
                        ended(4, new LooseEnds(Reply.SUCCESS, true, NEVER, ENDED)),
                        ended(5, new LooseEnds(Reply.MISSING, false, NEVER, ENDED))))
                .isEqualTo(
                        "Your application has stopped taking locks. Clients 1, 3 ended after their connections broke."
                                + " Client 4 ended without releasing a lock. Client 5 ended with an unanswered request.");
        assertThat(health()).isEqualTo(StatusLine.Health.ALARM);
    }

    /** Returns a client that worked until the fault came. */
    private static Client ended(int id, LooseEnds ends) {
        Client worker = served(id, Condition.ENDED, 9, 10);
        OptionalLong last = OptionalLong.of(10 * SECOND);
        return new Client(
                id,
                worker.program(),
                worker.pid(),
                false,
                List.of(new Wait(List.of(Key.of("account:1")), 10 * SECOND, last, WaitOutcome.GRANTED)),
                worker.holds(),
                List.of(),
                new ClientExperience(2, last, last, Set.of(0), 1, Condition.ENDED, Map.of(), ends));
    }

    private StatusLine.Health health() {
        return timeline.headline().orElseThrow().health();
    }

    private String at(int second, Client... clients) {
        return at(second, activity(List.of(clients)));
    }

    private String at(int second, ClientActivity activity) {
        timeline.update(activity, List.of(PAUSE), Duration.ofSeconds(30), second * SECOND);
        return timeline.headline().orElseThrow().text();
    }
}
