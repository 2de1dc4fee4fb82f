package io.ticketing.app.insight.locks;

import io.ticketing.app.insight.client.Client;
import io.ticketing.observer.ObservedEvent;
import io.ticketing.observer.ObservedKey;
import io.ticketing.protocol.Key;
import java.util.Collection;
import org.jspecify.annotations.Nullable;

/** Hears what a {@link LockTracker} makes of events and keys, on the tracker's thread. Instants are of the local monotonic clock. */
public interface LockListener {
    /** Any event has come. This is called before the method for its kind. */
    default void happened(ObservedEvent event) {}

    /** A request joined a queue. */
    default void queued(ObservedEvent event, Client client) {}

    /** An acquire was answered T or B without a wait. */
    default void refused(ObservedEvent event, Client client) {}

    /**
     * A key is about to be granted; the queues are still as they were.
     *
     * @param own the wait that the grant ends; null for a grant without a wait, or if the wait was not seen
     */
    default void granting(ObservedEvent grant, @Nullable Wait own) {}

    /** A key was granted, and the wait for it has ended. */
    default void granted(Hold hold) {}

    /** A wait has ended, in whatever way. */
    default void waitEnded(Ended wait) {}

    /** Waits that only the state of the keys told of have ended with a leader's term. */
    default void unseenWaitsEnded(Waiters waiters, long atNanos) {}

    /** A hold has ended, in whatever way. */
    default void holdEnded(Ended hold) {}

    /** A holder has released after the end of its lease. */
    default void releasedLate(LateRelease release) {}

    /** A key got a holder (+1) or lost it (-1), by the state of the keys. */
    default void heldChanged(Key key, int change) {}

    /** A connection through which this client holds a key has closed. */
    default void disconnected(Client client) {}

    /** All keys were read anew. */
    default void keysReplaced() {}

    /**
     * A node leads in a new term, and the queues of earlier terms are gone.
     *
     * @param sinceNanos when the term began
     * @param isFirst whether no leader was seen before
     */
    default void newLeader(String node, long sinceNanos, boolean isFirst) {}

    /**
     * A single server runs as a new process.
     *
     * @param forgotten the keys as they were last seen; none if the server keeps its locks
     */
    default void restarted(Collection<ObservedKey> forgotten, boolean keepsLocks, long atNanos) {}
}
