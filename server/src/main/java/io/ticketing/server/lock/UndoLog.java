package io.ticketing.server.lock;

import io.ticketing.protocol.Key;
import io.ticketing.protocol.MatrixRow;
import java.util.ArrayDeque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Remembers what each key looked like before each change that is not committed yet. Every request pays for this log, so
 * it only appends. {@link CommittedState} indexes it when somebody reads. This class is not thread-safe.
 */
final class UndoLog {
    private final ArrayDeque<Before> changes = new ArrayDeque<>();
    private long start;

    /**
     * One key before one change.
     *
     * @param leaving the waiter that the change removes from the key's queue, if it removes one
     */
    record Before(
            Key key,
            @Nullable Grant grant,
            int waiters,
            long oldestWaiterSinceNanos,
            long changedNanos,
            MatrixRow lastRow,
            @Nullable Waiter leaving) {}

    /** Records the keys' state. Call it just before they change. */
    void add(List<KeyEntry> keys, @Nullable Waiter leaving) {
        for (KeyEntry entry : keys) {
            changes.add(new Before(
                    entry.key,
                    entry.grant(),
                    entry.waiterCount(),
                    entry.oldestWaiterSinceNanos(),
                    entry.changedNanos(),
                    entry.lastRow(),
                    leaving));
        }
    }

    /** Returns the number of changes that have been forgotten. */
    long start() {
        return start;
    }

    /** Returns the number of changes that were ever added. */
    long end() {
        return start + changes.size();
    }

    /** Forgets the changes before a position that {@link #end} has returned. */
    void forgetUpTo(long position) {
        for (; start < position; start++) {
            changes.remove();
        }
    }

    /** Returns the remaining changes, oldest first. */
    Iterable<Before> changes() {
        return changes;
    }
}
