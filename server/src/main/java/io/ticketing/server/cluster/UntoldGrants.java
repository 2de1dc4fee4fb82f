package io.ticketing.server.cluster;

import io.ticketing.server.lock.Command;
import java.util.ArrayDeque;
import java.util.List;

/**
 * The committed grants that this node could neither deliver nor take back, because it no longer led. It takes them back
 * if it leads again. That is likely after a lost majority, because it has the longest log. Use it only on the loop
 * thread.
 */
final class UntoldGrants {
    private final ArrayDeque<Command.ReturnGrant> grants = new ArrayDeque<>();

    /** Adds a grant. Beyond the size of a full batch, the oldest grant is forgotten and stays until its lease ends. */
    void add(Command.ReturnGrant grant) {
        if (grants.size() == Batch.FULL_KEYS) {
            grants.remove();
        }
        grants.add(grant);
    }

    List<Command.ReturnGrant> takeAll() {
        List<Command.ReturnGrant> all = List.copyOf(grants);
        grants.clear();
        return all;
    }
}
