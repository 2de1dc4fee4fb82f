package io.ticketing.server.cluster.sim;

import io.ticketing.server.config.LockLimits;
import io.ticketing.server.lock.Command;
import io.ticketing.server.lock.Effect;
import io.ticketing.server.lock.LockState;
import io.ticketing.server.lock.ReferenceTable;
import io.ticketing.server.loop.LockWatcher;
import io.ticketing.server.replica.Replica;
import java.util.ArrayDeque;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Checks that, during each period as leader, a node publishes the same results in the same order as the simple
 * reference implementation of the lock table. That proves that the queues are fair and that no result is lost or
 * duplicated.
 */
final class ReferenceModelWatcher implements LockWatcher {
    private final LockLimits limits;
    private final LongSupplier nanoTime;
    private final ArrayDeque<Effect> expected = new ArrayDeque<>();
    private @Nullable ReferenceTable reference;

    ReferenceModelWatcher(LockLimits limits, LongSupplier nanoTime) {
        this.limits = limits;
        this.nanoTime = nanoTime;
    }

    /**
     * Starts a new reference table when the node becomes leader, and drops it when the node stops leading. In the
     * second case the expected results are kept, because the node may still publish them later.
     */
    @Override
    public void onStateReplaced(LockState after, long nowNanos) {
        if (after instanceof Replica) {
            reference = null;
        } else {
            expected.clear();
            reference = new ReferenceTable(limits, after);
        }
    }

    @Override
    public void onCommand(Command command, long nowNanos) {
        if (reference != null) {
            expected.addAll(reference.apply(command, nowNanos));
        }
    }

    @Override
    public void onEffect(Effect effect, long nowNanos) {
        Effect next = expected.poll();
        CommittedLogModel.require(effect.equals(next), "The reference model does " + next + ", the node " + effect);
        if (reference != null && effect instanceof Effect.Granted granted) {
            reference.beginLease(granted.fencingToken(), nanoTime.getAsLong());
        }
    }
}
