package io.ticketing.app.operations.analysis.account;

import io.ticketing.app.operations.analysis.client.Client;
import io.ticketing.app.operations.analysis.ledger.Item;
import io.ticketing.app.operations.analysis.ledger.Ledger;
import io.ticketing.app.operations.analysis.ledger.Waits;
import io.ticketing.app.operations.analysis.locks.EndedSpan;
import io.ticketing.app.operations.analysis.locks.Hold;
import io.ticketing.app.operations.analysis.locks.LateRelease;
import io.ticketing.app.operations.analysis.locks.LockListener;
import io.ticketing.app.operations.analysis.locks.LockSpan;
import io.ticketing.app.operations.analysis.locks.LockTracker;
import io.ticketing.app.operations.analysis.locks.Wait;
import io.ticketing.app.operations.analysis.locks.WaiterGroup;
import io.ticketing.app.operations.analysis.series.Series;
import io.ticketing.app.operations.analysis.series.TimeWindow;
import io.ticketing.app.operations.analysis.usage.PatternUsage;
import io.ticketing.app.operations.analysis.usage.Usage;
import io.ticketing.app.operations.platform.BoundedMap;
import io.ticketing.observer.ObservedEvent;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.MatrixRow;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Books each request, wait and hold. A running wait is booked up to the present. If the event that ended it was already
 * on its way, the excess is taken back. Times are from the local monotonic clock. This class is not thread-safe.
 */
final class Bookkeeper implements LockListener {
    private static final long SECOND = 1_000_000_000L;

    /** A hold that uses at least this share of its lease is too close to expiring. */
    private static final double TIGHT_SHARE = 0.8;

    /** At the end of a hold, this many of its waiters are booked one by one. The others are booked each second. */
    private static final int MAX_SETTLED_WAITS = 32;

    private static final int MAX_SHORTENED = 10_000;

    private final LockTracker tracker;
    private final Books books;
    private final Obstacles obstacles;
    private final Nesting nesting;
    private final Blame blame;

    /** The instant up to which each running wait has been booked, by the sequence number of its event. */
    private final Map<Long, Long> bookedNanos = new HashMap<>();

    private long firstBookedNanos = Long.MAX_VALUE;
    private long unseenBookedNanos = Long.MIN_VALUE;
    private long waitingRequests;

    /** The instant up to which the ages of the running waits have been booked. */
    private long agedNanos = Long.MIN_VALUE;

    private boolean owesAges;

    /** The request to which the holder of the last release has handed its own key. */
    private @Nullable Wait renewal;

    private long renewedLeaseNanos;

    /** A holder that trades its lease for a shorter one means to keep the key until then, so that lease is never tight. */
    private final Set<Long> shortened = BoundedMap.newSet(MAX_SHORTENED, false);

    /** Requests that have waited for a key since one instant, and the period for which their age is still to be booked. */
    private record Age(Key key, int requests, long sinceNanos, long fromNanos, long untilNanos) {}

    Bookkeeper(LockTracker tracker, Books books, Obstacles obstacles, Nesting nesting, Blame blame) {
        this.tracker = tracker;
        this.books = books;
        this.obstacles = obstacles;
        this.nesting = nesting;
        this.blame = blame;
    }

    @Override
    public void queued(Wait wait) {
        ReportedEvent request = wait.queued();
        blame.waitBegan(wait);
        noteQueues(request.keys(), request.atNanos());
    }

    private void noteQueues(List<Key> keys, long atNanos) {
        keys.forEach(
                key -> books.keys.open(key).noteQueue(tracker.queues().at(key).size(), atNanos));
    }

    @Override
    public void refused(ReportedEvent event, Client client) {
        turnAway(event, client, event.kind() == ObservedEvent.Kind.BUSY ? Item.BUSY : Item.REFUSED_TRIES);
    }

