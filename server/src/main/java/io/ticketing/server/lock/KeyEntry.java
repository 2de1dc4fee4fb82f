package io.ticketing.server.lock;

import io.ticketing.protocol.Key;
import io.ticketing.protocol.MatrixRow;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A registered key: who holds it and who waits for it. Without a grant it is reserved for the head of its queue. */
final class KeyEntry {
    final Key key;
    /** Null while nobody waits, as for most keys. */
    private @Nullable WaitQueue queue;

    private @Nullable Grant grant;
    private @Nullable Grant previous;
    private MatrixRow lastRow = MatrixRow.A1;
    private long changedNanos;

    KeyEntry(Key key) {
        this.key = key;
    }

    /** Who holds the key, though the lease may have ended; null when nobody does. */
    @Nullable
    Grant grant() {
        return grant;
    }

    /** While nobody holds it: the token of its last holder since it was registered, 0 for none. */
    long previousToken() {
        return previous == null ? 0 : previous.token();
    }

    /** The matrix row of the last change. */
    MatrixRow lastRow() {
        return lastRow;
    }

    /** When the last change was. */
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

    WaitQueue.Place join(Waiter waiter) {
        if (queue == null) {
            queue = new WaitQueue();
        }
        return queue.join(waiter);
    }

    void leave(WaitQueue.Place place) {
        Objects.requireNonNull(queue).leave(place);
        if (queue.isEmpty()) {
            queue = null;
        }
    }

    int waiterCount() {
        return queue == null ? 0 : queue.size();
    }

    /** Who has waited longest. */
    @Nullable
    Waiter head() {
        return queue == null ? null : queue.head();
    }

    /** The first waiters in order, at most {@code limit}. */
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

    /** Whether its holder's lease has ended, so that the next acquire may take it over. */
    boolean isExpired(long nowNanos) {
        return grant != null && grant.hasEnded(nowNanos);
    }

    /** Whether nobody holds it and nobody waits: it need not be registered. */
    boolean isIdle() {
        return grant == null && queue == null;
    }
}
