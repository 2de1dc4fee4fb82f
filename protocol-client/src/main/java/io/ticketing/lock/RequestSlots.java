package io.ticketing.lock;

import io.ticketing.protocol.Key;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Limits the number of acquires in flight. A caller needs a slot, and is queued when none is free. This class is
 * thread-safe.
 *
 * <p>A request that waits for a key can keep its slot for minutes, so contended keys must not get all slots. A key that
 * already has a waiting request gets another slot only while half of the slots are free. The last eighth is reserved
 * for requests that do not wait. Waiters for one key get their slots in order, and keys take turns.
 */
final class RequestSlots {
    /**
     * A queued caller's future, which completes when the caller may send one request. Cancelling it removes the caller
     * from the queue.
     */
    private static final class Turn extends CompletableFuture<@Nullable Void> {
        final Key key;
        final boolean waits;

        Turn(Key key, boolean waits) {
            this.key = key;
            this.waits = waits;
        }
    }

    /**
     * The callers that want to wait for one key: those that may not send their request yet, and the number of requests
     * in flight.
     */
    private static final class KeyWaiters {
        final Set<Turn> queued = new LinkedHashSet<>();
        int inFlight;
    }

    private final int limit;
    private final int limitForFirstOfKey;
    private final int limitForFurtherOfKey;

    private final Set<Turn> queuedWithoutWait = new LinkedHashSet<>();
    private final Map<Key, KeyWaiters> lines = new HashMap<>();
    private final Set<KeyWaiters> needFirst = new LinkedHashSet<>();
    private final Set<KeyWaiters> needFurther = new LinkedHashSet<>();
    private int taken;

    RequestSlots(int limit) {
        this.limit = limit;
        this.limitForFirstOfKey = Math.max(1, limit - Math.max(1, limit / 8));
        this.limitForFurtherOfKey = limit / 2;
    }

    /**
     * Requests a slot, which permits one request in flight. The future is already complete if a slot is free. If the
     * future completes normally, the caller must return the slot with {@link #free}.
     */
    CompletableFuture<@Nullable Void> take(Key key, boolean waits) {
        Turn turn = new Turn(key, waits);
        var unused = turn.exceptionally(cancelled -> {
            leave(turn);
            return null;
        });
        start(enqueue(turn));
        return turn;
    }

    void free(Key key, boolean waits) {
        start(giveBack(key, waits));
    }

    /**
     * Returns whether a request that waits for this key could not be sent yet, only because the requests for other keys
     * use up the limit of requests in flight.
     */
    synchronized boolean isFilledByOtherKeys(Key key) {
        return taken >= limitForFirstOfKey && !lines.containsKey(key);
    }

    /**
     * Lets these callers proceed. Call this method outside the monitor, because completing a caller's future sends its
     * request.
     */
    private void start(List<Turn> turns) {
        for (Turn turn : turns) {
            if (!turn.complete(null)) {
                free(turn.key, turn.waits);
            }
        }
    }

    private synchronized List<Turn> enqueue(Turn turn) {
        if (turn.waits) {
            KeyWaiters waiters = lines.computeIfAbsent(turn.key, key -> new KeyWaiters());
            waiters.queued.add(turn);
            updateSets(turn.key, waiters);
        } else {
            queuedWithoutWait.add(turn);
        }
        return admit();
    }

    private synchronized void leave(Turn turn) {
        queuedWithoutWait.remove(turn);
        KeyWaiters waiters = lines.get(turn.key);
        if (waiters != null && waiters.queued.remove(turn)) {
            updateSets(turn.key, waiters);
        }
    }

    private synchronized List<Turn> giveBack(Key key, boolean waits) {
        taken--;
        KeyWaiters waiters = lines.get(key);
        if (waits && waiters != null) {
            waiters.inFlight--;
            updateSets(key, waiters);
        }
        return admit();
    }

    private List<Turn> admit() {
        List<Turn> admitted = new ArrayList<>();
        for (Turn turn = next(); turn != null; turn = next()) {
            taken++;
            admitted.add(turn);
        }
        return admitted;
    }

    private @Nullable Turn next() {
        if (taken < limit && !queuedWithoutWait.isEmpty()) {
            return removeFirst(queuedWithoutWait);
        }
        if (taken < limitForFirstOfKey && !needFirst.isEmpty()) {
            return nextOf(removeFirst(needFirst));
        }
        return taken < limitForFurtherOfKey && !needFurther.isEmpty() ? nextOf(removeFirst(needFurther)) : null;
    }

    private Turn nextOf(KeyWaiters waiters) {
        Turn turn = removeFirst(waiters.queued);
        waiters.inFlight++;
        updateSets(turn.key, waiters);
        return turn;
    }

    /**
     * Files a key's waiters, after they changed, under the keys that need their first request in flight or under those
     * that need a further one. Waiters that stay in their set keep their position there.
     */
    private void updateSets(Key key, KeyWaiters waiters) {
        setMember(needFirst, waiters, !waiters.queued.isEmpty() && waiters.inFlight == 0);
        setMember(needFurther, waiters, !waiters.queued.isEmpty() && waiters.inFlight > 0);
        if (waiters.queued.isEmpty() && waiters.inFlight == 0) {
            lines.remove(key);
        }
    }

    private static void setMember(Set<KeyWaiters> set, KeyWaiters waiters, boolean isMember) {
        var unused = isMember ? set.add(waiters) : set.remove(waiters);
    }

    private static <T> T removeFirst(Set<T> set) {
        T first = set.iterator().next();
        set.remove(first);
        return first;
    }
}
