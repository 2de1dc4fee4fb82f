package io.ticketing.app.operations.analysis.account;

import io.ticketing.app.operations.analysis.locks.EndedSpan;
import io.ticketing.app.operations.analysis.locks.Hold;
import io.ticketing.app.operations.analysis.locks.InsightLimits;
import io.ticketing.app.operations.analysis.locks.LockListener;
import io.ticketing.app.operations.analysis.locks.LockSpan;
import io.ticketing.app.operations.analysis.locks.LockTracker;
import io.ticketing.app.operations.analysis.locks.Wait;
import io.ticketing.app.operations.analysis.series.Gap;
import io.ticketing.app.operations.platform.BoundedDeque;
import io.ticketing.app.operations.platform.BoundedMap;
import io.ticketing.app.operations.settings.names.Expectation;
import io.ticketing.app.operations.settings.names.KeyUse;
import io.ticketing.app.operations.state.clients.HandOwners;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.WireVersion;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Knows which hold stands in the way of each contended key, and which hold is at the root of a chain of waits. It
 * follows the events, so it sees holds that are too short to appear in the keys' states. This class is not thread-safe.
 */
final class Obstacles implements LockListener {
    private static final int MAX_CHAIN = 16;

    /** A job that tries every few minutes is still blocked between its attempts. */
    private static final long UNWANTED_NANOS = TimeUnit.MINUTES.toNanos(10);

    /** A shorter wait may be that of a leader that renews its key, or that does other work meanwhile. */
    private static final long STUCK_NANOS = TimeUnit.SECONDS.toNanos(5);

    private static final int MAX_BREAKS = 16;

    private final LockTracker tracker;
    private final PatternAccounts patterns;
    private final Nesting nesting;
    private final Map<Key, Hold> granted;
    private final Map<Key, ChargedHold> charged;

    /** The keys' states may still show a holder whose end the events have reported. */
    private final Set<Long> endedTokens;

    /** The latest failovers and restarts, in which replies and releases may have been lost. */
    private final Deque<Gap> breaks = new BoundedDeque<>(MAX_BREAKS);

    Obstacles(LockTracker tracker, PatternAccounts patterns, Nesting nesting, InsightLimits limits) {
        this.tracker = tracker;
        this.patterns = patterns;
        this.nesting = nesting;
        granted = new BoundedMap<>(limits.holds(), false);
        charged = new BoundedMap<>(limits.waits(), true);
        endedTokens = BoundedMap.newSet(limits.waits(), false);
    }

    @Override
    public void granted(Hold hold) {
        for (Key key : hold.grant().keys()) {
            granted.put(key, hold);
            ChargedHold known = charged.get(key);
            if (known != null && known.fencingToken() != hold.grant().fencingToken()) {
                forget(known);
            }
        }
    }

    @Override
    public void newLeader(String node, long sinceNanos, boolean isFirst) {
        if (!isFirst) {
            breaks.addLast(new Gap(tracker.coverage().gaps().getLast().fromNanos(), sinceNanos, 0));
        }
    }

    @Override
    public void restarted(Collection<ReportedKey> forgotten, boolean keepsLocks, long atNanos) {
        // With --consecutive-tokens, the tokens start at 1 again.
        endedTokens.clear();
        if (keepsLocks) {
            breaks.addLast(new Gap(tracker.coverage().lastContactNanos(atNanos), atNanos, 0));
        }
    }

    /** Ends a hold, and returns it if it has stood in anybody's way. */
    Optional<ChargedHold> ended(Key key, EndedSpan span) {
        long fencingToken = span.span().fencingToken();
        Hold seen = granted.get(key);
        if (seen != null && seen.grant().fencingToken() == fencingToken) {
            granted.remove(key);
        }
        ChargedHold hold = charged.get(key);
        if (hold == null || hold.fencingToken() != fencingToken) {
            return Optional.empty();
        }
        if (span.end() != null) {
            endedTokens.add(fencingToken);
            nesting.learnFrom(hold, span.span().toNanos());
        } else if (tracker.keys().token(key) == fencingToken) {
            // Without an event the end is a guess, which the key's state has proved wrong.
            return Optional.empty();
        }
        forget(hold);
        return Optional.of(hold);
    }

    /** Forgets the holds whose end was not seen, and those that nobody has wanted for long. */
    void forgetEnded(long nowNanos) {
        nesting.forgetOldWaits(nowNanos);
        for (ChargedHold hold : all()) {
            boolean isHeld = tracker.holds().get(hold.fencingToken()) != null
                    || tracker.keys().token(hold.key()) == hold.fencingToken();
            long wantedNanos = Math.max(hold.grantedNanos(), hold.demand().lastNanos());
            if (!isHeld || tracker.coverage().observedNanos(wantedNanos, nowNanos) > UNWANTED_NANOS) {
                forget(hold);
            }
        }
    }

    private void forget(ChargedHold hold) {
        charged.remove(hold.key());
        nesting.forget(hold);
    }

    Optional<ChargedHold> knownAt(Key key) {
        return Optional.ofNullable(charged.get(key));
    }

    /** Returns the hold of a key that somebody wants at this instant, or empty if no holder is known. */
    Optional<ChargedHold> at(Key key, long atNanos) {
        return Optional.ofNullable(charged.computeIfAbsent(
                key,
                _ -> grantOf(key, atNanos)
                        .map(grant -> nesting.add(new ChargedHold(key, grant, patterns, tracker.coverage(), breaks)))
                        .orElse(null)));
    }

