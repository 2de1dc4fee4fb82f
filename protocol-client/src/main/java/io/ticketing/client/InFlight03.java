package io.ticketing.client;

import io.ticketing.protocol.Key;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The requests on one wire protocol 0.3 connection that are waiting for a reply. Acquires are found by owner and key,
 * and releases by fencing token and key.
 */
final class InFlight03 {
    private final Map<Tag, PendingAcquire> acquires = new LinkedHashMap<>();
    private final Map<Tag, ArrayDeque<PendingRelease>> releases = new HashMap<>();

    /** Adds the acquire, or returns false if an acquire with the same owner and key is already in flight. */
    boolean add(PendingAcquire acquire) {
        return acquires.putIfAbsent(new Tag(acquire.request.owner(), acquire.key()), acquire) == null;
    }

    void add(PendingRelease release) {
        releases.computeIfAbsent(new Tag(release.request.fencingToken(), release.key()), ignored -> new ArrayDeque<>(1))
                .add(release);
    }

    @Nullable
    PendingAcquire takeAcquire(long owner, Key key) {
        return acquires.remove(new Tag(owner, key));
    }

    /** Removes and returns the oldest release with this token and key. */
    @Nullable
    PendingRelease takeRelease(long fencingToken, Key key) {
        Tag tag = new Tag(fencingToken, key);
        ArrayDeque<PendingRelease> same = releases.get(tag);
        if (same == null) {
            return null;
        }
        PendingRelease oldest = same.poll();
        if (same.isEmpty()) {
            releases.remove(tag);
        }
        return oldest;
    }

    void remove(PendingRequest pending) {
        if (pending instanceof PendingAcquire acquire) {
            takeAcquire(acquire.request.owner(), acquire.key());
        } else {
            removeRelease((PendingRelease) pending);
        }
    }

    private void removeRelease(PendingRelease release) {
        Tag tag = new Tag(release.request.fencingToken(), release.key());
        ArrayDeque<PendingRelease> same = releases.get(tag);
        if (same != null && same.remove(release) && same.isEmpty()) {
            releases.remove(tag);
        }
    }

    boolean isEmpty() {
        return acquires.isEmpty() && releases.isEmpty();
    }

    boolean hasAcquires() {
        return !acquires.isEmpty();
    }

    List<PendingRequest> all() {
        List<PendingRequest> all = new ArrayList<>(acquires.values());
        releases.values().forEach(all::addAll);
        return all;
    }

    private record Tag(long number, Key key) {}
}