    private void turnAway(ReportedEvent answer, Client client, Item outcome) {
        long atNanos = answer.atNanos();
        Books.Entry entry = books.ofContended(answer.keys(), client);
        books.hosts.noteRequest(answer.address(), client, atNanos);
        if (outcome != Item.REFUSED_TRIES) {
            entry.cuts().forEach(cut -> cut.noteFailure(answer));
        }
        if (outcome != Item.BUSY && tracker.coverage().isInGrace(atNanos)) {
            // Every request ends so meanwhile, so it says nothing about a holder, a client or the key's use.
            entry.count(outcome == Item.TIMEOUTS ? Item.EXCUSED_TIMEOUTS : Item.EXCUSED_TRIES, atNanos);
            return;
        }
        Item booked = blame.turnedAway(answer, client, outcome, entry);
        boolean isRepeated = false;
        for (Key key : answer.keys()) {
            isRepeated |= books.keys.open(key).contenders().failed(client, answer, outcome == Item.REFUSED_TRIES);
        }
        entry.count(booked, atNanos);
        if (booked == Item.TIMEOUTS && isRepeated) {
            entry.count(Item.REPEATED_TIMEOUTS, atNanos);
        }
        if (booked == Item.TIMEOUTS || booked == Item.BUSY) {
            books.hosts.failed(client.host(), answer.keys().getFirst(), atNanos);
            entry.cuts().forEach(cut -> cut.failed().add(client.host(), atNanos));
        } else {
            entry.cuts().forEach(cut -> cut.delayed().add(client.host(), atNanos));
        }
    }

    @Override
    public void waitEnded(EndedSpan wait) {
        LockSpan span = wait.span();
        long atNanos = span.toNanos();
        Long booked = span.beginSeen() ? bookedNanos.remove(span.sequence()) : null;
        // A wait without a known start has been booked from its key's count, or under an end that was only guessed.
        boolean wasBookedOtherwise = !span.beginSeen() && atNanos > firstBookedNanos;
        long fromNanos = booked != null
                ? booked
                : wasBookedOtherwise
                        ? Math.clamp(unseenFromNanos(atNanos), span.fromNanos(), atNanos)
                        : span.fromNanos();
        Books.Entry entry = books.ofContended(span.keys(), wait.client());
        boolean isNormal = obstacles.isWaitingNormal(obstacles.keyInTheWayOf(span.keys()));
        bookWaiting(entry, isNormal, 1, fromNanos, atNanos);
        blame.chargeSingly(span.keys(), entry, fromNanos, atNanos);
        blame.waitEnded(wait);
        noteQueues(span.keys(), atNanos);
        // A wait whose end was not seen may have ended long before.
        if (wait.end() != null) {
            books.server.spreadAge(
                    atNanos - wait.lastedNanos(), Math.max(span.fromNanos(), Math.min(agedNanos, fromNanos)), atNanos);
        }
        if (!isNormal && atNanos - span.fromNanos() >= Waits.DELAY_NANOS) {
            entry.count(Item.DELAYS, atNanos);
        }
        if (wait.end() != null) {
            bookOutcome(wait, wait.end(), entry, isNormal);
        }
    }

    private void bookOutcome(EndedSpan wait, ReportedEvent end, Books.Entry entry, boolean isNormal) {
        entry.count(Item.WAITS, end.atNanos());
        if (!isNormal) {
            entry.sample(Ledger::waits, wait.lastedNanos(), end.atNanos());
        }
        if (wait.span().outcome() == LockSpan.SpanOutcome.TIMED_OUT) {
            turnAway(end, wait.client(), Item.TIMEOUTS);
        } else if (wait.span().outcome() == LockSpan.SpanOutcome.GRANTED) {
            entry.count(Item.HANDOVERS, end.atNanos());
            entry.add(Item.STANDBY_GRANTS, isNormal ? 1 : 0, end.atNanos());
        }
    }

