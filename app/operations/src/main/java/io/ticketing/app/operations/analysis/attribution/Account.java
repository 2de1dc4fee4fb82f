package io.ticketing.app.operations.analysis.attribution;

import io.ticketing.app.operations.analysis.account.Harm;
import io.ticketing.app.operations.analysis.account.HarmDetector;
import io.ticketing.app.operations.analysis.account.Item;
import io.ticketing.app.operations.analysis.account.Ledger;
import io.ticketing.app.operations.analysis.account.ServiceLevel;
import io.ticketing.app.operations.analysis.account.Tally;
import io.ticketing.app.operations.analysis.client.Client;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.locks.EndedSpan;
import io.ticketing.app.operations.analysis.locks.Hold;
import io.ticketing.app.operations.analysis.locks.InsightLimits;
import io.ticketing.app.operations.analysis.locks.LateRelease;
import io.ticketing.app.operations.analysis.locks.LockListener;
import io.ticketing.app.operations.analysis.locks.LockSpan;
import io.ticketing.app.operations.analysis.locks.LockTracker;
import io.ticketing.app.operations.analysis.locks.Wait;
import io.ticketing.app.operations.analysis.locks.WaiterGroup;
import io.ticketing.app.operations.analysis.series.Samples;
import io.ticketing.app.operations.analysis.series.SlidingWindow;
import io.ticketing.app.operations.analysis.series.TimeWindow;
import io.ticketing.app.operations.analysis.statistics.pattern.PatternActivity;
import io.ticketing.app.operations.analysis.statistics.pattern.PatternTracker;
import io.ticketing.app.operations.analysis.usage.PatternUsage;
import io.ticketing.app.operations.settings.names.KeyUse;
import io.ticketing.observer.ObservedEvent;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.MatrixRow;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Books what each request experienced, for its pattern, its client and the whole server. Each second of waiting and
 * each failure is also charged to the hold that stood in the way, and through a chain of waits to its root.
 *
 * <p>Times are from the local monotonic clock. Use this class only on the thread that feeds the tracker.
 */
public final class Account implements LockListener {
    private static final long SECOND = 1_000_000_000L;
    private static final long NANOS_PER_MICRO = 1_000;

    /** Running waits are booked with this delay, because the events that end them may be on their way. */
    private static final long LAG_NANOS = SECOND;

    /** A job that tries every few minutes is still blocked between its attempts. */
    private static final long UNWANTED_NANOS = 600 * SECOND;

    private final LockTracker tracker;
    private final PatternTracker patterns;
    private final Obstacles obstacles;
    private final ClientLedgers clients;
    private final Ledger server;

    /** Refusals can be reported long afterwards, which would distort the calm time of the server's ledger. */
    private final Ledger refusals;

    private final SlidingWindow<Samples> waitMicros =
            new SlidingWindow<>(TimeWindow.FIVE_MINUTES.nanos(), TimeWindow.SLOTS, Samples::new);
    private final Map<PatternActivity, PatternAccount> byPattern = new LinkedHashMap<>();

    /** The instant up to which each running wait has been booked, by the sequence number of its event. */
    private final Map<Long, Long> bookedNanos = new HashMap<>();

    private long updatedNanos = Long.MIN_VALUE;
    private int regroupings;

    public Account(LockTracker tracker, PatternTracker patterns, InsightLimits limits) {
        this.tracker = tracker;
        this.patterns = patterns;
        this.obstacles = new Obstacles(tracker, patterns, limits);
        this.clients = new ClientLedgers(tracker.coverage());
        this.server = new Ledger(tracker.coverage());
        this.refusals = new Ledger(tracker.coverage());
    }

    @Override
    public void queued(ReportedEvent event, Client client) {
        long atNanos = event.atNanos();
        obstacles.heldUpWith(client).forEach(hold -> settle(hold, atNanos));
        event.keys().forEach(key -> obstacles.at(key, atNanos).ifPresent(hold -> settle(hold, atNanos)));
        obstacles.beganWait(client, event);
    }

