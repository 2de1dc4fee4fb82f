package io.ticketing.server.lock;

import io.ticketing.protocol.Key;
import io.ticketing.protocol.MatrixRow;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The lock table's entry for one key, with its holder and its waiters. A key without a holder is kept free for its
 * first waiter, which still needs other keys or waits for the end of the grace period.
 */
final class KeyEntry {
    final Key key;
    /** Null while the key has no waiters, which is the usual case. */
    private @Nullable WaitQueue queue;

    private @Nullable Grant grant;
    private @Nullable Grant previous;
    private MatrixRow lastRow = MatrixRow.A1;
    private long changedNanos;

    KeyEntry(Key key) {
        this.key = key;
    }

    /** Returns the current grant, whose lease may have expired, or null if the key is not held. */
    @Nullable
    Grant grant() {
        return grant;
    }

    /**
     * Returns the token of a free key's last holder, or 0 if the key has had no holder since it was added to the lock
     * table.
     */
    long previousToken() {
        return previous == null ? 0 : previous.token();
    }

    /** Returns the case of the specification that last changed this key, such as A4 for a queued acquire. */
    MatrixRow lastRow() {
        return lastRow;
    }

    long changedNanos() {
        return changedNanos;
    }

    void takenBy(Grant newGrant) {
        grant = newGrant;
        previous = null;
    }

    void freed() {
        previous = grant;
        grant = null;
    }

    WaitQueue.QueueLink join(Waiter waiter) {
        if (queue == null) {
            queue = new WaitQueue();
        }
        return queue.join(waiter);
    }

    void leave(WaitQueue.QueueLink link) {
        Objects.requireNonNull(queue).leave(link);
        if (queue.isEmpty()) {
            queue = null;
        }
    }

    int waiterCount() {
        return queue == null ? 0 : queue.size();
    }

    @Nullable
    Waiter head() {
        return queue == null ? null : queue.head();
    }

    /** Returns when the first waiter was queued, or 0 if nobody waits. */
    long oldestWaiterSinceNanos() {
        Waiter head = head();
        return head == null ? 0 : head.queuedNanos();
    }

    /** Returns the first waiters in the queue, at most {@code limit} of them. */
    List<Waiter> waiters(int limit) {
        return queue == null ? List.of() : queue.first(limit);
    }

    void changed(MatrixRow row, long nowNanos) {
        lastRow = row;
        changedNanos = nowNanos;
    }

    boolean isHeld() {
        return grant != null;
    }

    boolean isHeldBy(long token) {
        return grant != null && grant.token() == token;
    }

    /** Returns whether the holder's lease has expired, so that the next acquire may take the key. */
    boolean isExpired(long nowNanos) {
        return grant != null && grant.hasEnded(nowNanos);
    }

    /** Returns whether the key has neither a holder nor waiters, so that it can be deleted. */
    boolean isIdle() {
        return grant == null && queue == null;
    }
}