    private void bookWaiting(Books.Entry entry, boolean isNormal, int requests, long fromNanos, long toNanos) {
        double blamed = isNormal ? 0 : requests * tracker.coverage().servedShare(fromNanos, toNanos);
        entry.spread(Item.WAITED_NANOS, blamed, fromNanos, toNanos);
        entry.spread(Item.EXCUSED_NANOS, requests - blamed, fromNanos, toNanos);
        entry.weigh(Math.round(blamed * (toNanos - fromNanos)));
    }

    /** Books all running waits, up to this instant or to the last contact with the server. */
    void bookRunningWaits(long nowNanos) {
        long untilNanos = tracker.coverage().toNanos(nowNanos);
        // The age of a wait cannot be taken back, so it is booked only while the wait is known to go on.
        boolean isCurrent = tracker.isCurrent();
        List<Age> ages = new ArrayList<>();
        nesting.index(tracker.queues().all());
        for (Wait wait : tracker.queues().all()) {
            books.hosts.noteRequest(wait.address(), wait.client(), untilNanos);
            long fromNanos = Math.max(wait.queuedNanos(), Math.min(agedNanos, bookRunning(wait, untilNanos)));
            if (isCurrent && tracker.unseenEndOf(wait, untilNanos).isEmpty()) {
                ages.add(new Age(
                        obstacles.keyInTheWayOf(wait.queued().keys()), 1, wait.sinceNanos(), fromNanos, untilNanos));
            }
        }
        agedNanos = isCurrent ? untilNanos : agedNanos;
        owesAges = !isCurrent
                && agedNanos != Long.MIN_VALUE
                && !tracker.queues().all().isEmpty();
        tracker.keys().contended().values().forEach(state -> blame.noteWanted(state, untilNanos));
        tracker.lastCurrentNanos(untilNanos).ifPresent(keysNanos -> bookUnseenWaits(ages, keysNanos));
        books.keys.all().forEach(key -> key.noteQueue(tracker.queues().countAt(key.key()), untilNanos));
        obstacles.all().forEach(hold -> blame.settle(hold, untilNanos));
        waitingRequests = ages.stream().mapToLong(Age::requests).sum();
        // Whether waiters look like standbys depends on the waiting that was booked above, which can be minutes at
        // once.
        for (Age age : ages) {
            obstacles.knownAt(age.key()).ifPresent(ChargedHold::noteStandbys);
            books.server.spreadAge(age.sinceNanos(), age.fromNanos(), age.untilNanos());
        }
        books.hosts.countConnections(untilNanos);
    }

    /** Returns the instant from which it has booked. */
    private long bookRunning(Wait wait, long untilNanos) {
        List<Key> keys = wait.queued().keys();
        long fromNanos = bookedNanos.getOrDefault(wait.sequence(), wait.queuedNanos());
        long toNanos = Math.max(untilNanos, wait.queuedNanos());
        bookedNanos.put(wait.sequence(), toNanos);
        Books.Entry entry = books.ofWaiting(keys, wait.client());
        bookWaiting(entry, obstacles.isWaitingNormal(obstacles.keyInTheWayOf(keys)), 1, fromNanos, toNanos);
        blame.chargeSingly(keys, entry, fromNanos, toNanos);
        if (toNanos - wait.sinceNanos() >= SECOND) {
            entry.cuts().forEach(cut -> cut.delayed().add(wait.client().host(), toNanos));
        }
        return fromNanos;
    }

    /**
     * Some requests were queued before the observation began, while events were missed, or beyond the size limit. Only
     * the keys tell of them, so they are booked only as far as the keys are known.
     */
    private void bookUnseenWaits(List<Age> ages, long untilNanos) {
        if (!tracker.keys().isRead() && tracker.keys().all().isEmpty()) {
            return;
        }
        long owedFromNanos = Math.max(unseenBookedNanos, tracker.coverage().fromNanos(untilNanos));
        long fromNanos = Math.min(unseenFromNanos(untilNanos), untilNanos);
        // An overloaded link misses some events every second, and its charts must not be blank for that.
        if (fromNanos - owedFromNanos >= Ledger.SLOT_NANOS) {
            tracker.coverage().addUncounted(owedFromNanos, fromNanos);
        }
        tracker.keys().contended().keySet().forEach(key -> bookUnseenWaits(key, ages, fromNanos, untilNanos));
        unseenBookedNanos = Math.max(unseenBookedNanos, untilNanos);
        firstBookedNanos = tracker.keys().isRead() ? Math.min(firstBookedNanos, untilNanos) : firstBookedNanos;
    }

