package io.ticketing.app.learn.simulation;

import io.ticketing.app.learn.simulation.scene.NodeState;
import io.ticketing.app.learn.simulation.scene.ScenarioKey;
import io.ticketing.protocol.Key;
import io.ticketing.server.config.LockLimits;
import io.ticketing.server.lock.Command;
import io.ticketing.server.lock.Effect;
import io.ticketing.server.lock.KeyView;
import io.ticketing.server.lock.LockTable;
import io.ticketing.server.lock.Requester;
import io.ticketing.server.single.InMemoryLockLoop;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A lock table with a server's timers, on a virtual clock. This class is not thread-safe.
 *
 * <p>A single server wakes the table at its next deadline and sweeps it for expired keys every five seconds; a leader
 * commits the expiry of a key at its deadline. See the rules on when expiry is processed in {@code docs/matrix.md}.
 */
public final class VirtualServer implements LockService {
    private final boolean cluster;
    private final LockTable table;
    private final Map<String, Long> connections = new HashMap<>();
    private final Map<Long, SentRequest> requests = new HashMap<>();
    private final Map<Long, String> holders = new HashMap<>();
    private final Listener listener;
    private boolean hasChanged;
    private long nowNanos;
    private long nextSweepNanos;
    private long connectionNumbers;
    private long correlations;

    /** Creates a server that removes a holder as soon as its lease ends. */
    public VirtualServer(LockLimits limits, Listener listener) {
        this(limits, true, InMemoryLockLoop.SWEEP_EVERY_NANOS, listener);
    }

    /**
     * Creates a server whose first periodic sweep for expired keys comes after {@code sweepNanos}. A cluster's leader
     * has no periodic sweep.
     */
    public VirtualServer(LockLimits limits, boolean cluster, long sweepNanos, Listener listener) {
        this.listener = listener;
        this.cluster = cluster;
        this.nextSweepNanos = sweepNanos;
        this.table = new LockTable(limits, 0, this::onEffect);
    }

    public static VirtualServer withDefaultLimits(LockService.Listener listener) {
        return new VirtualServer(LockLimits.DEFAULT, listener);
    }

    @Override
    public long nowNanos() {
        return nowNanos;
    }

    @Override
    public void receive(int slot, SentRequest asked) {
        long correlation = ++correlations;
        requests.put(correlation, asked);
        long connection = connections.computeIfAbsent(asked.actor(), _ -> ++connectionNumbers);
        Requester requester = new Requester(connection, correlation);
        apply(commandOf(asked, requester));
    }

    private void apply(Command command) {
        hasChanged = false;
        table.apply(command, nowNanos);
        if (hasChanged) {
            listener.show(List.of());
        }
    }

    private static Command commandOf(SentRequest asked, Requester requester) {
        return switch (asked) {
            case SentRequest.Acquire acquire ->
                new Command.Acquire(
                        requester,
                        acquire.keys(),
                        acquire.owner(),
                        TimeUnit.SECONDS.toNanos(acquire.waitSeconds()),
                        TimeUnit.SECONDS.toNanos(acquire.leaseSeconds()));
            case SentRequest.Release release -> new Command.Release(requester, release.keys(), release.fencingToken());
        };
    }

    @Override
    public void disconnect(String actor) {
        Long connection = connections.remove(actor);
        if (connection != null) {
            apply(new Command.Disconnect(connection));
        }
    }

    @Override
    public void pass(long nanos) {
        long end = nowNanos + nanos;
        while (nextDueNanos() <= end) {
            doNextDue();
        }
        nowNanos = end;
    }

    /** Advances the time without firing timers. Overdue work is done at the next command or the next {@link #pass}. */
    void passLate(long nanos) {
        nowNanos += nanos;
    }

    /** Advances the time to the next timer and fires it. */
    private void doNextDue() {
        long due = nextDueNanos();
        nowNanos = Math.max(nowNanos, due);
        boolean sweeping = cluster || nextSweepNanos <= nowNanos;
        if (nextSweepNanos <= nowNanos) {
            nextSweepNanos += InMemoryLockLoop.SWEEP_EVERY_NANOS;
        }
        apply(sweeping ? new Command.Sweep() : new Command.Advance());
    }

