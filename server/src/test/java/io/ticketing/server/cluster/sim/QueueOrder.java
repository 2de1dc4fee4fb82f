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
 * Within a leader term, what a node lets out is what the reference model does on the same commands, in the same order: the queues
 * are fair, and nothing is left out or told twice.
 */
final class QueueOrder implements LockWatcher {
    private final LockLimits limits;
    private final LongSupplier nanoTime;
    private final ArrayDeque<Effect> expected = new ArrayDeque<>();
    private @Nullable ReferenceTable reference;

    QueueOrder(LockLimits limits, LongSupplier nanoTime) {
        this.limits = limits;
        this.nanoTime = nanoTime;
    }

    /** Only a leader's own table takes commands; what the last leader term has not published yet may still be. */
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
        Truth.require(effect.equals(next), "The reference model does " + next + ", the node " + effect);
        if (reference != null && effect instanceof Effect.Granted granted) {
            reference.beginLease(granted.fencingToken(), nanoTime.getAsLong());
        }
    }
}