    @Override
    public void refused(ReportedEvent event, Client client) {
        turnAway(event, client, event.kind() == ObservedEvent.Kind.BUSY ? Item.BUSY : Item.REFUSED_TRIES);
    }

    private void turnAway(ReportedEvent answer, Client client, Item outcome) {
        long atNanos = answer.atNanos();
        Optional<ChargedHold> inTheWay = answer.keys().stream()
                .flatMap(key -> obstacles.at(key, atNanos).stream())
                .min(Comparator.comparingLong(ChargedHold::grantedNanos));
        Item booked = outcome == Item.TIMEOUTS
                        && inTheWay.filter(ChargedHold::isWaitingNormal).isPresent()
                ? Item.REFUSED_TRIES
                : outcome;
        clients.noteRequest(answer.address(), client, atNanos);
        book(answer.keys(), client, ledger -> ledger.add(booked, 1, atNanos));
        inTheWay.ifPresent(hold -> {
            hold.demand().turnedAway(client, outcome, atNanos);
            if (booked != Item.REFUSED_TRIES || of(hold.pattern()).doRefusalsHurt()) {
                obstacles.rootOf(hold).charge(SECOND);
            }
            if (outcome == Item.REFUSED_TRIES && hold.client().equals(client)) {
                hold.usage().noteRefusedHolder();
            }
        });
    }

    @Override
    public void waitEnded(EndedSpan wait) {
        LockSpan span = wait.span();
        long atNanos = span.toNanos();
        obstacles.heldUpWith(wait.client()).forEach(hold -> settle(hold, atNanos));
        span.keys().forEach(key -> obstacles.knownAt(key).ifPresent(hold -> settle(hold, atNanos)));
        obstacles.endedWait(wait);
        Long booked = span.beginSeen() ? bookedNanos.remove(span.sequence()) : null;
        if (!isWaitingNormal(wait.request())) {
            long fromNanos = booked != null
                    ? booked
                    : span.beginSeen() ? span.fromNanos() : Math.max(span.fromNanos(), updatedNanos);
            book(span.keys(), wait.client(), ledger -> {
                ledger.spread(Item.WAITED_NANOS, 1, fromNanos, atNanos);
                if (wait.lastedNanos() >= HarmDetector.DELAY_NANOS) {
                    ledger.add(Item.DELAYS, 1, atNanos);
                }
            });
        }
        if (span.outcome() == LockSpan.SpanOutcome.GRANTED && isWaitingNormal(wait.request())) {
            server.add(Item.STANDBY_GRANTS, 1, atNanos);
        } else if (span.outcome() == LockSpan.SpanOutcome.GRANTED) {
            waitMicros.at(atNanos).add(wait.lastedNanos() / NANOS_PER_MICRO);
        } else if (span.outcome() == LockSpan.SpanOutcome.TIMED_OUT && wait.end() != null) {
            turnAway(wait.end(), wait.client(), Item.TIMEOUTS);
        }
    }

    private boolean isWaitingNormal(ReportedEvent request) {
        Key key = request.keys().getFirst();
        return obstacles.knownAt(key).map(ChargedHold::isWaitingNormal).orElseGet(() -> patterns.useOf(key)
                .equals(Optional.of(KeyUse.LEADER)));
    }

    @Override
    public void granted(Hold hold) {
        ReportedEvent grant = hold.grant();
        long atNanos = grant.atNanos();
        clients.noteRequest(grant.address(), hold.client(), atNanos);
        book(grant.keys(), hold.client(), ledger -> ledger.add(Item.GRANTS, 1, atNanos));
        if (grant.row() != MatrixRow.A4) {
            waitMicros.at(atNanos).add(0);
        }
        for (Key key : grant.keys()) {
            patterns.of(key).usage().withLease(grant.leaseSeconds() * SECOND).granted(key, !hold.wasTried(), atNanos);
            obstacles.granted(key, hold);
            if (!queueOf(key).isEmpty()) {
                obstacles.at(key, atNanos).ifPresent(next -> settle(next, atNanos));
            }
        }
    }

