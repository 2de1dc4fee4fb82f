package io.ticketing.app.insight.locks;

import io.ticketing.app.insight.client.Client;
import io.ticketing.observer.ObservedEvent;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ObservedWaiter;
import java.util.List;

/** A request in the queue, as its event told. Told apart by identity: one owner may wait twice. */
public final class Wait {
    private static final long NANOS_PER_SECOND = 1_000_000_000L;
    private static final long MILLIS_PER_SECOND = 1_000L;

    private final ObservedEvent queued;
    private final Client client;
    private boolean certain = true;

    Wait(ObservedEvent queued, Client client) {
        this.queued = queued;
        this.client = client;
    }

    /** Returns the client that waits. Only the thread of the tracker may use it. */
    public Client client() {
        return client.current();
    }

    public ObservedEvent queued() {
        return queued;
    }

    /** Its place in a queue, as a server would show it. */
    public ObservedWaiter asObserved() {
        return new ObservedWaiter(
                owner(),
                queued.connection(),
                address(),
                sinceNanos(),
                endsNanos(),
                queued.leaseSeconds() * MILLIS_PER_SECOND,
                queued.keys().size() == 1 ? List.of() : queued.keys(),
                queued.wire());
    }

    /** The number of the event that told of it. */
    public long sequence() {
        return queued.sequence();
    }

    /** Unsigned. */
    public long owner() {
        return queued.owner();
    }

    /** Of the client, {@code host:port}. */
    public String address() {
        return queued.address();
    }

    /** Local monotonic instant at which it was queued. */
    public long sinceNanos() {
        return queued.atNanos();
    }

    /** Local monotonic instant at which the server gives up. */
    public long endsNanos() {
        return queued.atNanos() + queued.waitSeconds() * NANOS_PER_SECOND;
    }

    /** Whether every event since was seen, so that it waits still. */
    public boolean isCertain() {
        return certain;
    }

    /** Events were missed: it may have ended since. */
    void doubt() {
        certain = false;
    }

    /** A state that tells of this wait's own grant is newer than the event of it: then it waits no more. */
    public boolean becameGrantOf(ObservedHolder holder) {
        return holder.owner() == owner()
                && holder.connection() == queued.connection()
                && holder.grantedNanos() - sinceNanos() > 0;
    }
}
