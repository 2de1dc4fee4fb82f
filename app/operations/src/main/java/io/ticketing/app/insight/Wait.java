package io.ticketing.app.insight;

import io.ticketing.observer.ObservedEvent;
import io.ticketing.observer.ObservedWaiter;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.WireVersion;
import java.util.List;

/** A request in the queue, as its event told. Told apart by identity: one owner may wait twice. */
public final class Wait {
    private static final long NANOS_PER_SECOND = 1_000_000_000L;
    private static final long MILLIS_PER_SECOND = 1_000L;

    private final long sequence;
    private final List<Key> keys;
    private final long owner;
    private final long connection;
    private final String address;
    private final long sinceNanos;
    private final long endsNanos;
    private final long leaseMillis;
    private final WireVersion wire;
    private boolean certain = true;

    Wait(ObservedEvent queued) {
        this.sequence = queued.sequence();
        this.keys = queued.keys();
        this.owner = queued.owner();
        this.connection = queued.connection();
        this.address = queued.address();
        this.sinceNanos = queued.atNanos();
        this.endsNanos = queued.atNanos() + queued.waitSeconds() * NANOS_PER_SECOND;
        this.leaseMillis = queued.leaseSeconds() * MILLIS_PER_SECOND;
        this.wire = queued.wire();
    }

    /** Its place in a queue, as a server would show it. */
    ObservedWaiter asObserved() {
        return new ObservedWaiter(
                owner,
                connection,
                address,
                sinceNanos,
                endsNanos,
                leaseMillis,
                keys.size() == 1 ? List.of() : keys,
                wire);
    }

    /** The number of the event that told of it. */
    public long sequence() {
        return sequence;
    }

    /** What it waits for: one key, or all those of a set. */
    public List<Key> keys() {
        return keys;
    }

    /** Unsigned. */
    public long owner() {
        return owner;
    }

    /** The server's number for the client's connection. */
    public long connection() {
        return connection;
    }

    /** Of the client, {@code host:port}. */
    public String address() {
        return address;
    }

    /** Local monotonic instant at which it was queued. */
    public long sinceNanos() {
        return sinceNanos;
    }

    /** Local monotonic instant at which the server gives up. */
    long endsNanos() {
        return endsNanos;
    }

    /** Whether every event since was seen, so that it waits still. */
    boolean isCertain() {
        return certain;
    }

    /** Events were missed: it may have ended since. */
    void doubt() {
        certain = false;
    }

    boolean isOf(ObservedEvent event) {
        return owner == event.owner() && connection == event.connection() && keys.equals(event.keys());
    }
}