    @Override
    public void holdEnded(EndedSpan hold) {
        LockSpan span = hold.span();
        long atNanos = span.toNanos();
        // The length of a hold that an outage or a lost connection has prolonged says nothing about its holder.
        LockSpan.SpanOutcome outcome = tracker.coverage().hasOutage(span.fromNanos(), atNanos)
                        || (span.outcome() == LockSpan.SpanOutcome.RELEASED && !tracker.showsWork(hold))
                ? LockSpan.SpanOutcome.NOT_SEEN
                : span.outcome();
        if (outcome == LockSpan.SpanOutcome.RELEASED) {
            book(span.keys(), hold.client(), ledger -> {
                ledger.add(Item.RELEASES, 1, atNanos);
                ledger.add(Item.HELD_NANOS, hold.lastedNanos(), atNanos);
            });
        } else if (span.outcome() == LockSpan.SpanOutcome.EXPIRED) {
            book(span.keys(), hold.client(), ledger -> ledger.add(Item.EXPIRIES, 1, atNanos));
        }
        span.keys()
                .forEach(key ->
                        end(key, hold, obstacles.wasSpentWaiting(hold) ? LockSpan.SpanOutcome.NOT_SEEN : outcome));
    }

    private void end(Key key, EndedSpan hold, LockSpan.SpanOutcome outcome) {
        long atNanos = hold.span().toNanos();
        obstacles.knownAt(key).ifPresent(known -> settleWithChains(known, atNanos));
        Optional<ChargedHold> charged = obstacles.ended(key, hold);
        PatternAccount account = of(key);
        PatternUsage usage = account.activity().usage();
        account.add(charged.map(known -> known.record(outcome, atNanos))
                .orElseGet(() -> new HoldRecord(
                        key,
                        hold.client(),
                        hold.span().fromNanos(),
                        hold.lastedNanos(),
                        hold.leaseNanos(),
                        outcome,
                        OptionalLong.empty(),
                        0)));
        if (outcome == LockSpan.SpanOutcome.RELEASED) {
            boolean wasHarmless = !account.isInIncident(atNanos)
                    && charged.map(known -> known.demand().isHarmless()).orElse(true);
            usage.released(key, hold.leaseNanos(), hold.lastedNanos(), wasHarmless, atNanos);
        } else if (outcome == LockSpan.SpanOutcome.EXPIRED) {
            usage.withLease(hold.leaseNanos()).expired();
        } else if (hold.span().outcome() != LockSpan.SpanOutcome.RELEASED) {
            return;
        }
        charged.ifPresentOrElse(known -> known.informUsageOfEnd(atNanos), () -> usage.withLease(hold.leaseNanos())
                .noteShortHold(hold.client()));
    }

    @Override
    public void releasedLate(LateRelease release) {
        if (release.wasRefused()) {
            patterns.of(release.key())
                    .usage()
                    .released(
                            release.key(), release.leaseNanos(), release.workedNanos(), false, release.releasedNanos());
        }
    }

    @Override
    public void restarted(Collection<ReportedKey> forgotten, boolean keepsLocks, long atNanos) {
        obstacles.restarted();
    }

    /** Books connections that were refused. The host is empty if the server did not name it. */
    public void refusedConnections(String host, long count, long atNanos) {
        clients.of(host).add(Item.REFUSED_CONNECTIONS, count, atNanos);
        refusals.add(Item.REFUSED_CONNECTIONS, count, atNanos);
    }

    /** Books a request once for its client and the server, and once for each pattern among its keys. */
    private void book(List<Key> keys, Client client, Consumer<Ledger> entry) {
        entry.accept(server);
        entry.accept(clients.of(client.host()));
        if (keys.size() == 1) {
            entry.accept(patterns.of(keys.getFirst()).ledger());
        } else {
            keys.stream().map(key -> patterns.of(key).ledger()).distinct().forEach(entry);
        }
    }

