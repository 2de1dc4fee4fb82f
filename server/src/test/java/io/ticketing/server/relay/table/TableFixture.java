package io.ticketing.server.relay.table;

import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.protocol.WireVersion;
import io.ticketing.server.lock.Effect;
import io.ticketing.server.lock.KeyView;
import io.ticketing.server.lock.LockState;
import io.ticketing.server.loop.LockWatcher;
import io.ticketing.server.loop.ManualLoopThread;
import io.ticketing.server.relay.RelayedConnection;
import io.ticketing.server.relay.RelayedReply;
import io.ticketing.server.relay.RelayedRequest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Plays the relay's part for a {@link RelayTable} in virtual time, and records the events that observers would get. */
final class TableFixture {
    private static final HostPort RELAY = new HostPort("127.0.0.1", 5225);

    final ManualLoopThread thread = new ManualLoopThread();
    final RelayTable table;
    /** The events of each node's observer port. */
    final List<List<Effect>> events = new ArrayList<>();

    private final Map<RelayedRequest, RelayedConnection> senders = new HashMap<>();
    private long lastId;

    TableFixture(int nodes, TableLimits limits) {
        table = new RelayTable(nodes, limits, thread, thread);
        table.start();
        for (int node = 0; node < nodes; node++) {
            List<Effect> seen = new ArrayList<>();
            events.add(seen);
            table.statisticsOf(node).loop().watch(new LockWatcher() {
                @Override
                public void onEffect(Effect effect, long nowNanos) {
                    if (!(effect instanceof Effect.Lapsed)) {
                        seen.add(effect);
                    }
                }
            });
        }
    }

    TableFixture(int nodes) {
        this(nodes, new TableLimits(1_000, 1_000));
    }

    /** Returns a time that is later than all earlier ones. */
    long now() {
        thread.advanceSeconds(1e-6);
        return thread.getAsLong();
    }

    RelayedConnection open(int node) {
        long id = ++lastId;
        RelayedConnection connection =
                new RelayedConnection(id, node, RELAY.withPort(40_000 + (int) (id % 20_000)), RELAY, WireVersion.V0_4);
        table.opened(connection, now());
        return connection;
    }

    RelayedRequest.Acquire acquire(RelayedConnection from, KeySet keys, int waitSeconds, int leaseSeconds) {
        long id = ++lastId;
        return sent(from, new RelayedRequest.Acquire(id, keys, id, waitSeconds, leaseSeconds, now()));
    }

    RelayedRequest.Release release(RelayedConnection from, KeySet keys, long token) {
        return sent(from, new RelayedRequest.Release(++lastId, keys, token, now()));
    }

    private <R extends RelayedRequest> R sent(RelayedConnection from, R request) {
        senders.put(request, from);
        table.requested(from, request);
        return request;
    }

    void grant(RelayedRequest request, long token) {
        table.replied(senderOf(request), new RelayedReply.Answer(request, RelayedReply.Outcome.GRANTED, token, now()));
    }

    void answer(RelayedRequest request, RelayedReply.Outcome outcome) {
        long token = request instanceof RelayedRequest.Release release ? release.fencingToken() : 0;
        table.replied(senderOf(request), new RelayedReply.Answer(request, outcome, token, now()));
    }

    private RelayedConnection senderOf(RelayedRequest request) {
        return Objects.requireNonNull(senders.remove(request));
    }

    LockState state() {
        return table.statisticsOf(0).loop().state();
    }

    /** Returns the token of the key's holder, or 0. */
    long tokenOf(Key key) {
        return state().view(key)
                .map(KeyView::holder)
                .map(KeyView.HolderView::fencingToken)
                .orElse(0L);
    }

    NodeFigures figuresOf(int node) {
        return table.statisticsOf(node).raftState().build();
    }

    /** Removes the events of a node's port, and returns them as text such as "Granted A4 7". */
    List<String> takeEvents(int node) {
        List<String> taken = events.get(node).stream()
                .map(effect -> (effect.getClass().getSimpleName() + " " + effect.row() + " " + tokenIn(effect)).strip())
                .toList();
        events.get(node).clear();
        return taken;
    }

    /** Returns the token that an event grants, releases, expires or refuses, or an empty string. */
    static String tokenIn(Effect effect) {
        return switch (effect) {
            case Effect.Granted granted -> Long.toString(granted.fencingToken());
            case Effect.Released released -> Long.toString(released.fencingToken());
            case Effect.Expired expired -> Long.toString(expired.fencingToken());
            case Effect.NotCurrent refused -> Long.toString(refused.fencingToken());
            case Effect.Queued _,
                    Effect.TimedOut _,
                    Effect.Busy _,
                    Effect.OtherKeySet _,
                    Effect.Lapsed _,
                    Effect.WaiterDropped _,
                    Effect.GrantReturned _ -> "";
        };
    }
}
