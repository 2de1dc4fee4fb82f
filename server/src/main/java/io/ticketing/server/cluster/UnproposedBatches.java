package io.ticketing.server.cluster;

import io.ticketing.server.lock.Effect;
import java.util.ArrayDeque;
import java.util.List;

/** What a leader decided and has not proposed yet, each batch as much as one log entry may carry. Used on the loop only. */
final class UnproposedBatches {
    private final ArrayDeque<Batch> batches = new ArrayDeque<>(List.of(new Batch()));
    private int size;
    private int ofWaiters;

    void add(Effect effect, long atNanos) {
        if (batches.getLast().isFull() && !completesAReclaim(effect)) {
            batches.add(new Batch());
        }
        batches.getLast().add(effect, atNanos);
        size++;
        ofWaiters += Batch.isOfWaiter(effect) ? 1 : 0;
    }

    /** Both halves of a reclaim go into one entry: if the log kept only the end of the old grant, the key would be free too early. */
    private static boolean completesAReclaim(Effect effect) {
        return effect instanceof Effect.Granted granted && granted.isReclaim();
    }

    boolean isEmpty() {
        return batches.getFirst().isEmpty();
    }

    /** How many effects are in it, but for those of waiters: they take no room in the log, and a failover brings all of them at once. */
    int load() {
        return size - ofWaiters;
    }

    /** How many waits begin in it, or end without a grant. */
    int ofWaiters() {
        return ofWaiters;
    }

    /** Whether any of it must have its place in the log. */
    boolean needsLog() {
        return batches.getFirst().needsLog();
    }

    /** Whether the next entry has no room for more. */
    boolean isNextFull() {
        return batches.getFirst().isFull();
    }

    /** Takes out the oldest batch, which may be empty. */
    Batch take() {
        Batch oldest = batches.remove();
        size -= oldest.size();
        ofWaiters -= oldest.ofWaiters();
        if (batches.isEmpty()) {
            batches.add(new Batch());
        }
        return oldest;
    }

    /** All of it, in order; it stays. */
    List<Batch> batches() {
        return List.copyOf(batches);
    }
}
