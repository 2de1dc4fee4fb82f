package io.ticketing.app.operations.analysis.account;

import io.ticketing.app.operations.analysis.client.Client;
import io.ticketing.app.operations.analysis.ledger.Item;
import io.ticketing.app.operations.analysis.ledger.Tally;
import io.ticketing.app.operations.analysis.locks.EndedSpan;
import io.ticketing.app.operations.analysis.locks.LockSpan;
import io.ticketing.app.operations.analysis.locks.LockTracker;
import io.ticketing.app.operations.analysis.locks.Wait;
import io.ticketing.app.operations.analysis.locks.WaitQueues;
import io.ticketing.app.operations.analysis.locks.WaiterGroup;
import io.ticketing.app.operations.analysis.series.Coverage;
import io.ticketing.app.operations.analysis.usage.Usage;
import io.ticketing.app.operations.platform.BoundedMap;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Charges each second of waiting and each failure to one hold: the one in its way or, if that hold's client waits in
 * turn, the root of the chain. Times are from the local monotonic clock. This class is not thread-safe.
 *
 * <p>A queue can be long, so the requests for one key are charged by their number whenever it changes. A request for a
 * set of keys is charged singly, because only one of its keys is in its way.
 */
final class Blame {
    /** A refused try weighs less than a failure, because a client that polls makes many of them. */
    private static final long TRY_NANOS = Tally.FAILURE_NANOS / 10;

    /** A longer hold than usual is an accident of its own from this length on, and no ordinary turn. */
    private static final long ACCIDENT_NANOS = TimeUnit.SECONDS.toNanos(2);

    private static final int MAX_ENDED = 1_000;

    private final Map<Key, ChargedHold> lastLongHolds = new BoundedMap<>(MAX_ENDED, false);
    private final Coverage coverage;
    private final WaitQueues queues;
    private final Books books;
    private final Obstacles obstacles;
    private final Nesting nesting;

    Blame(LockTracker tracker, Books books, Obstacles obstacles, Nesting nesting) {
        this.coverage = tracker.coverage();
        this.queues = tracker.queues();
        this.books = books;
        this.obstacles = obstacles;
        this.nesting = nesting;
    }

    void waitBegan(Wait wait) {
        long atNanos = wait.queuedNanos();
        nesting.holdsOf(wait.client(), wait.sinceNanos()).forEach(hold -> settle(hold, atNanos));
        nesting.add(wait);
        wait.queued().keys().forEach(key -> obstacles.at(key, atNanos).ifPresent(hold -> settle(hold, atNanos)));
    }

    void waitEnded(EndedSpan wait) {
        long atNanos = wait.span().toNanos();
        List<ChargedHold> heldUp = nesting.holdsOf(wait.client(), wait.span().sinceNanos());
        heldUp.forEach(hold -> settle(hold, atNanos));
        nesting.waitEnded(wait, heldUp);
        wait.span().keys().forEach(key -> obstacles.knownAt(key).ifPresent(hold -> settle(hold, atNanos)));
    }

    void granted(Key key, long atNanos) {
        if (!queues.at(key).isEmpty()) {
            obstacles.at(key, atNanos).ifPresent(hold -> settle(hold, atNanos));
        }
    }

    /** Charges a request that was refused or has timed out, and returns the item under which it is to be booked. */
    Item turnedAway(ReportedEvent answer, Client client, Item outcome, Books.Entry victim) {
        long atNanos = answer.atNanos();
        answer.keys().forEach(key -> obstacles.at(key, atNanos));
        Key key = obstacles.keyInTheWayOf(answer.keys());
        Optional<ChargedHold> direct = obstacles.knownAt(key);
        direct.ifPresent(hold -> hold.noteTurnedAway(client, answer, outcome));
        Item booked = outcome == Item.TIMEOUTS ? kindOfTimeout(answer, key, direct) : outcome;
        boolean isPoll = booked == Item.REFUSED_TRIES || booked == Item.EXPECTED_TIMEOUTS;
        victim.weigh(isPoll ? TRY_NANOS : Tally.FAILURE_NANOS);
        boolean isOutage = outcome == Item.TIMEOUTS && wasSpentInAnOutage(answer);
        obstacles.rootOf(key, atNanos).filter(_ -> !isOutage).ifPresent(root -> {
            root.caused(0, outcome == Item.REFUSED_TRIES ? 0 : 1);
            if (outcome != Item.REFUSED_TRIES) {
                Optional.ofNullable(lastLongHolds.get(key))
                        .filter(ended -> FailedRequest.of(answer).belongsBefore(ended.endedNanos()))
                        .orElse(root)
                        .failedBehind(atNanos);
            }
            if (!isPoll || books.patterns.of(key).doRefusalsHurt()) {
                root.charge(victim.cuts(), Tally.FAILURE_NANOS);
            }
        });
        return booked;
    }

