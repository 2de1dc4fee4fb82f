package io.ticketing.server.observer;

import io.ticketing.protocol.Key;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What a feed has read since its previous batch.
 *
 * @param rows the keys that may have changed
 * @param gone the keys that are no longer in the table or no longer wanted
 * @param shards the shards that were reread; their keys that are not in {@code rows} are gone too
 * @param scope the keys that the feed tracks
 * @param watched the keys that the feed also tracks because their queues are watched
 * @param closed the connections that have closed while holding keys
 * @param complete whether no further changes were pending, so that the mirror now equals the table
 * @param changes the number of state changes since the server started
 * @param isStale whether the feed has missed changes, so that the mirror is behind even after a complete batch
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
