package io.ticketing.server.relay.table;

import io.ticketing.server.config.LockLimits;

/**
 * Bounds the memory of a relay's table. Traffic beyond these limits passes through the relay all the same.
 *
 * @param keys the maximum number of held keys; beyond it, the grants whose leases end first are left out
 * @param requests the maximum number of unanswered requests; further requests are shown only with their replies
 */
record TableLimits(int keys, int requests) {
    /** The heap of a held key or an unanswered request, with a short key. */
    private static final long BYTES_PER_ITEM = 500;

    /** Returns a server's default limits, or lower ones if the keys and the requests would each fill a sixth of the heap. */
    static TableLimits forHeap(long heapBytes) {
        long items = heapBytes / 6 / BYTES_PER_ITEM;
        return new TableLimits(
                (int) Math.min(items, LockLimits.DEFAULT.keys()), (int) Math.min(items, LockLimits.DEFAULT.waiters()));
    }
}
