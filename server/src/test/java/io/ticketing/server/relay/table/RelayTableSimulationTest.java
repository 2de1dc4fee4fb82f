package io.ticketing.server.relay.table;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.server.config.LockLimits;
import io.ticketing.server.lock.Command;
import io.ticketing.server.lock.Effect;
import io.ticketing.server.lock.KeyView;
import io.ticketing.server.lock.LockTable;
import io.ticketing.server.lock.Requester;
import io.ticketing.server.relay.RelayedConnection;
import io.ticketing.server.relay.RelayedReply;
import io.ticketing.server.relay.RelayedRequest;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs random requests against the server's real lock table in virtual time. Each connection delays its requests and
 * replies by its own random times, so that they overtake those of other connections.
 */
final class RelayTableSimulationTest {
    private static final int CONNECTIONS = 5;
    private static final int STEPS = 3_000;
    private static final List<Key> KEYS =
            Stream.of("a", "b", "c", "d").map(Key::of).toList();

    private final TableFixture relay = new TableFixture(1);
    private final List<Effect> truth = new ArrayList<>();
    private final LockTable server = new LockTable(LockLimits.DEFAULT, 0, this::happened);
    private final List<Link> links = Stream.generate(
                    () -> new Link(relay.open(0), new ArrayDeque<>(), new ArrayDeque<>()))
            .limit(CONNECTIONS)
            .toList();
    private final Map<Long, RelayedRequest> requests = new HashMap<>();
    private final List<Effect.Granted> delivered = new ArrayList<>();

    private record Link(RelayedConnection connection, Deque<Command> toServer, Deque<Effect.Reply> toRelay) {}

    static LongStream seeds() {
        return LongStream.range(0, 40);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void theRelayAgreesWithTheServerWheneverNothingIsUnderWay(long seed) {
        Random random = new Random(seed);
        for (int step = 1; step <= STEPS; step++) {
            int index = random.nextInt(CONNECTIONS);
            switch (random.nextInt(10)) {
                case 0 -> acquire(index, random);
                case 1 -> release(index, random);
                case 2, 3, 4 -> reachServer(links.get(index));
                case 5, 6, 7 -> reachRelay(links.get(index));
                default -> pass(random.nextDouble() * (seed % 2 == 0 ? 0.05 : 0.5));
            }
            if (step % 100 == 0) {
                settle();
                KEYS.forEach(this::compare);
            }
        }
        for (int second = 0; second < 20; second++) {
            pass(1);
            settle();
        }

        assertThat(outcomesIn(relay.events.getFirst())).isEqualTo(outcomesIn(truth));
        assertThat(relay.table.size()).isZero();
        assertThat(relay.state().keyCount()).isZero();
    }

    private void acquire(int index, Random random) {
        int first = random.nextInt(KEYS.size());
        KeySet keys = new KeySet(KEYS.subList(first, Math.min(KEYS.size(), first + (random.nextInt(4) == 0 ? 2 : 1))));
        RelayedRequest.Acquire request =
                relay.acquire(links.get(index).connection(), keys, random.nextInt(4), 1 + random.nextInt(3));
        requests.put(request.id(), request);
        links.get(index)
                .toServer()
                .add(new Command.Acquire(
                        new Requester(index, request.id()),
                        keys,
                        request.owner(),
                        TimeUnit.SECONDS.toNanos(request.waitSeconds()),
                        TimeUnit.SECONDS.toNanos(request.leaseSeconds())));
    }

    /** Releases one of the latest grants on any connection, possibly for the second time. */
    private void release(int index, Random random) {
        if (!delivered.isEmpty()) {
            Effect.Granted grant = delivered.reversed().get(random.nextInt(Math.min(3, delivered.size())));
            RelayedRequest request = relay.release(links.get(index).connection(), grant.keys(), grant.fencingToken());
            requests.put(request.id(), request);
            links.get(index)
                    .toServer()
                    .add(new Command.Release(new Requester(index, request.id()), grant.keys(), grant.fencingToken()));
        }
    }

    private void reachServer(Link link) {
        if (!link.toServer().isEmpty()) {
            server.apply(link.toServer().remove(), relay.now());
        }
    }

    private void happened(Effect effect) {
        truth.add(effect);
        if (effect instanceof Effect.Reply reply) {
            links.get((int) reply.requester().connection()).toRelay().add(reply);
        }
    }

    private void reachRelay(Link link) {
        Effect.Reply reply = link.toRelay().poll();
        if (reply == null) {
            return;
        }
        RelayedRequest request =
                Objects.requireNonNull(requests.remove(reply.requester().correlation()));
        switch (reply) {
            case Effect.Granted granted -> {
                relay.grant(request, granted.fencingToken());
                delivered.add(granted);
            }
            case Effect.TimedOut _ -> relay.answer(request, RelayedReply.Outcome.TIMED_OUT);
            case Effect.Busy _ -> relay.answer(request, RelayedReply.Outcome.BUSY);
            case Effect.Released _ -> relay.answer(request, RelayedReply.Outcome.RELEASED);
            case Effect.NotCurrent _ -> relay.answer(request, RelayedReply.Outcome.NOT_CURRENT);
            case Effect.OtherKeySet _ -> relay.answer(request, RelayedReply.Outcome.OTHER_KEY_SET);
        }
    }

    private void pass(double seconds) {
        relay.thread.advanceSeconds(seconds);
        server.apply(new Command.Sweep(), relay.now());
    }

    private void settle() {
        while (links.stream()
                .anyMatch(link -> !link.toServer().isEmpty() || !link.toRelay().isEmpty())) {
            links.forEach(this::reachServer);
            links.forEach(this::reachRelay);
        }
    }

    /** The relay may still show a holder whose lease has ended on the server, but never lacks or confuses one. */
    private void compare(Key key) {
        long token = server.view(key)
                .map(KeyView::holder)
                .map(KeyView.HolderView::fencingToken)
                .orElse(0L);
        if (token != 0) {
            assertThat(relay.tokenOf(key)).isEqualTo(token);
        } else if (relay.tokenOf(key) != 0) {
            assertThat(outcomesIn(truth)).contains("Expired " + relay.tokenOf(key));
        }
        assertThat(relay.state().queue(key, STEPS).stream().map(KeyView.WaiterView::owner))
                .isSubsetOf(server.queue(key, STEPS).stream()
                        .map(KeyView.WaiterView::owner)
                        .toList());
    }

    private static List<String> outcomesIn(List<Effect> effects) {
        return effects.stream()
                .filter(effect -> effect instanceof Effect.Reply || effect instanceof Effect.Expired)
                .map(effect -> effect.getClass().getSimpleName() + " " + TableFixture.tokenIn(effect))
                .sorted()
                .toList();
    }
}
