package io.ticketing.server.lock;

import io.ticketing.protocol.MatrixRow;
import io.ticketing.server.lock.WaitQueue.Place;
import java.util.Comparator;
import java.util.List;

/** A request that waits (row A4): it stands in the queue of each of its keys and in that of its connection. */
final class Waiter extends AcceptedAcquire {
    /** Who came first; the order of every queue. */
    static final Comparator<Waiter> BY_ARRIVAL = Comparator.comparingLong(Waiter::order);

    private final Place[] places;
    private final WaitQueue ofConnection;
    private final Place connectionPlace;
    private final long arrival;
    private final long queuedNanos;
    private final long waitNanos;

    /** Joins the queues of the keys and that of the connection. */
    Waiter(Command.Acquire request, List<KeyEntry> entries, WaitQueue ofConnection, long arrival, long queuedNanos) {
        super(request, entries);
        this.ofConnection = ofConnection;
        this.arrival = arrival;
        this.queuedNanos = queuedNanos;
        this.waitNanos = request.waitNanos();
        this.places = new Place[entries.size()];
        this.connectionPlace = ofConnection.join(this);
        for (int i = 0; i < places.length; i++) {
            places[i] = entries.get(i).join(this);
            entries.get(i).changed(MatrixRow.A4, queuedNanos);
        }
    }

    Command.Acquire request() {
        return new Command.Acquire(requester(), keys(), owner(), waitNanos, leaseNanos());
    }

    /** All who wait on its connection. */
    WaitQueue ofConnection() {
        return ofConnection;
    }

    long queuedNanos() {
        return queuedNanos;
    }

    long waitedNanos(long nowNanos) {
        return nowNanos - queuedNanos;
    }

    @Override
    long endNanos() {
        return queuedNanos + waitNanos;
    }

    @Override
    long order() {
        return arrival;
    }

    /** Its place in the longest of its queues, just after it joined; 1 is the head. */
    int position() {
        int worst = 0;
        for (KeyEntry entry : entries()) {
            worst = Math.max(worst, entry.waiterCount());
        }
        return worst;
    }

    /** Whether it is its turn: nobody holds its keys, and it is at the head of every queue that it stands in. */
    boolean isNext() {
        for (KeyEntry entry : entries()) {
            if (entry.isHeld() || entry.head() != this) {
                return false;
            }
        }
        return true;
    }

    /** Gives up all its places. */
    void leave(MatrixRow row, long nowNanos) {
        ofConnection.leave(connectionPlace);
        for (int i = 0; i < places.length; i++) {
            KeyEntry entry = entries().get(i);
            entry.leave(places[i]);
            entry.changed(row, nowNanos);
        }
    }
}