    private Item kindOfTimeout(ReportedEvent answer, Key key, Optional<ChargedHold> direct) {
        if (obstacles.isWaitingNormal(key)) {
            return Item.EXPECTED_TIMEOUTS;
        }
        boolean isExcused = wasSpentInAnOutage(answer)
                || direct.filter(hold -> hold.role() == HolderRole.FIRST_LEADER).isPresent();
        return isExcused ? Item.EXCUSED_TIMEOUTS : Item.TIMEOUTS;
    }

    private boolean wasSpentInAnOutage(ReportedEvent timeout) {
        long queuedNanos = timeout.atNanos() - TimeUnit.MILLISECONDS.toNanos(timeout.waitedMillis());
        return coverage.servedShare(queuedNanos, timeout.atNanos()) < 0.5;
    }

    /** Charges the waiting of one request, unless it is charged with the others in its key's queue. */
    void chargeSingly(List<Key> keys, Books.Entry victim, long fromNanos, long toNanos) {
        Key key = obstacles.keyInTheWayOf(keys);
        if (keys.size() > 1 || obstacles.knownAt(key).isEmpty()) {
            charge(key, victim, 1, fromNanos, toNanos);
        }
    }

    /** Notes the queue that a key's state reports, whose requests may not have been seen. */
    void noteWanted(ReportedKey state, long atNanos) {
        obstacles
                .at(state.key(), atNanos)
                .filter(hold -> hold.isOf(state))
                .ifPresent(hold -> hold.demand()
                        .wanted(state.waiters(), Math.max(hold.grantedNanos(), state.oldestWaiterSinceNanos())));
    }

    void chargeUnseen(Key key, WaiterGroup group, Books.Entry victim, long fromNanos, long toNanos) {
        obstacles.knownAt(key).ifPresent(hold -> {
            hold.demand().wanted(group.count(), toNanos);
            charge(key, victim, group.count(), Math.clamp(hold.grantedNanos(), fromNanos, toNanos), toNanos);
            hold.demand().hasWaitedAtLeast(group.waitedNanos(hold.grantedNanos(), toNanos));
        });
    }

    /** Charges the waiting in a key's queue up to this instant, at which the queue or its chain may have changed. */
    void settle(ChargedHold hold, long atNanos) {
        long toNanos = Math.max(atNanos, hold.queueChangedNanos());
        if (hold.waiters() > 0 && toNanos != hold.settledNanos()) {
            charge(hold.key(), books.of(List.of(hold.key()), null), hold.waiters(), hold.settledNanos(), toNanos);
        }
        int waiters = queues.at(hold.key()).size();
        hold.settled(waiters - queues.setsAt(hold.key()), toNanos);
        if (waiters > 0) {
            hold.demand().wanted(waiters, toNanos);
        }
    }

