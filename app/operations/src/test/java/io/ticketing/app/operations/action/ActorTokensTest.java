package io.ticketing.app.operations.action;

import static io.ticketing.app.operations.state.Observations.held;
import static io.ticketing.app.operations.state.Observations.shows;
import static io.ticketing.app.operations.state.Observations.snapshot;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.action.story.RequestStory;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.app.operations.state.Action;
import io.ticketing.app.operations.state.RequestEntry;
import io.ticketing.app.operations.state.RequestStatus;
import io.ticketing.app.operations.state.Steps;
import io.ticketing.observer.ReportedKey;
import io.ticketing.observer.Signal;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ActorTokensTest {
    private static final long SECOND = 1_000_000_000L;
    private static final Key KEY = Key.of("learn:printer");
    private static final Target TARGET = Target.at(new HostPort("10.0.3.1", 5225));
    private static final long ADA = 0x7c0501001L;
    private static final long STRANGER = 77;

    private final Steps steps = new Steps(() -> SECOND);
    private Optional<ReportedKey> seen = Optional.empty();

    @BeforeEach
    void grantToken5ToAda() {
        steps.reduce(new Action.TargetChosen(TARGET, false));
        observe(new Signal.Connected(
                TARGET.observer(), Welcome.newBuilder().setServerId("first").build()));
        observe(snapshot());
        steps.reduce(new Action.RequestStarted(RequestEntry.acquire(1, KEY, 0, 30, ADA, 0)
                .withOrigin(origin -> origin.withTypedOwner(true).asActor("ada"))));
        steps.reduce(new Action.RequestEnded(1, new RequestStatus.Granted(5, true), SECOND));
        show(5, ADA);
    }

    private void observe(Signal signal) {
        steps.reduce(new Action.Observed(TARGET, signal));
    }

    private void show(long token, long owner) {
        seen = Optional.of(held(KEY, token, owner, "10.0.3.2:1"));
        observe(shows(seen.get()));
    }

    private boolean mayRelease(long token) {
        return ActorTokens.mayRelease(new Intent.Release(KEY, token), steps.state(), seen);
    }

    @Test
    void anActorMaySendItsTokenAlsoAfterTheKeyHasChangedHands() {
        assertThat(mayRelease(5)).isTrue();
        show(6, STRANGER);

        assertThat(mayRelease(5)).isTrue();
        assertThat(mayRelease(ActorTokens.MADE_UP)).isTrue();
    }

    @Test
    void theEndOfAnActorsLockIsNotToldAsALoss() {
        show(6, STRANGER);

        assertThat(new RequestStory(NameTable.EMPTY)
                        .of(steps.state().requests().getFirst(), new ClockMapping(SECOND, 0)))
                .extracting(RequestStory.Step::sentence)
                .contains("The lock of ada has ended.")
                .noneMatch(sentence -> sentence.contains("lost"));
    }

    @Test
    void aGuessedTokenIsRefusedEvenWhileTheKeyIsFree() {
        show(6, STRANGER);
        assertThat(LongStream.of(4, 6, 7)).noneMatch(this::mayRelease);

        seen = Optional.empty();
        assertThat(LongStream.of(4, 6, 7)).noneMatch(this::mayRelease);
    }

    @Test
    void anOldTokenIsRefusedIfAnotherProcessHasGrantedItAgainOrMayHave() {
        show(6, STRANGER);
        seen = Optional.of(held(KEY, 5, STRANGER, "10.0.3.9:1"));
        assertThat(mayRelease(5)).isFalse();

        seen = Optional.empty();
        observe(new Signal.Silent(0));
        assertThat(mayRelease(5)).isFalse();
    }

    @Test
    void theEndOfAnActorsLeaseIsNoLossToDismissOrToRecall() {
        RequestEntry lock = steps.state().requests().getFirst();

        assertThat(lock.isHeldAt(60 * SECOND)).isFalse();
        assertThat(lock.hasUnreadLossAt(60 * SECOND)).isFalse();
        assertThat(lock.isFromConsole()).isFalse();
    }
}
