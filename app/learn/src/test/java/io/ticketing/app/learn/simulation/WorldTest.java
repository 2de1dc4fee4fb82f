package io.ticketing.app.learn.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.learn.simulation.scene.ClientState;
import io.ticketing.app.learn.simulation.scene.Content;
import io.ticketing.app.learn.simulation.scene.Message;
import io.ticketing.app.learn.simulation.scene.Party;
import io.ticketing.app.learn.simulation.scene.ResourceState;
import io.ticketing.app.learn.simulation.scene.ScenarioKey;
import io.ticketing.app.learn.simulation.scene.SceneEvent;
import io.ticketing.app.learn.simulation.scene.SceneEvent.Fate;
import io.ticketing.app.learn.simulation.scene.Transition;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.server.config.LockLimits;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class WorldTest {
    private static final long SECOND = 1_000_000_000L;
    private static final KeySet KEY = KeySet.of(Key.of("k"));
    private static final Content.Acquire ACQUIRE = new Content.Acquire(KEY, 60, 10);
    private static final Route SLOW_REQUEST = new Route(Fate.DELAYED, Fate.DELIVERED);
    private static final Route SLOW_REPLY = new Route(Fate.DELIVERED, Fate.DELAYED);

    private final World world = new World(
            new Cast(
                    List.of("ada", "ben"),
                    Map.of("ben", new ClientClock(100, 50)),
                    KEY.keys(),
                    List.of(new ResourceSpec("r", true, OptionalLong.of(100)))),
            listener -> new VirtualServer(LockLimits.DEFAULT, false, 5 * SECOND, listener));

    private ClientState ada() {
        return world.scene().clients().getFirst();
    }

    private ClientState ben() {
        return world.scene().clients().getLast();
    }

    private long oldestDelayed() {
        return world.scene().delayed().getFirst().id();
    }

    @Test
    void theServerGrantsBeforeTheClientKnows() {
        world.acquire("ada", ACQUIRE, Route.DIRECT);

        assertThat(world.drain().transitions())
                .extracting(Transition::after)
                .satisfiesExactly(
                        asked -> {
                            assertThat(asked.keys().getFirst().holder()).isEqualTo("ada");
                            assertThat(asked.clients().getFirst().grants()).isEmpty();
                        },
                        answered -> assertThat(answered.clients().getFirst().grants())
                                .hasSize(1));
    }

    @Test
    void timeIsSplitOnceAtTheEndOfALeaseAndNotAtSweeps() {
        world.acquire("ada", new Content.Acquire(KEY, 0, 7), Route.DIRECT);
        world.drain();
        world.pass(20 * SECOND);

        assertThat(world.drain().transitions())
                .flatExtracting(Transition::events)
                .containsExactly(
                        new SceneEvent.TimePasses(7 * SECOND),
                        new SceneEvent.Mark(new Party.Client("ada"), SceneEvent.Kind.LEASE_ENDED),
                        new SceneEvent.TimePasses(13 * SECOND));
        assertThat(world.scene().keys()).containsExactly(ScenarioKey.unheld(KEY.first(), List.of()));
    }

    @Test
    void onlyAClientThatHasWaitedTimesOut() {
        world.acquire("ada", ACQUIRE, Route.DIRECT);
        world.acquire("ben", new Content.Acquire(KEY, 0, 10), Route.DIRECT);
        assertThat(ben().lastReply()).contains(Content.Plain.TIMED_OUT_AT_ONCE);

        world.acquire("ben", new Content.Acquire(KEY, 1, 10), Route.DIRECT);
        world.pass(SECOND);
        assertThat(ben().lastReply()).contains(Content.Plain.TIMED_OUT);
    }

    @Test
    void aSlowClockShowsLeaseLeftAfterItsEnd() {
        world.acquire("ben", ACQUIRE, Route.DIRECT);
        world.pass(10 * SECOND);

        assertThat(ben().clockNanos()).hasValue(105 * SECOND);
        assertThat(ben().grants()).containsExactly(new ClientState.Grant(KEY, 1, 5 * SECOND, true));
    }

    @Test
    void aClientCountsTimeInTheNetworkAgainstItsLeaseButNotTimeInTheQueue() {
        world.acquire("ben", ACQUIRE, Route.DIRECT);
        world.acquire("ada", ACQUIRE, SLOW_REPLY);
        world.pass(13 * SECOND);
        world.deliver(oldestDelayed(), Fate.DELIVERED);

        assertThat(ada().grants()).containsExactly(new ClientState.Grant(KEY, 2, 7 * SECOND, false));
    }

    @Test
    void aClientWaitsForALostReplyUntilItsNextRequest() {
        world.acquire("ada", ACQUIRE, new Route(Fate.DELIVERED, Fate.LOST));
        assertThat(ada().activity()).isEqualTo(ClientState.Activity.AWAITING_REPLY);

        world.read("ada", "r", 0, Route.DIRECT);
        assertThat(ada().activity()).isEqualTo(ClientState.Activity.RUNNING);
        assertThat(ada().grants()).isEmpty();
    }

    @Test
    void resumingDeliversOnlyTheRepliesThatThePauseHeldUp() {
        world.acquire("ben", ACQUIRE, Route.DIRECT);
        world.read("ada", "r", 0, SLOW_REPLY);
        world.acquire("ada", ACQUIRE, Route.DIRECT);
        world.pause("ada");
        world.pass(10 * SECOND);
        assertThat(ada().grants()).isEmpty();

        world.resume("ada");
        assertThat(ada().grants()).hasSize(1);
        assertThat(world.scene().delayed()).extracting(Message::content).containsExactly(new Content.Value(100));
    }

    @Test
    void aDelayedWriteOutlivesTheConnectionButADelayedAcquireDoesNot() {
        world.read("ada", "r", 0, Route.DIRECT);
        world.acquire("ada", ACQUIRE, SLOW_REQUEST);
        world.write("ada", "r", OptionalLong.of(10), 0, SLOW_REQUEST);
        world.disconnect("ada");
        world.deliver(oldestDelayed(), Fate.DELIVERED);

        assertThat(world.scene().delayed()).isEmpty();
        assertThat(world.scene().resources().getFirst().value()).hasValue(110);
    }

    @Test
    void aReadFencesOffLowerUnsignedTokens() {
        world.read("ada", "r", 1, Route.DIRECT);
        world.read("ben", "r", -1, Route.DIRECT);
        world.write("ada", "r", OptionalLong.of(10), 1, Route.DIRECT);

        assertThat(ada().lastReply()).contains(new Content.Rejected(1, -1));
        assertThat(world.scene().resources())
                .containsExactly(new ResourceState("r", true, -1, OptionalLong.of(100), OptionalLong.of(100), false));
    }
}
