package io.ticketing.server.lock;

import io.ticketing.protocol.MatrixRow;
import io.ticketing.server.lock.WaitQueue.QueueLink;
import java.util.Comparator;
import java.util.List;

/**
 * An acquire that waits for its keys (case A4 of the specification). It is in the queue of each of its keys, and in a
 * list of all waiters of its connection.
 */
final class Waiter extends AcceptedAcquire {
    /** Orders waiters by arrival, which is the order of every queue. */
    static final Comparator<Waiter> BY_ARRIVAL = Comparator.comparingLong(Waiter::order);

    private final QueueLink[] links;
    private final WaitQueue connectionQueue;
    private final QueueLink connectionLink;
    private final long arrival;
    private final long queuedNanos;
    private final long waitNanos;

    /** Creates the waiter and adds it to the queues of its keys and its connection. */
    Waiter(Command.Acquire request, List<KeyEntry> entries, WaitQueue connectionQueue, long arrival, long queuedNanos) {
        super(request, entries);
        this.connectionQueue = connectionQueue;
        this.arrival = arrival;
        this.queuedNanos = queuedNanos;
        this.waitNanos = request.waitNanos();
        this.links = new QueueLink[entries.size()];
        this.connectionLink = connectionQueue.join(this);
        for (int i = 0; i < links.length; i++) {
            links[i] = entries.get(i).join(this);
            entries.get(i).changed(MatrixRow.A4, queuedNanos);
        }
    }

    Command.Acquire request() {
        return new Command.Acquire(requester(), keys(), owner(), waitNanos, leaseNanos());
    }

    /** Returns the queue of all waiters on this waiter's connection. */
    WaitQueue connectionQueue() {
        return connectionQueue;
    }

    long queuedNanos() {
        return queuedNanos;
    }

    long waitedNanos(long nowNanos) {
        return nowNanos - queuedNanos;
    }

    @Override
    protected long endNanos() {
        return queuedNanos + waitNanos;
    }

    @Override
    protected long order() {
        return arrival;
    }

    /**
     * Returns the waiter's position in the longest of its keys' queues, where 1 is the front. The result is valid only
     * right after the waiter has joined.
     */
    int position() {
        int worst = 0;
        for (KeyEntry entry : entries()) {
            worst = Math.max(worst, entry.waiterCount());
        }
        return worst;
    }

    /** Returns whether the waiter can be granted: all its keys are free, and it is first in all their queues. */
    boolean isNext() {
        for (KeyEntry entry : entries()) {
            if (entry.isHeld() || entry.head() != this) {
                return false;
            }
        }
        return true;
    }

    /** Removes the waiter from all its queues. */
    void leave(MatrixRow row, long nowNanos) {
        connectionQueue.leave(connectionLink);
        for (int i = 0; i < links.length; i++) {
            KeyEntry entry = entries().get(i);
            entry.leave(links[i]);
            entry.changed(row, nowNanos);
        }
    }
}