    @Override
    public long nextDueNanos() {
        return cluster ? table.nextDeadlineNanos() : Math.min(table.nextDeadlineNanos(), nextSweepNanos);
    }

    @Override
    public List<NodeState> nodes() {
        return List.of(NodeState.SINGLE_SERVER);
    }

    @Override
    public List<ScenarioKey> keys() {
        return table.keys().stream()
                .sorted()
                .flatMap(key -> keyState(key).stream())
                .toList();
    }

    private Optional<ScenarioKey> keyState(Key key) {
        return table.view(key).map(this::keyState);
    }

    private ScenarioKey keyState(KeyView view) {
        List<String> waiters = table.queue(view.key(), Integer.MAX_VALUE).stream()
                .map(waiter -> actorOf(waiter.requester()))
                .toList();
        KeyView.HolderView holder = view.holder();
        if (holder == null) {
            return ScenarioKey.unheld(view.key(), waiters);
        }
        long left = Math.max(0, holder.leaseEndNanos() - nowNanos);
        String actor = holders.getOrDefault(holder.fencingToken(), "");
        return new ScenarioKey(view.key(), actor, holder.fencingToken(), holder.leaseNanos(), left, left == 0, waiters);
    }

    private String actorOf(Requester requester) {
        SentRequest asked = requests.get(requester.correlation());
        return asked == null ? "" : asked.actor();
    }

    private void onEffect(Effect effect) {
        hasChanged = true;
        switch (effect) {
            case Effect.Queued queued ->
                add(queued, StepOutcome.QUEUED, requests.get(queued.requester().correlation()), queued.owner(), 0);
            case Effect.Granted granted -> {
                holders.put(granted.fencingToken(), actorOf(granted.requester()));
                answer(granted, StepOutcome.GRANTED, granted.owner(), granted.fencingToken());
            }
            case Effect.TimedOut timedOut -> answer(timedOut, StepOutcome.TIMED_OUT, timedOut.owner(), 0);
            case Effect.Busy busy -> answer(busy, StepOutcome.BUSY, busy.owner(), 0);
            case Effect.Released released ->
                answer(released, StepOutcome.RELEASED, released.owner(), released.fencingToken());
            case Effect.NotCurrent refused -> answer(refused, StepOutcome.NOT_CURRENT, 0, refused.fencingToken());
            case Effect.OtherKeySet other -> answer(other, StepOutcome.NOT_CURRENT, 0, other.fencingToken());
            case Effect.Expired expired -> addExpiry(expired, expired.owner(), expired.fencingToken());
            case Effect.WaiterDropped dropped -> {
                SentRequest asked = requests.remove(dropped.requester().correlation());
                add(dropped, StepOutcome.DROPPED, asked, dropped.owner(), 0);
            }
            // A lease that expires without waiters (Lapsed) changes nothing that a client was promised. GrantReturned
            // cannot occur, because this server never learns that a reply was lost.
            case Effect.Lapsed _, Effect.GrantReturned _ -> {}
        }
    }

    private void answer(Effect.Reply reply, StepOutcome outcome, long owner, long token) {
        SentRequest asked = requests.remove(reply.requester().correlation());
        add(reply, outcome, asked, owner, token);
    }

    private void addExpiry(Effect effect, long owner, long token) {
        listener.decided(
                0,
                new StepEffect(
                        effect.row(),
                        StepOutcome.EXPIRED,
                        holders.getOrDefault(token, ""),
                        null,
                        effect.keys(),
                        owner,
                        token));
    }

    private void add(Effect effect, StepOutcome outcome, @Nullable SentRequest asked, long owner, long token) {
        String actor = asked == null ? "" : asked.actor();
        listener.decided(0, new StepEffect(effect.row(), outcome, actor, asked, effect.keys(), owner, token));
    }
}
