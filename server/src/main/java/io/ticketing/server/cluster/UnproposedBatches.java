package io.ticketing.server.cluster;

import io.ticketing.server.lock.CommittedState;
import io.ticketing.server.lock.Effect;
import io.ticketing.server.lock.Grantee;
import java.util.ArrayDeque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The results of lock commands that the leader has not proposed yet, in batches that are each small enough for one log
 * entry. Use it only on the loop thread.
 */
final class UnproposedBatches {
    private final ArrayDeque<Batch> batches = new ArrayDeque<>(List.of(new Batch()));
    private final CommittedState state;
    private int size;
    private int waiterEffects;

    UnproposedBatches(CommittedState state) {
        this.state = state;
    }

    void add(Effect effect, @Nullable Grantee grantee, long horizonNanos, long atNanos) {
        if (batches.getLast().isFull() && !completesAReclaim(effect)) {
            batches.add(new Batch());
        }
        Batch last = batches.getLast();
        last.add(effect, grantee, atNanos);
        last.needHorizon(horizonNanos);
        if (last.isFull()) {
            // The next effect begins another batch, and the table has already changed again when it arrives.
            last.endAt(state.mark());
        }
        size++;
        waiterEffects += Batch.isWaiterEffect(effect) ? 1 : 0;
    }

    /**
     * Returns whether the effect is the new grant of a reclaim, in which a client's retry replaces its own earlier
     * grant. The end of the old grant and the new grant must go into one log entry: if only the end were committed, the
     * key would become free too early.
     */
    private static boolean completesAReclaim(Effect effect) {
        return effect instanceof Effect.Granted granted && granted.isReclaim();
    }

    boolean isEmpty() {
        return batches.getFirst().isEmpty();
    }

    /**
     * Returns the number of results that wait to be proposed, not counting waiters that join a queue or leave it
     * without the lock. Those queue changes take no space in the log, and after a failover they all arrive at once.
     */
    int load() {
        return size - waiterEffects;
    }

    /** Returns how many of the unproposed results queue a waiter, or remove a waiter without granting it the lock. */
    int waiterEffects() {
        return waiterEffects;
    }

    /**
     * Returns whether the next batch must go through the Raft log, because it contains a reply or a change of holder.
     */
    boolean needsLog() {
        return batches.getFirst().needsLog();
    }

    /** Returns the oldest batch, without removing it. */
    Batch next() {
        return batches.getFirst();
    }

    /** Removes and returns the oldest batch, which may be empty. */
    Batch take() {
        Batch oldest = batches.remove();
        size -= oldest.size();
        waiterEffects -= oldest.waiterEffects();
        if (batches.isEmpty()) {
            oldest.endAt(state.mark());
            batches.add(new Batch());
        }
        return oldest;
    }

    /** Returns all batches in order, without removing them. */
    List<Batch> batches() {
        return List.copyOf(batches);
    }
}
