package io.ticketing.server.observer;

import io.ticketing.protocol.Key;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What a feed has read since the last batch.
 *
 * @param rows keys that may have changed
 * @param gone keys that are not in the table, or no longer wanted
 * @param shards that were read anew: their keys that are not among the rows are gone too
 * @param scope the keys that the feed follows
 * @param watched those that it follows besides, for their queues
 * @param closed connections that closed, whose held keys are to be shown so
 * @param complete whether nothing more was waiting, so that the mirror equals the table at this instant
 * @param changes of the table's state since the server started
 * @param isStale whether changes went unnoted, so that even a complete batch leaves the mirror behind
 */
record RowBatch(
        Map<Key, KeySnapshot> rows,
        List<Key> gone,
        List<Integer> shards,
        KeyScope scope,
        Set<Key> watched,
        Set<Long> closed,
        boolean complete,
        int keysInAll,
        long changes,
        boolean isStale) {}
