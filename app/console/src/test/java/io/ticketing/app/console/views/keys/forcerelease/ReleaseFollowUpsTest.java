package io.ticketing.app.console.views.keys.forcerelease;

import static io.ticketing.app.operations.testing.Observed.SECOND;
import static io.ticketing.app.operations.testing.Observed.held;
import static io.ticketing.app.operations.testing.Observed.waiter;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.console.fx.Frame;
import io.ticketing.app.console.kit.WindowClocks;
import io.ticketing.app.console.testing.ConsoleFixture;
import io.ticketing.app.console.views.keys.KeysViewModel;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.app.operations.state.Action;
import io.ticketing.app.operations.state.RequestEntry;
import io.ticketing.app.operations.state.RequestStatus;
import io.ticketing.app.operations.state.Steps;
import io.ticketing.app.operations.testing.EventScript;
import io.ticketing.observer.ReportedKey;
import io.ticketing.observer.Signal;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.MatrixRow;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ReleaseFollowUpsTest {
    private long now = SECOND;
    private final Steps steps = new Steps(() -> now);
    private final KeysViewModel keys =
            new KeysViewModel(WindowClocks.live(() -> now), NameTable.EMPTY, Runnable::run, Runnable::run);
    private final List<String> notices = new ArrayList<>();
    private final ReleaseFollowUps followUps =
            new ReleaseFollowUps(keys, NameTable.EMPTY, (_, text) -> notices.add(text));

    @BeforeEach
    void askForARelease() {
        steps.reduce(new Action.TargetChosen(ConsoleFixture.TARGET, false));
        steps.reduce(new Action.Observed(ConsoleFixture.TARGET, new Signal.Snapshot(List.of(), 0, now)));
        steps.reduce(new Action.RequestStarted(
                RequestEntry.release(1, RequestEntry.Kind.FORCE_RELEASE, Key.of("k"), 10, "", now)));
    }

    private void released() {
        steps.reduce(new Action.RequestEnded(
                1, new RequestStatus.Released(new RequestStatus.NextHolder.NotYetKnown()), now));
    }

    private void grant(long token, int waiters, long missedEvents) {
        ReportedKey key = held("k", token, now, Collections.nCopies(waiters, waiter(1, now)));
        EventScript script = new EventScript(now);
        script.addresses = _ -> "host" + token + ":1";
        Frame frame = new Frame(
                steps.state(),
                false,
                false,
                Map.of(key.key(), Optional.of(key)),
                script.handed(MatrixRow.R1, token, token, token - 1, 0, "k").take(),
                missedEvents);
        keys.accept(frame);
        followUps.accept(frame);
    }

    private void pass(int seconds) {
        for (int i = 0; i < seconds; i++) {
            now += SECOND;
            followUps.tick();
        }
    }

    @Test
    void aStandingQueueIsReportedOnceAndAgainWhenItMoves() {
        released();
        grant(11, 3, 0);
        pass(20);
        assertThat(notices)
                .containsExactly(
                        "k: The queue has not moved past the next holder yet, and 3 are waiting. The key went to host11:1.");
        grant(12, 2, 0);
        pass(60);
        assertThat(notices)
                .hasSize(2)
                .last()
                .asString()
                .contains("The queue is moving, with 2 grants", "2 waiting", "host11:1");
    }

    @Test
    void aGrantThatOvertakesTheResultsOfABatchCounts() {
        steps.reduce(new Action.RequestStarted(
                RequestEntry.release(4, RequestEntry.Kind.FORCE_RELEASE_BATCH, Key.of("a"), 0, "", now)));
        grant(11, 3, 0);
        List<RequestEntry> results = Stream.of("a", "k")
                .map(key -> RequestEntry.release(2, RequestEntry.Kind.FORCE_RELEASE, Key.of(key), 10, "", now)
                        .ended(new RequestStatus.Released(new RequestStatus.NextHolder.NotYetKnown()), now))
                .toList();
        steps.reduce(new Action.RequestEnded(4, new RequestStatus.Batch(results, Map.of()), now));
        followUps.accept(Frame.unchanged(steps.state()));
        pass(5);
        assertThat(notices).singleElement().asString().contains("1 queue has not moved", "1 key went to host11:1");
    }

    @Test
    void anEmptyQueueSettlesTheMatter() {
        released();
        grant(11, 0, 0);
        pass(60);
        assertThat(notices).containsExactly("k: Nobody is waiting now. The key went to host11:1.");
    }

    @Test
    void nothingIsClaimedAfterMissedEvents() {
        released();
        grant(15, 3, 4);
        pass(60);
        assertThat(notices).singleElement().asString().contains("cannot tell").doesNotContain("host15");
    }

    @Test
    void aReleaseThatChangedNothingHasNoFollowUp() {
        steps.reduce(new Action.RequestEnded(
                1, new RequestStatus.NotCurrent(new RequestStatus.NextHolder.NotYetKnown()), now));
        grant(11, 3, 0);
        pass(60);
        assertThat(notices).isEmpty();
    }
}
