package io.ticketing.server.observer;

import io.ticketing.protocol.Key;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The keys that were read from the lock table since the previous batch. They are used to update the observers' copy of
 * the table.
 *
 * @param rows the current state of the keys that may have changed
 * @param gone the keys that are no longer in the table or no longer wanted
 * @param shards the hash partitions of the table that were reread; their keys that are not in {@code rows} are gone too
 * @param scope the filter for the keys that are copied
 * @param watched the keys that are also copied because observers watch their queues
 * @param closed the connections that have closed while holding keys
 * @param complete whether no further changes were pending, so that the copy now equals the table
 * @param changes the number of state changes since the server started
 * @param isStale whether some changes were not tracked, so that the copy is out of date even after a complete batch
 */
record KeyChangeBatch(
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