    private void charge(Key key, Books.Entry victim, int requests, long fromNanos, long toNanos) {
        double waiters = requests * coverage.servedShare(fromNanos, toNanos);
        long nanos = Math.round(waiters * (toNanos - fromNanos));
        obstacles.knownAt(key).ifPresent(hold -> hold.demand().waited(nanos));
        obstacles.rootOf(key, Math.max(fromNanos, toNanos)).ifPresent(root -> {
            root.caused(nanos, 0);
            if (!obstacles.isWaitingNormal(key)) {
                root.charge(victim.cuts(), nanos);
                // A hold that an outage has left behind is the service's fault, and not its host's.
                Books.Entry culprit = books.of(List.of(root.key()), root.isStranded() ? null : root.client());
                culprit.spread(Item.CAUSED_NANOS, waiters, fromNanos, toNanos);
                culprit.weigh(nanos);
            }
        });
    }

    /**
     * Closes the account of one key of a hold, and lets the key's usage learn from it.
     *
     * @param outcome how the hold ended, or {@code NOT_SEEN} if its length says nothing about its holder
     * @param renewal the request to which the holder hands its own key, or null
     */
    void holdEnded(Key key, EndedSpan hold, LockSpan.SpanOutcome outcome, @Nullable Wait renewal) {
        long atNanos = hold.span().toNanos();
        ChargedHold charged = close(key, hold, outcome);
        PatternAccount pattern = books.patterns.of(key);
        KeyAccount own = books.keys.of(key).orElse(null);
        if (own != null) {
            own.contenders().holdEnded(hold, renewal == null && charged != null && isAccident(charged, atNanos));
        }
        if (hold.isByHand()) {
            return;
        }
        Usage usage = pattern.usage().withLease(hold.leaseNanos());
        if (outcome == LockSpan.SpanOutcome.RELEASED) {
            HoldRecord record = HoldRecord.released(key, pattern, hold);
            pattern.addReleased(record);
            if (own != null) {
                own.addReleased(record);
            }
            boolean wasHarmless = (own == null || !own.isUnusualAt(atNanos))
                    && !pattern.isUnusualAt(atNanos)
                    && !pattern.recollection().mayBeHarmedAt(atNanos)
                    && (charged == null || charged.isHarmless());
            pattern.usage().released(key, hold.leaseNanos(), hold.lastedNanos(), wasHarmless, atNanos);
        }
        if (usage.hasLearned(atNanos)) {
            return;
        }
        if (outcome == LockSpan.SpanOutcome.EXPIRED) {
            usage.expired(atNanos);
        } else if (hold.span().outcome() != LockSpan.SpanOutcome.RELEASED) {
            return;
        }
        if (renewal != null && TimeUnit.SECONDS.toNanos(renewal.queued().leaseSeconds()) == hold.leaseNanos()) {
            usage.noteRenewal(own != null && own.contenders().isPolledSteadily());
        } else if (charged != null) {
            charged.informUsageOfEnd(atNanos);
        } else {
            usage.noteShortHold(hold.client());
        }
    }

    /** Makes the last charges to a hold and returns it, or null if it has stood in nobody's way. */
    private @Nullable ChargedHold close(Key key, EndedSpan hold, LockSpan.SpanOutcome outcome) {
        long atNanos = hold.span().toNanos();
        Optional<ChargedHold> known = obstacles.knownAt(key);
        if (known.isPresent()) {
            settleWithChains(known.get(), atNanos);
        }
        ChargedHold charged = obstacles.ended(key, hold).orElse(null);
        if (charged != null) {
            charged.forEachVictim(outcome, atNanos, Cut::addCharged);
            charged.end(atNanos);
            if (atNanos - charged.grantedNanos() >= ACCIDENT_NANOS) {
                lastLongHolds.put(key, charged);
            }
        }
        return charged;
    }

    private static boolean isAccident(ChargedHold hold, long atNanos) {
        return hold.workedNanos(atNanos) >= ACCIDENT_NANOS && !hold.isUsualAt(atNanos);
    }

    /** The chains that end at a hold lose their root with it. Those further back in its queue are settled each second. */
    private void settleWithChains(ChargedHold hold, long atNanos) {
        settle(hold, atNanos);
        queues.at(hold.key()).stream()
                .limit(Demand.FEW)
                .flatMap(wait -> nesting.holdsOf(wait.client(), wait.sinceNanos()).stream())
                .forEach(behind -> settle(behind, atNanos));
    }
}