    private Collection<Wait> queueOf(Key key) {
        return tracker.queues().of(new Subject.OfKey(key));
    }

    /** Charges the waiting for a key up to this instant, at which its queue may have changed. */
    private void settle(ChargedHold hold, long atNanos) {
        charge(hold, hold.waiters(), hold.settledNanos(), atNanos);
        Collection<Wait> queue = queueOf(hold.key());
        hold.settled(
                queue.isEmpty()
                        ? 0
                        : queue.size()
                                / (double)
                                        queue.iterator().next().queued().keys().size(),
                atNanos);
        if (!queue.isEmpty()) {
            hold.demand().wanted(queue.size(), hold.settledNanos());
            obstacles.noteQueue(hold);
        }
    }

    /** The chains that end at a hold lose their root with it. Those further back in its queue are settled each second. */
    private void settleWithChains(ChargedHold hold, long atNanos) {
        settle(hold, atNanos);
        queueOf(hold.key()).stream()
                .limit(Demand.FEW)
                .flatMap(wait -> obstacles.heldUpWith(wait.client()).stream())
                .forEach(behind -> settle(behind, atNanos));
    }

    private void charge(ChargedHold hold, double waiters, long fromNanos, long toNanos) {
        if (waiters == 0 || toNanos <= fromNanos) {
            return;
        }
        long nanos = Math.round(waiters * (toNanos - fromNanos));
        hold.demand().waited(nanos);
        if (!hold.isWaitingNormal()) {
            ChargedHold root = obstacles.rootOf(hold);
            root.charge(nanos);
            root.pattern().ledger().spread(Item.CAUSED_NANOS, waiters, fromNanos, toNanos);
            clients.of(root.client().host()).spread(Item.CAUSED_NANOS, waiters, fromNanos, toNanos);
            if (!root.pattern().equals(hold.pattern())) {
                of(hold.pattern()).noteWaitFor(root.pattern());
            }
        }
    }

    /** Books the waits that are still running, and judges each pattern. Call this about once a second. */
    public void update(long nowNanos) {
        long untilNanos = nowNanos - LAG_NANOS;
        if (regroupings != patterns.regroupings()) {
            regroupings = patterns.regroupings();
            obstacles.all().forEach(ChargedHold::reclassify);
            byPattern.keySet().retainAll(Set.copyOf(patterns.all()));
        }
        obstacles.all().stream().filter(hold -> isOver(hold, nowNanos)).forEach(obstacles::forget);
        tracker.keys().contended().values().forEach(state -> chargeUnseenWaiters(state, untilNanos));
        tracker.queues().all().forEach(wait -> bookRunning(wait, untilNanos));
        clients.countConnections(nowNanos);
        updatedNanos = untilNanos;

        Map<PatternActivity, List<HoldRecord>> running = new HashMap<>();
        for (ChargedHold hold : obstacles.all()) {
            settle(hold, untilNanos);
            hold.informUsage(nowNanos);
            running.computeIfAbsent(hold.pattern(), _ -> new ArrayList<>())
                    .add(hold.record(LockSpan.SpanOutcome.LASTS, nowNanos));
        }
        for (PatternActivity activity : patterns.all()) {
            PatternAccount account = of(activity);
            account.update(running.getOrDefault(activity, List.of()), nowNanos);
            account.harm()
                    .filter(Harm::isIncident)
                    .ifPresent(harm -> markIncident(account, harm.sinceNanos(), nowNanos));
        }
    }

    private boolean isOver(ChargedHold hold, long nowNanos) {
        boolean isHeld = tracker.holds().get(hold.fencingToken()) != null
                || tracker.keys().token(hold.key()) == hold.fencingToken();
        long wantedNanos = Math.max(hold.grantedNanos(), hold.demand().lastNanos());
        return !isHeld || tracker.coverage().observedNanos(wantedNanos, nowNanos) > UNWANTED_NANOS;
    }

