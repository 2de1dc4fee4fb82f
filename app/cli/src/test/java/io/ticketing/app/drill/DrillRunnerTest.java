package io.ticketing.app.drill;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.state.Safeguards;
import io.ticketing.client.ClientOptions;
import io.ticketing.observer.ObserverToken;
import io.ticketing.protocol.HostPort;
import io.ticketing.testing.TestPorts;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** On real processes, which must not outlive their drill. */
final class DrillRunnerTest {
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final Notes notes = new Notes();

    private static final class Notes implements DrillListener {
        final Queue<DrillMoment> moments = new ConcurrentLinkedQueue<>();
        final Queue<Integer> asked = new ConcurrentLinkedQueue<>();
        final Queue<DrillEnd> ends = new ConcurrentLinkedQueue<>();

        boolean reached(DrillPhase phase) {
            return moments.stream().anyMatch(moment -> moment.phase() == phase);
        }

        @Override
        public void at(DrillMoment moment) {
            moments.add(moment);
        }

        @Override
        public void asks(int leaderSlot) {
            asked.add(leaderSlot);
        }

        @Override
        public void ended(DrillEnd end) {
            ends.add(end);
        }
    }

    @Test
    @Tag("clusters")
    void closingDuringADrillStopsTheNodesThatItStarted() {
        try (DrillRunner runner = new DrillRunner()) {
            runner.start(new DrillOrder(new DrillOrder.Own(3), Fault.BY_HAND, 2, 2, 1), notes);
            await().atMost(PATIENCE).until(() -> !notes.asked.isEmpty() && notes.reached(DrillPhase.WAITING));
            assertThat(children()).isEqualTo(3);

            Notes second = new Notes();
            runner.start(new DrillOrder(new DrillOrder.Own(3), Fault.SIGKILL, 2, 2, 1), second);
            assertThat(second.ends).singleElement().isInstanceOf(DrillEnd.Failed.class);
        }
        assertThat(notes.ends).containsExactly(new DrillEnd.Stopped());
        assertThat(notes.moments).extracting(DrillMoment::phase).contains(DrillPhase.STARTING, DrillPhase.LOAD);
        assertThat(children()).isZero();
    }

    private static long children() {
        return ProcessHandle.current()
                .children()
                .filter(child -> child.info()
                        .commandLine()
                        .filter(line -> line.contains("serve"))
                        .isPresent())
                .count();
    }

    @Test
    void nodesThatAreNotItsOwnAreNeitherStoppedNorCutOff() {
        HostPort nobody = TestPorts.next();
        DrillOrder.Place theirs =
                new DrillOrder.Running(ClientOptions.to(nobody), List.of(nobody), ObserverToken.NONE, Safeguards.USUAL);
        try (DrillRunner runner = new DrillRunner()) {
            runner.start(new DrillOrder(theirs, Fault.CUT, 2, 2, 1), notes);
            await().until(() -> !notes.ends.isEmpty());
        }
        assertThat(notes.ends).singleElement().asString().contains("cannot be stopped or cut off from here");
    }

    @Test
    void nothingIsSentToAClusterThatMayOnlyBeLookedAt() {
        HostPort nobody = TestPorts.next();
        DrillOrder.Place theirs = new DrillOrder.Running(
                ClientOptions.to(nobody), List.of(nobody), ObserverToken.NONE, new Safeguards(false, true));
        try (DrillRunner runner = new DrillRunner()) {
            runner.start(new DrillOrder(theirs, Fault.BY_HAND, 2, 2, 1), notes);
            await().until(() -> !notes.ends.isEmpty());
        }
        assertThat(notes.ends).singleElement().asString().contains("read-only. Nothing was sent.");
    }
}
