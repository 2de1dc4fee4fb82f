package io.ticketing.server.lock;

import io.ticketing.protocol.MatrixRow;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Grants freed keys to their waiters in order of arrival. A key without waiters is deleted, and a key whose first
 * waiter still needs other keys is kept free for that waiter. One pass is enough: a waiter that leaves the queues with
 * a grant holds its keys, so it cannot unblock another waiter.
 */
final class Handover {
    private final LockTableStore store;
    private final Consumer<? super Effect> sink;

    Handover(LockTableStore store, Consumer<? super Effect> sink) {
        this.store = store;
        this.sink = sink;
    }

    /**
     * Offers the keys to their first waiters. The list may contain held keys and duplicates. {@code cause} is the case
     * of the specification that freed the keys, such as a release or an expiry.
     */
    void offer(List<KeyEntry> keys, MatrixRow cause, long nowNanos) {
        if (keys.size() == 1) {
            Waiter head = headOf(keys.getFirst());
            if (head != null) {
                offer(head, cause, nowNanos);
            }
        } else {
            headsOf(keys).forEach(head -> offer(head, cause, nowNanos));
        }
    }

    private void offer(Waiter waiter, MatrixRow cause, long nowNanos) {
        if (waiter.isPending() && waiter.isNext() && !store.isInGrace()) {
            grant(waiter, cause, nowNanos);
        }
    }

    private List<Waiter> headsOf(List<KeyEntry> keys) {
        List<Waiter> heads = new ArrayList<>(keys.size());
        for (KeyEntry entry : keys) {
            Waiter head = headOf(entry);
            if (head != null) {
                heads.add(head);
            }
        }
        heads.sort(Waiter.BY_ARRIVAL);
        return heads;
    }

    /** Returns the key's first waiter. If there is none, returns null and deletes the key unless it is held. */
    private @Nullable Waiter headOf(KeyEntry entry) {
        Waiter head = entry.head();
        if (head == null && entry.isIdle()) {
            store.unregister(entry);
        }
        return head;
    }

    private void grant(Waiter waiter, MatrixRow cause, long nowNanos) {
        Command.Acquire request = waiter.request();
        store.dequeue(waiter, MatrixRow.A4, nowNanos);
        sink.accept(
                store.grant(request, waiter.entries(), MatrixRow.A4, cause, waiter.waitedNanos(nowNanos), nowNanos));
    }
}
