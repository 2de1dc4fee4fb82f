package io.ticketing.app.console.views.cluster;

import static io.ticketing.app.drills.run.ApplicationSnapshots.activity;
import static io.ticketing.app.drills.run.ApplicationSnapshots.served;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.drills.application.ClientLanes;
import io.ticketing.app.drills.faults.Fault;
import io.ticketing.app.drills.faults.Injection;
import io.ticketing.app.drills.faults.clients.ClientActivity.Client;
import io.ticketing.app.drills.faults.clients.ClientActivity.Wait;
import io.ticketing.app.drills.faults.clients.ClientActivity.WaitOutcome;
import io.ticketing.app.drills.faults.clients.ClientExperience;
import io.ticketing.app.drills.faults.clients.ClientExperience.Condition;
import io.ticketing.protocol.Key;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class ApplicationTimelineTest {
    private static final long SECOND = 1_000_000_000L;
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
        assertThat(at(60, served(1, Condition.SILENT, 59, 60))).endsWith("stood still for 13.0 s.");
    }

    @Test
    void anApplicationThatWasIdleBeforeTheFaultIsUnharmed() {
        assertThat(at(30, served(1, Condition.SILENT, 1, 2, 3, 4))).isEqualTo(UNHARMED);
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
    void clientsThatHangOrHaveCrashedAreNamedUnlessTheyHaveASuccessor() {
        assertThat(at(
                        60,
                        served(1, Condition.SILENT, 9, 10, 59, 60),
                        served(2, Condition.SILENT, 9, 10),
                        served(3, Condition.ENDED, 9, 10),
                        served(4, Condition.SUCCEEDED, 9, 10)))
                .endsWith("Clients 2, 3 have not come back.");
        assertThat(timeline.lanes())
                .extracting(ClientLanes.Lane::note)
                .containsExactly("PID 4001", "Has not come back", "Has not come back", "PID 4004");
    }

    private String at(int second, Client... clients) {
        timeline.update(activity(List.of(clients)), List.of(PAUSE), Duration.ofSeconds(30), second * SECOND);
        return timeline.headline().orElseThrow().text();
    }
}
