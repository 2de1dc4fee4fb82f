package io.ticketing.server.observer;

import io.ticketing.protocol.Key;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What changed since the last batch, at most once for each key.
 *
 * @param epoch of the feed's activation that it belongs to
 * @param closed connections that closed, whose held keys are to be shown so
 * @param complete whether nothing more was waiting, so that the mirror equals the table at this instant
 * @param changes of the table's state since the server started
 * @param isStale whether changes went unnoted, so that even a complete batch leaves the mirror behind
 * @param present all keys of the table, where the feed begins to read them anew; else null
 */
record RowBatch(
        long epoch,
        List<KeySnapshot> changed,
        List<Key> gone,
        Set<Long> closed,
        boolean complete,
        int keysInAll,
        long changes,
        boolean isStale,
        @Nullable List<Key> present) {

    /** The same, in which those of these keys are gone too that are not present any more. */
    RowBatch withVanished(Set<Key> known) {
        if (present == null) {
            return this;
        }
        Set<Key> vanished = new HashSet<>(known);
        present.forEach(vanished::remove);
        vanished.addAll(gone);
        return new RowBatch(epoch, changed, List.copyOf(vanished), closed, complete, keysInAll, changes, isStale, null);
    }
}
