package io.ticketing.app.operations.analysis.findings.generator;

import io.ticketing.server.config.LockLimits;
import io.ticketing.server.lock.Command;
import io.ticketing.server.lock.Effect;
import io.ticketing.server.lock.Grantee;
import io.ticketing.server.lock.InitialHolder;
import io.ticketing.server.lock.KeyView;
import io.ticketing.server.lock.LockState;
import io.ticketing.server.lock.LockTable;
import io.ticketing.server.loop.AbstractLockLoop;
import io.ticketing.server.loop.DeadlineTimer;
import io.ticketing.server.loop.NotServed;
import io.ticketing.server.single.InMemoryLockLoop;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * The loop that processes lock requests in one simulated server process, using the real lock table. It has no Raft log:
 * a decision takes effect at once, and a new term begins with the holders that are passed to {@link #serve}.
 */
public final class TableLoop extends AbstractLockLoop {
    private final LockLimits limits;
    private final boolean sweepsAtOnce;
    private final DeadlineTimer deadline;
    private final List<Effect.Granted> granted = new ArrayList<>();
    private LockTable table;
    private boolean isServing;

    /** The state that survives a change of leader. */
    public record Replicated(List<InitialHolder> holders, long highestToken) {
        public static final Replicated NOTHING = new Replicated(List.of(), 0);
    }

    public TableLoop(Setup setup, VirtualTime time) {
        super(time, time::nowNanos);
        limits = setup.limits();
        sweepsAtOnce = setup.nodes() > 1;
        deadline = new DeadlineTimer(time, time::nowNanos, this::advance);
        table = tableOf(Replicated.NOTHING);
        sweep();
    }

    /** Begins a term. The inherited holders have no connections, and there are no waiters. */
    public void serve(Replicated state) {
        replace(state);
        isServing = true;
        flush();
    }

    void grantNothingUntil(long endNanos) {
        table.grantNothingUntil(endNanos, TimeUnit.MINUTES.toNanos(1));
        flush();
    }

    /** Ends the term and tells the waiters to retry. */
    @Override
    public void stop() {
        isServing = false;
        deadline.cancel();
        table.forEachWaiting(this::decline);
        replace(replicated());
    }

    public Replicated replicated() {
        Map<Long, InitialHolder> byToken = new TreeMap<>();
        table.keys().stream()
                .flatMap(key -> table.view(key).map(KeyView::holder).stream())
                .forEach(held -> byToken.put(
                        held.fencingToken(),
                        new InitialHolder(
                                held.keys(),
                                held.owner(),
                                held.fencingToken(),
                                held.grantedNanos(),
                                held.leaseNanos(),
                                granteeOf(held))));
        return new Replicated(List.copyOf(byToken.values()), table.highestToken());
    }

    private Grantee granteeOf(KeyView.HolderView held) {
        return connections()
                .find(held.requester().connection())
                .map(client -> new Grantee(
                        client.remote().toString(), client.credential().name(), client.wire()))
                .orElse(held.inheritedGrantee());
    }

    private void replace(Replicated state) {
        table = tableOf(state);
        watchers.onStateReplaced(table, nowNanos());
    }

    private LockTable tableOf(Replicated state) {
        return new LockTable(limits, state.highestToken(), state.holders(), effect -> {
            if (effect instanceof Effect.Granted grant) {
                granted.add(grant);
            }
            publish(effect, nowNanos());
        });
    }

    @Override
    public LockState state() {
        return table;
    }

    @Override
    protected void applyNext(Command command) {
        if (!isServing) {
            decline(command);
            return;
        }
        watchers.onCommand(command, nowNanos());
        table.apply(command, nowNanos());
        granted.forEach(grant -> table.beginLease(grant.keys(), grant.fencingToken(), nowNanos()));
        granted.clear();
    }

    @Override
    protected NotServed notServedReason() {
        return new NotServed.NoLeader();
    }

    @Override
    public void flush() {
        replies.flush();
        if (isServing) {
            deadline.armAt(table.nextDeadlineNanos());
        }
    }

    private void advance() {
        apply(sweepsAtOnce ? new Command.Sweep() : new Command.Advance());
        flush();
    }

    private void sweep() {
        apply(new Command.Sweep());
        flush();
        var _ = thread.schedule(this::sweep, InMemoryLockLoop.SWEEP_EVERY_NANOS);
    }
}