    private void bookUnseenWaits(Key key, List<Age> ages, long fromNanos, long untilNanos) {
        long blindUntilNanos = tracker.coverage().unbrokenSinceNanos(untilNanos);
        for (WaiterGroup group : tracker.queues().unseen(key, untilNanos)) {
            // The events of a newer group are on their way, or the key's state still has a wait that has ended.
            if (group.sinceNanos() <= blindUntilNanos || tracker.queues().isFull()) {
                Books.Entry entry = books.ofWaiting(List.of(key), null);
                bookWaiting(entry, obstacles.isWaitingNormal(key), group.count(), fromNanos, untilNanos);
                blame.chargeUnseen(key, group, entry, fromNanos, untilNanos);
                ages.add(new Age(key, group.count(), group.sinceNanos(), fromNanos, untilNanos));
            }
        }
    }

    /** The waits from before the last gap have been booked up to it, or their events are still to arrive. */
    private long unseenFromNanos(long nowNanos) {
        return Math.max(unseenBookedNanos, tracker.coverage().unbrokenSinceNanos(nowNanos));
    }

    /** Returns the longest wait in each slot of the last hour. It is unknown while late events may still end a wait. */
    Series longestWaits(long nowNanos) {
        Series booked = tracker.coverage()
                .whereCounted(books.server.longest(Item.LONGEST_WAIT_NANOS, TimeWindow.HOUR, nowNanos), nowNanos);
        return booked.map((slot, seconds) -> owesAges && booked.nanosAt(slot) >= agedNanos ? Double.NaN : seconds);
    }

    /** Returns the requests that were waiting at the last booking. */
    long waitingRequests() {
        return waitingRequests;
    }

    @Override
    public void granted(Hold hold) {
        ReportedEvent grant = hold.grant();
        long atNanos = grant.atNanos();
        boolean isRenewal = renewal != null && renewal.owner() == grant.owner() && grant.cause() == MatrixRow.R1;
        if (isRenewal && grant.leaseSeconds() * SECOND < renewedLeaseNanos) {
            shortened.add(grant.fencingToken());
        }
        renewal = null;
        Books.Entry entry = books.of(grant.keys(), hold.client());
        books.hosts.noteRequest(grant.address(), hold.client(), atNanos);
        books.hosts.granted(hold.client().host(), grant.keys().getFirst(), atNanos);
        entry.count(Item.GRANTS, atNanos);
        bookLease(entry.forHold(hold.isByHand()), grant.leaseSeconds() * SECOND, atNanos);
        if (grant.row() != MatrixRow.A4) {
            entry.sample(Ledger::waits, 0, atNanos);
        }
        for (Key key : grant.keys()) {
            if (!isRenewal && !hold.isByHand()) {
                Usage usage = books.patterns.of(key).usage().withLease(grant.leaseSeconds() * SECOND);
                usage.granted(key, !hold.wasTried(), atNanos);
                if (hold.client().queuesBehindItself()) {
                    usage.noteThreadsTakeTurns();
                }
            }
            books.keys.of(key).ifPresent(account -> account.contenders().granted(hold, isRenewal));
            blame.granted(key, atNanos);
        }
    }

    private static void bookLease(Books.Entry entry, long leaseNanos, long atNanos) {
        entry.add(Item.SHORTEST_LEASE_NANOS, leaseNanos, atNanos);
        entry.add(Item.LONGEST_LEASE_NANOS, leaseNanos, atNanos);
    }

