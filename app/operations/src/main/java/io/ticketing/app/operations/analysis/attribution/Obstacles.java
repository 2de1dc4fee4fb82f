package io.ticketing.app.operations.analysis.attribution;

import io.ticketing.app.operations.analysis.client.Client;
import io.ticketing.app.operations.analysis.locks.EndedSpan;
import io.ticketing.app.operations.analysis.locks.Hold;
import io.ticketing.app.operations.analysis.locks.InsightLimits;
import io.ticketing.app.operations.analysis.locks.LockSpan;
import io.ticketing.app.operations.analysis.locks.LockTracker;
import io.ticketing.app.operations.analysis.statistics.pattern.PatternTracker;
import io.ticketing.app.operations.platform.BoundedMap;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.protocol.Key;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Knows which hold stands in the way of each contended key, and which hold is at the root of a chain of waits. It
 * follows the events, so it sees holds that are too short to appear in the keys' states. This class is not thread-safe.
 */
final class Obstacles {
    private static final int MAX_CHAIN = 16;
    private static final int MAX_NESTED = 8;
    private static final long LONG_WAIT_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final LockTracker tracker;
    private final PatternTracker patterns;
    private final Map<Key, Hold> granted;
    private final Map<Key, ChargedHold> charged;
    private final Map<Client, Set<Key>> queuedBehind;
    private final Map<Client, ReportedEvent> lastWaits;
    private final Map<Client, LockSpan> lastLongWaits;

    /** The keys' states may still show a holder whose end the events have reported. */
    private final Set<Long> endedTokens;

    Obstacles(LockTracker tracker, PatternTracker patterns, InsightLimits limits) {
        this.tracker = tracker;
        this.patterns = patterns;
        granted = new BoundedMap<>(limits.holds(), false);
        charged = new BoundedMap<>(limits.waits(), true);
        queuedBehind = new BoundedMap<>(limits.waits(), true);
        lastWaits = new BoundedMap<>(limits.waits(), false);
        lastLongWaits = new BoundedMap<>(limits.waits(), false);
        endedTokens = Collections.newSetFromMap(new BoundedMap<>(limits.waits(), false));
    }

    void granted(Key key, Hold hold) {
        granted.put(key, hold);
        charged.computeIfPresent(
                key, (_, known) -> known.fencingToken() == hold.grant().fencingToken() ? known : null);
    }

    /** Ends a hold, and returns it if it has stood in anybody's way. */
    Optional<ChargedHold> ended(Key key, EndedSpan span) {
        long fencingToken = span.span().fencingToken();
        granted.computeIfPresent(key, (_, hold) -> hold.grant().fencingToken() == fencingToken ? null : hold);
        Optional<ChargedHold> ended = knownAt(key).filter(hold -> hold.fencingToken() == fencingToken);
        ended.ifPresent(hold -> {
            // Without an event the end is a guess, and the keys' states may prove it wrong.
            if (span.end() != null) {
                endedTokens.add(fencingToken);
            }
            forget(hold);
        });
        return ended;
    }

    void forget(ChargedHold hold) {
        charged.remove(hold.key());
        queuedBehind.computeIfPresent(
                hold.client(), (_, keys) -> keys.remove(hold.key()) && keys.isEmpty() ? null : keys);
    }

    /** Older servers start their tokens at 1 again. */
    void restarted() {
        endedTokens.clear();
    }

    Optional<ChargedHold> knownAt(Key key) {
        return Optional.ofNullable(charged.get(key));
    }

    /** Returns the hold of a key that somebody wants at this instant, or empty if no holder is known. */
    Optional<ChargedHold> at(Key key, long atNanos) {
        return Optional.ofNullable(charged.computeIfAbsent(key, _ -> create(key, atNanos)));
    }

    private @Nullable ChargedHold create(Key key, long atNanos) {
        Hold hold = granted.get(key);
        if (hold != null) {
            ReportedEvent grant = hold.grant();
            return new ChargedHold(
                    patterns,
                    key,
                    grant.fencingToken(),
                    hold.client(),
                    grant.atNanos(),
                    TimeUnit.SECONDS.toNanos(grant.leaseSeconds()));
        }
        ObservedHolder holder = tracker.keys().holder(key);
        return holder == null || holder.grantedNanos() > atNanos || endedTokens.contains(holder.fencingToken())
                ? null
                : new ChargedHold(
                        patterns,
                        key,
                        holder.fencingToken(),
                        tracker.holds().clientOf(holder),
                        holder.grantedNanos(),
                        TimeUnit.MILLISECONDS.toNanos(holder.leaseMillis()));
    }

    List<ChargedHold> all() {
        return List.copyOf(charged.values());
    }

    void noteQueue(ChargedHold hold) {
        if (!hold.client().isConcurrent()) {
            Set<Key> keys = queuedBehind.computeIfAbsent(hold.client(), _ -> new HashSet<>());
            if (keys.size() < MAX_NESTED) {
                keys.add(hold.key());
            }
        }
    }

    /** Returns the holds whose root changes when this client begins or ends a wait. */
    List<ChargedHold> heldUpWith(Client client) {
        Set<Key> keys = queuedBehind.get(client);
        return keys == null
                ? List.of()
                : keys.stream().flatMap(key -> knownAt(key).stream()).toList();
    }

    void beganWait(Client client, ReportedEvent queued) {
        lastWaits.put(client, queued);
    }

    void endedWait(EndedSpan wait) {
        lastWaits.remove(wait.client());
        if (wait.lastedNanos() >= LONG_WAIT_NANOS) {
            lastLongWaits.put(wait.client(), wait.span());
        }
    }

    /** Returns whether a released hold coincides with its client's wait for another key, and so shows no slow work. */
    boolean wasSpentWaiting(EndedSpan hold) {
        LockSpan wait = lastLongWaits.get(hold.client());
        return wait != null
                && hold.span().outcome() == LockSpan.SpanOutcome.RELEASED
                && !wait.keys().equals(hold.span().keys())
                && wait.fromNanos() >= hold.span().fromNanos()
                && wait.toNanos() - wait.fromNanos() >= hold.lastedNanos() / 10 * 9;
    }

    /**
     * Follows the chain of holders that wait themselves. It ends at a client with several threads, whose wait says
     * nothing about its holds. A cycle has no root, so there each hold answers for its own key.
     */
    ChargedHold rootOf(ChargedHold first) {
        ChargedHold hold = first;
        for (int links = 0; links < MAX_CHAIN; links++) {
            ReportedEvent wait = hold.client().isConcurrent() ? null : lastWaits.get(hold.client());
            ChargedHold next = wait == null ? null : charged.get(wait.keys().getFirst());
            if (next == null || next.isWaitingNormal()) {
                return hold;
            }
            hold = next;
        }
        return first;
    }
}
