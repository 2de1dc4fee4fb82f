package io.ticketing.server.relay.table;

import io.ticketing.protocol.Key;
import io.ticketing.protocol.MatrixRow;
import java.util.LinkedHashSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What the relay knows about one key. The entry exists while the key has a holder or an unanswered acquire. */
final class SeenKey {
    final Key key;

    @Nullable
    SeenGrant holder;

    /** The number of unanswered acquires, including those that were sent to a node that does not lead. */
    int unanswered;
    /** The number of acquires that are shown as waiters. */
    int waiters;

    long changedNanos;
    MatrixRow lastRow = MatrixRow.A1;
    /** What ended the previous grant, or null if the relay has not seen that. */
    @Nullable
    MatrixRow freedBy;
    /** A time before which the server cannot have ended the previous grant. */
    long notFreeBeforeNanos;

    /** The unanswered acquires at the leader in order of arrival, or null if there are none. */
    private @Nullable LinkedHashSet<SeenAcquire> contenders;

    private long newestToken;
    private long newestTokenNanos;

    SeenKey(Key key) {
        this.key = key;
    }

    /** Returns whether observers see this key. */
    boolean isShown() {
        return holder != null || waiters > 0;
    }

    /** Returns whether an acquire that the server receives now will probably have to wait. */
    boolean seemsTaken(long nowNanos) {
        return contenders != null || (holder != null && nowNanos < holder.leaseEndNanos() && !holder.isBeingReleased());
    }

    void addContender(SeenAcquire acquire) {
        if (contenders == null) {
            contenders = LinkedHashSet.newLinkedHashSet(2);
        }
        contenders.add(acquire);
    }

    void removeContender(SeenAcquire acquire) {
        if (contenders != null && contenders.remove(acquire) && contenders.isEmpty()) {
            contenders = null;
        }
    }

    /** Returns the position of an acquire that has just become a waiter. */
    int positionOf(SeenAcquire waiter) {
        return contenders != null && contenders.getFirst().equals(waiter) ? 1 : waiters;
    }

    Stream<SeenAcquire> queue() {
        return contenders == null ? Stream.empty() : contenders.stream().filter(acquire -> acquire.isQueued);
    }

    long newestToken() {
        return newestToken;
    }

    /** Records that a reply has shown this token to hold the key, or to have held it. */
    void noteToken(long token, long nowNanos) {
        newestToken = token;
        newestTokenNanos = nowNanos;
    }

    /**
     * Returns whether a reply with this token was overtaken by a reply about a later grant, on another connection. A
     * lower token for a request that was sent after that reply is not late: the server has restarted its tokens.
     */
    boolean isOvertaken(long token, long requestedNanos) {
        return Long.compareUnsigned(token, newestToken) <= 0 && requestedNanos <= newestTokenNanos;
    }

    void changed(MatrixRow row, long nowNanos) {
        lastRow = row;
        changedNanos = nowNanos;
    }
}