    @Override
    public void holdEnded(EndedSpan hold) {
        LockSpan span = hold.span();
        long atNanos = span.toNanos();
        boolean showsWork = tracker.showsWork(hold);
        boolean wasShortened = shortened.remove(span.fencingToken());
        if (showsWork) {
            Books.Entry entry = books.of(span.keys(), hold.client()).forHold(hold.isByHand());
            bookRelease(entry, hold.lastedNanos(), hold.leaseNanos(), atNanos);
            boolean isTight = hold.leaseNanos() > 0 && hold.lastedNanos() >= TIGHT_SHARE * hold.leaseNanos();
            if (isTight && !wasShortened && !hold.isByHand()) {
                entry.count(Item.TIGHT_RELEASES, atNanos);
                books.patterns.of(span.keys().getFirst()).noteTightHold(atNanos);
            }
        } else if (span.outcome() == LockSpan.SpanOutcome.EXPIRED) {
            bookExpiry(hold);
        }
        renewal = obstacles.renewalOf(hold).orElse(null);
        renewedLeaseNanos = hold.leaseNanos();
        // The length of a hold that an outage, a lost connection or another key has prolonged says nothing about its
        // holder.
        boolean isTelling = span.outcome() == LockSpan.SpanOutcome.RELEASED
                ? showsWork && !nesting.wasSpentWaiting(hold)
                : !tracker.coverage().hasOutage(span.fromNanos(), atNanos);
        for (Key key : span.keys()) {
            if (tracker.queues().setsAt(key) > 0) {
                tracker.queues().at(key).stream().limit(MAX_SETTLED_WAITS).forEach(wait -> bookRunning(wait, atNanos));
            }
            blame.holdEnded(key, hold, isTelling ? span.outcome() : LockSpan.SpanOutcome.NOT_SEEN, renewal);
        }
    }

    private static void bookRelease(Books.Entry entry, long heldNanos, long leaseNanos, long atNanos) {
        entry.count(Item.RELEASES, atNanos);
        entry.add(Item.HELD_NANOS, heldNanos, atNanos);
        entry.add(Item.LONGEST_HOLD_NANOS, heldNanos, atNanos);
        entry.sample(Ledger::holds, heldNanos, atNanos);
        bookLease(entry, leaseNanos, atNanos);
    }

    private void bookExpiry(EndedSpan hold) {
        List<Key> keys = hold.span().keys();
        long atNanos = hold.span().toNanos();
        PatternUsage usage = books.patterns.of(keys.getFirst()).usage();
        // An expiry does not name its lease, and the server may report it some seconds late.
        Usage ofLease =
                hold.leaseNanos() > 0 ? usage.withLease(hold.leaseNanos()) : usage.withLeaseUpTo(hold.lastedNanos());
        boolean isIntended = ofLease.isMeantToExpire(books.patterns.declared().of(keys.getFirst()));
        Books.Entry entry = (isIntended ? books.of(keys, hold.client()) : books.ofContended(keys, hold.client()))
                .forHold(hold.isByHand());
        entry.count(Item.EXPIRIES, atNanos);
        entry.add(Item.INTENDED_EXPIRIES, isIntended ? 1 : 0, atNanos);
        bookLease(entry, hold.leaseNanos(), atNanos);
    }

    @Override
    public void releasedLate(LateRelease release) {
        long atNanos = release.releasedNanos();
        Books.Entry entry = books.of(List.of(release.key()), release.client())
                .forHold(release.hold().isByHand());
        entry.count(Item.LATE_RELEASES, atNanos);
        entry.add(Item.OVERLAPS, release.wasTakenOver() ? 1 : 0, atNanos);
        entry.add(Item.LONGEST_OVERRUN_NANOS, release.workedNanos() - release.leaseNanos(), atNanos);
        if (release.wasRefused()) {
            bookRelease(entry, release.workedNanos(), release.leaseNanos(), atNanos);
        }
        if (release.wasRefused() && !release.hold().isByHand()) {
            books.patterns
                    .of(release.key())
                    .usage()
                    .released(release.key(), release.leaseNanos(), release.workedNanos(), false, atNanos);
        }
    }
}