    private Optional<ChargedHold.Grant> grantOf(Key key, long atNanos) {
        Hold hold = granted.get(key);
        if (hold != null) {
            ReportedEvent grant = hold.grant();
            return Optional.of(new ChargedHold.Grant(
                    grant.fencingToken(),
                    hold.client(),
                    grant.atNanos(),
                    TimeUnit.SECONDS.toNanos(grant.leaseSeconds()),
                    true,
                    hold.wasTried(),
                    hold.isByHand()));
        }
        return Optional.ofNullable(tracker.keys().holder(key))
                .filter(holder -> holder.grantedNanos() <= atNanos && !endedTokens.contains(holder.fencingToken()))
                .map(holder -> new ChargedHold.Grant(
                        holder.fencingToken(),
                        tracker.holds().clientOf(holder),
                        holder.grantedNanos(),
                        TimeUnit.MILLISECONDS.toNanos(holder.leaseMillis()),
                        false,
                        false,
                        HandOwners.isByHand(holder.owner())));
    }

    List<ChargedHold> all() {
        return List.copyOf(charged.values());
    }

    /** A crowd casts doubt on an inferred leader, but not on a declared use. */
    boolean isWaitingNormal(Key key) {
        ChargedHold hold = charged.get(key);
        Expectation declared =
                hold != null ? hold.declared() : patterns.declared().of(key);
        if (declared.use().isPresent()) {
            return declared.use().get() != KeyUse.MUTEX;
        }
        return (hold != null ? hold.usage() : patterns.usageOf(key)).isLeader()
                && tracker.queues().countAt(key) <= Demand.FEW;
    }

    /**
     * Returns the request to which a holder hands its own key. It is alone in the queue, and came late in the hold.
     * Wire 0.4 does not show which connections belong to one program, so there the same host must do.
     */
    Optional<Wait> renewalOf(EndedSpan hold) {
        LockSpan span = hold.span();
        Collection<Wait> queue = tracker.queues().at(span.keys().getFirst());
        if (span.outcome() != LockSpan.SpanOutcome.RELEASED || queue.size() != 1) {
            return Optional.empty();
        }
        Wait wait = queue.iterator().next();
        boolean cameLate = 2 * (span.toNanos() - wait.queuedNanos()) < hold.lastedNanos();
        boolean isHolders = wait.client().equals(hold.client().current())
                || (wait.queued().wire() == WireVersion.V0_4
                        && wait.client().host().equals(hold.client().host()));
        return cameLate && isHolders ? Optional.of(wait) : Optional.empty();
    }

    /** Returns the key that stands in the way of a request: the one that has been held longest, or else a reserved one. */
    Key keyInTheWayOf(List<Key> wanted) {
        return wanted.size() == 1
                ? wanted.getFirst()
                : wanted.stream()
                        .flatMap(key -> knownAt(key).stream())
                        .min(Comparator.comparingLong(ChargedHold::grantedNanos))
                        .map(ChargedHold::key)
                        .or(() -> wanted.stream()
                                .filter(key -> reserverOf(key)
                                        .filter(first -> !first.queued().keys().equals(wanted))
                                        .isPresent())
                                .findFirst())
                        .orElse(wanted.getFirst());
    }

    /** A request for a set reserves each of its free keys for which it is first in the queue. */
    private Optional<Wait> reserverOf(Key key) {
        return tracker.queues().at(key).stream()
                .findFirst()
                .filter(first -> first.queued().keys().size() > 1);
    }

    /** Returns the wait that keeps a key from moving: one of its holder's, or the one that has reserved it. */
    Optional<Wait> waitBehind(Key key, long atNanos) {
        ChargedHold hold = charged.get(key);
        return (hold == null ? reserverOf(key) : nesting.waitThatHoldsUp(hold, atNanos))
                .filter(wait -> !isWaitingNormal(keyInTheWayOf(wait.queued().keys())) && !isWaitingNormal(key));
    }

    /** Returns the hold at the end of the chain that begins at a key. In a cycle, each hold answers for its own key. */
    Optional<ChargedHold> rootOf(Key first, long atNanos) {
        Optional<Wait> wait = waitBehind(first, atNanos);
        if (wait.isEmpty()) {
            return knownAt(first);
        }
        List<Key> chain = new ArrayList<>(List.of(first));
        for (; wait.isPresent(); wait = waitBehind(chain.getLast(), atNanos)) {
            Key next = keyInTheWayOf(wait.get().queued().keys());
            if (chain.contains(next) || chain.size() > MAX_CHAIN) {
                return firstHoldOf(chain.subList(Math.max(0, chain.indexOf(next)), chain.size()));
            }
            chain.add(next);
        }
        return firstHoldOf(chain.reversed());
    }

    private Optional<ChargedHold> firstHoldOf(List<Key> keys) {
        return keys.stream().flatMap(key -> knownAt(key).stream()).findFirst();
    }

    /** Returns whether a hold cannot end because its client has long been waiting, for another key or for this one. */
    boolean isStuck(ChargedHold hold, long atNanos) {
        Predicate<Wait> isLong = wait -> atNanos - wait.sinceNanos() >= STUCK_NANOS;
        Collection<Wait> queue = tracker.queues().at(hold.key());
        return waitBehind(hold.key(), atNanos).filter(isLong).isPresent()
                || (!queue.isEmpty()
                        && queue.stream()
                                .limit(Demand.FEW)
                                .anyMatch(wait -> wait.client().equals(hold.client()) && isLong.test(wait)));
    }
}
