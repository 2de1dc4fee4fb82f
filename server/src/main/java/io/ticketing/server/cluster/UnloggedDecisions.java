package io.ticketing.server.cluster;

import io.ticketing.server.replica.Decision;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/**
 * The changes of holder that were published but not proposed, in order. A grant that ends before it is proposed is left
 * out together with its end, so a busy server logs only a small part of its grants. Use it only on the loop thread.
 */
final class UnloggedDecisions {
    private final SequencedMap<Long, Decision> byToken = new LinkedHashMap<>();
    private int keys;

    void add(Decision decision) {
        Decision grant = byToken.putIfAbsent(decision.fencingToken(), decision);
        if (grant == null) {
            keys += decision.keys().size();
        } else {
            byToken.remove(decision.fencingToken());
            keys -= grant.keys().size();
        }
    }

    /** Returns how many keys the decisions name in all. */
    int keys() {
        return keys;
    }

    /** Removes and returns the oldest decisions, as many as fill one log entry. */
    List<Decision> take() {
        List<Decision> taken = new ArrayList<>();
        int keysLeft = Math.max(0, keys - Batch.FULL_KEYS);
        while (keys > keysLeft) {
            taken.add(byToken.pollFirstEntry().getValue());
            keys -= taken.getLast().keys().size();
        }
        return taken;
    }
}
