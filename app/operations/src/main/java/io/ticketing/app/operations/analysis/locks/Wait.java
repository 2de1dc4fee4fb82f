package io.ticketing.app.operations.analysis.locks;

import io.ticketing.app.operations.analysis.client.Client;
import io.ticketing.app.operations.state.WaitStart;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ObservedWaiter;
import io.ticketing.observer.ReportedEvent;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * A queued request, as reported by its event. Waits are compared by identity, because two waits may have the same owner
 * id.
 */
public final class Wait {
    private final ReportedEvent queued;
    private final Client client;
    private volatile long sinceNanos;
    private boolean certain = true;

    Wait(ReportedEvent queued, Client client) {
        this.queued = queued;
        this.client = client;
        this.sinceNanos = queued.atNanos();
    }

    /** Returns the waiting client. Use it only on the tracker's thread. */
    public Client client() {
        return client.current();
    }

    public ReportedEvent queued() {
        return queued;
    }

    /** Returns this wait in the form in which a server reports a waiter. */
    public ObservedWaiter asObserved() {
        return new ObservedWaiter(
                owner(),
                queued.connection(),
                address(),
                sinceNanos(),
                endsNanos(),
                TimeUnit.SECONDS.toMillis(queued.leaseSeconds()),
                queued.keys().size() == 1 ? List.of() : queued.keys(),
                queued.wire());
    }

    /** Returns the sequence number of the event that queued the request. */
    public long sequence() {
        return queued.sequence();
    }

    /** Returns the unsigned owner id that the client sent with the request. */
    public long owner() {
        return queued.owner();
    }

    /** Returns the client's {@code host:port}. */
    public String address() {
        return queued.address();
    }

    /** Returns when the request was queued, from the local monotonic clock. */
    public long queuedNanos() {
        return queued.atNanos();
    }

    /**
     * Returns since when the client has waited, which is earlier if it has asked again after a restart or a failover.
     * Ages count from here. Sums count from {@link #queuedNanos}, because they already contain the earlier request.
     */
    public long sinceNanos() {
        return sinceNanos;
    }

    /** Returns how much of a time span the client has spent waiting. */
    public long waitedNanos(long fromNanos, long toNanos) {
        return Math.max(0, toNanos - Math.max(fromNanos, sinceNanos));
    }

    void date(WaitStart start) {
        if (start.sequence() == sequence()) {
            sinceNanos = start.sinceNanos();
        }
    }

    /** Returns when the request times out on the server, from the local monotonic clock. */
    public long endsNanos() {
        return queued.atNanos() + TimeUnit.SECONDS.toNanos(queued.waitSeconds());
    }

    /** Returns whether no event was missed since the request was queued, so that it is certainly still waiting. */
    public boolean isCertain() {
        return certain;
    }

    /** Marks the wait as uncertain: events were missed, so it may have ended. */
    void markUncertain() {
        certain = false;
    }

    /**
     * Returns whether this holder is the result of granting this request. In that case the request is no longer
     * waiting, and its grant event has not arrived yet.
     */
    public boolean becameGrantOf(ObservedHolder holder) {
        return holder.owner() == owner()
                && holder.openConnection() == queued.connection()
                && holder.grantedNanos() - queuedNanos() > 0;
    }
}
