package io.ticketing.server.lock;

import io.ticketing.protocol.KeySet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The data that the lock table keeps for an acquire request that holds a lock or waits for one. There may be millions,
 * so this class copies the command's values and keeps none of its objects, which would more than double the memory
 * needed.
 */
abstract class AcceptedAcquire extends DeadlineItem {
    private final long connection;
    private final long correlation;
    private final long owner;
    private final long leaseNanos;
    private final KeyEntry first;
    /** The lock table's entries for all requested keys, or null if the acquire is for a single key. */
    private final @Nullable List<KeyEntry> set;

    AcceptedAcquire(Command.Acquire request, List<KeyEntry> entries) {
        this.connection = request.requester().connection();
        this.correlation = request.requester().correlation();
        this.owner = request.owner();
        this.leaseNanos = request.leaseNanos();
        this.first = entries.getFirst();
        this.set = entries.size() == 1 ? null : entries;
    }

    final long connection() {
        return connection;
    }

    final Requester requester() {
        return new Requester(connection, correlation);
    }

    final long owner() {
        return owner;
    }

    final long leaseNanos() {
        return leaseNanos;
    }

    final List<KeyEntry> entries() {
        return set == null ? List.of(first) : set;
    }

    final int keyCount() {
        return set == null ? 1 : set.size();
    }

    final KeySet keys() {
        return set == null
                ? KeySet.of(first.key)
                : new KeySet(set.stream().map(entry -> entry.key).toList());
    }
}