    /** Some requests were queued before the observation began, or while events were missed. */
    private void chargeUnseenWaiters(ReportedKey state, long untilNanos) {
        obstacles
                .at(state.key(), untilNanos)
                .filter(hold -> hold.fencingToken() == tracker.keys().token(state.key()))
                .ifPresent(hold -> {
                    long blindUntilNanos = tracker.coverage().unbrokenSinceNanos(untilNanos + LAG_NANOS);
                    long fromNanos = Math.max(hold.grantedNanos(), updatedNanos);
                    hold.demand()
                            .wanted(state.waiters(), Math.max(hold.grantedNanos(), state.oldestWaiterSinceNanos()));
                    for (WaiterGroup group :
                            tracker.openWaits().unseen(new Subject.OfKey(state.key()), untilNanos + LAG_NANOS)) {
                        if (group.sinceNanos() <= blindUntilNanos) {
                            hold.demand().wanted(state.waiters(), untilNanos);
                            charge(hold, group.count(), Math.max(fromNanos, group.sinceNanos()), untilNanos);
                        }
                    }
                });
    }

    private void bookRunning(Wait wait, long untilNanos) {
        long fromNanos = bookedNanos.getOrDefault(wait.sequence(), wait.queuedNanos());
        clients.noteRequest(wait.address(), wait.client(), untilNanos);
        if (fromNanos < untilNanos) {
            bookedNanos.put(wait.sequence(), untilNanos);
            if (!isWaitingNormal(wait.queued())) {
                book(
                        wait.queued().keys(),
                        wait.client(),
                        ledger -> ledger.spread(Item.WAITED_NANOS, 1, fromNanos, untilNanos));
            }
        }
    }

    private void markIncident(PatternAccount account, long sinceNanos, long nowNanos) {
        account.ledger().markIncident(sinceNanos, nowNanos);
        server.markIncident(sinceNanos, nowNanos);
        account.activity().clientsSince(sinceNanos).map(Client::host).distinct().forEach(host -> clients.of(host)
                .markIncident(sinceNanos, nowNanos));
    }

    /** Records that a warning explains the harm of this pattern, and so of the patterns that mostly wait for it. */
    public void markExplained(PatternAccount account, long sinceNanos, long nowNanos) {
        account.markExplained(nowNanos);
        markIncident(account, sinceNanos, nowNanos);
        byPattern.values().stream()
                .filter(other -> other.waitsFor().equals(Optional.of(account.activity())) && other.isHeldUpByOthers())
                .forEach(other -> other.markExplained(nowNanos));
    }

    public PatternAccount of(Key key) {
        return of(patterns.of(key));
    }

    public PatternAccount of(PatternActivity activity) {
        return byPattern.computeIfAbsent(activity, PatternAccount::new);
    }

    public List<PatternAccount> patterns() {
        return List.copyOf(byPattern.values());
    }

    public ClientLedgers clients() {
        return clients;
    }

    public Ledger server() {
        return server;
    }

    /** Returns the running holds that have stood in the way of a request in the last ten minutes. */
    public List<ChargedHold> chargedHolds() {
        return obstacles.all();
    }

    public Optional<ChargedHold> chargedHoldOf(Key key) {
        return obstacles.knownAt(key);
    }

    public ServiceLevel serviceLevel(long nowNanos) {
        Samples waits = new Samples();
        waitMicros.forEach(nowNanos, (slot, _) -> waits.add(slot));
        Tally all = server.since(waitMicros.beginNanos(nowNanos), nowNanos);
        return new ServiceLevel(
                all.get(Item.OBSERVED_NANOS),
                all.get(Item.GRANTS),
                all.failures(),
                all.get(Item.REFUSED_TRIES),
                all.get(Item.STANDBY_GRANTS),
                waits.percentile(99) * NANOS_PER_MICRO,
                refusals.since(waitMicros.beginNanos(nowNanos), nowNanos).get(Item.REFUSED_CONNECTIONS),
                tracker.openWaits().countOlderThan(SECOND, nowNanos));
    }
}
