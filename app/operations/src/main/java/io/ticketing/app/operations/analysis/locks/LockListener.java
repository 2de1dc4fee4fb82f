package io.ticketing.app.operations.analysis.locks;

import io.ticketing.app.operations.analysis.client.Client;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;
import java.util.Collection;
import org.jspecify.annotations.Nullable;

/**
 * Is notified when requests wait for, get or release keys, as a {@link LockTracker} derives it from the server's events
 * and key states. The methods are called on the tracker's thread. Times are from the local monotonic clock.
 */
public interface LockListener {
    /** Called when a request has joined a queue. */
    default void queued(Wait wait) {}

    /** Called when an acquire got a T (timeout) or B (busy) reply without waiting. */
    default void refused(ReportedEvent event, Client client) {}

    /**
     * Called just before a grant is applied, while the queues are still unchanged.
     *
     * @param own the wait that the grant ends; null if the request did not wait or its wait was not seen
     */
    default void granting(ReportedEvent grant, @Nullable Wait own) {}

    /** Called when a key has been granted, after the wait for it has ended. */
    default void granted(Hold hold) {}

    /** Called when a wait has ended, for any reason. */
    default void waitEnded(EndedSpan wait) {}

    /** Called when a hold has ended, for any reason. */
    default void holdEnded(EndedSpan hold) {}

    /** Called when a holder has released after the end of its lease. */
    default void releasedLate(LateRelease release) {}

    /** Called when a holder has sent its own release after a force release. */
    default void releasedAfterForce(ReleaseAfterForce release) {}

    /** Called when the server reports that a key gained a holder (+1) or lost its holder (-1). */
    default void heldChanged(Key key, int change) {}

    /** Called when a connection on which this client holds a key has closed. */
    default void disconnected(Client client) {}

    /** Called when a new snapshot has replaced all keys. */
    default void keysReplaced() {}

    /**
     * Called when a node becomes the leader of a new term. The queues of earlier terms no longer exist.
     *
     * @param sinceNanos when the term began
     * @param isFirst whether this is the first leader that was seen
     */
    default void newLeader(String node, long sinceNanos, boolean isFirst) {}

    /**
     * Called when a single server has restarted as a new process.
     *
     * @param forgotten the keys as they were last seen; empty if the server persists its locks
     */
    default void restarted(Collection<ReportedKey> forgotten, boolean keepsLocks, long atNanos) {}
}
