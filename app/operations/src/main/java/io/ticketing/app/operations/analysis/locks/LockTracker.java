package io.ticketing.app.operations.analysis.locks;

import io.ticketing.app.operations.analysis.client.Client;
import io.ticketing.app.operations.analysis.client.ClientRegistry;
import io.ticketing.app.operations.analysis.series.Coverage;
import io.ticketing.app.operations.analysis.series.Gap;
import io.ticketing.app.operations.platform.BoundedMap;
import io.ticketing.app.operations.state.Changes;
import io.ticketing.app.operations.state.ExplainedReleases;
import io.ticketing.app.operations.state.Journal;
import io.ticketing.app.operations.state.KeyMirror;
import io.ticketing.app.operations.state.Nodes;
import io.ticketing.app.operations.state.Tenure;
import io.ticketing.app.operations.state.WaitStart;
import io.ticketing.app.operations.state.clients.ClientId;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.MatrixRow;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tracks every request and grant from the server's events and the state of its keys, and notifies listeners when waits
 * and holds begin and end. Events and state arrive in separate streams, so either may be a second or two ahead.
 *
 * <p>This class has no clock or thread of its own and is not thread-safe. Times are from the local monotonic clock.
 */
public final class LockTracker {
    private static final long SECOND = 1_000_000_000L;
    private static final long NANOS_PER_MILLI = 1_000_000L;
    /** The time after which the server's two streams, key states and events, are assumed to agree. */
    private static final long SETTLED_NANOS = 2 * SECOND;

    private static final int MAX_FORMER_HOLDERS = 20_000;
    private static final int MAX_EXPIRED = 50_000;

    private final LockListeners listeners = new LockListeners();
    private final KeyMirror keys = new KeyMirror();
    private final Coverage coverage = new Coverage();
    private final OpenTries tries = new OpenTries();
    private final ClientRegistry registry = new ClientRegistry();
    private final LostHolds expired = new LostHolds(MAX_EXPIRED);
    private final ForcedHolds forced = new ForcedHolds(
            coverage, registry, release -> listeners.forEach(listener -> listener.releasedAfterForce(release)));
    private final UnannouncedOutages outages = new UnannouncedOutages(coverage);
    private final Takeovers takeovers = new Takeovers(coverage);
    /**
     * Former holders whose grant event was not seen, by fencing token. The server may report a key without its holder
     * before the event that ends the hold arrives.
     */
    private final Map<Long, ObservedHolder> formerHolders = new BoundedMap<>(MAX_FORMER_HOLDERS, false);

    private final WaitQueues queues;
    private final OpenHolds holds;
    private final KeysByClient keysByClient;
    /** When a key's state lost a holder whose end event had not arrived yet, by fencing token. */
    private final Map<Long, Long> replacedNanos = new BoundedMap<>(MAX_FORMER_HOLDERS, false);

    /** When a key's state lost its last waiter, whose end event may not have arrived yet. */
    private final Map<Key, Long> emptiedNanos = new BoundedMap<>(MAX_FORMER_HOLDERS, false);

    private final Set<Client> disconnectedInTerm = BoundedMap.newSet(MAX_FORMER_HOLDERS, true);

    private LongPredicate isOwnForcedRelease = _ -> false;
    private @Nullable Client lastReleaser;
    private @Nullable Tenure term;
    private long termSinceNanos = Long.MIN_VALUE;

    private boolean hasWaitsOfEarlierTerms;
    private long connectedNanos = Long.MAX_VALUE;
    private long stateNanos;
    private long tidiedNanos = Long.MIN_VALUE;
    private long lastEventNanos;
    private long snapshotNanos = Long.MIN_VALUE;

    private ExplainedReleases releases = ExplainedReleases.NONE;
    private long events;
    private long missed;
    private int keysLeftOut;

    public LockTracker(InsightLimits limits) {
        queues = new WaitQueues(keys, coverage, limits.waits());
        holds = new OpenHolds(limits.holds(), registry);
        keysByClient = new KeysByClient(keys, holds);
    }

    /** Adds a listener. Listeners are called in the order in which they were added. */
    public <L extends LockListener> L listen(L listener) {
        listeners.add(listener, null);
        return listener;
    }

    /** Adds a listener that the others can do without. Its exceptions go to {@code onFailure}. */
    public <L extends LockListener> L listen(L listener, Consumer<Throwable> onFailure) {
        listeners.add(listener, onFailure);
        return listener;
    }

    /** Looks for outages in one update of the console's state. Call this method before {@link #accept}. */
    public void findOutages(Nodes nodes, Changes changes, long nowNanos) {
        takeovers.update(nodes, changes);
        outages.update(nodes, changes.events(), nowNanos);
    }

    /** Applies the changed keys and new events of one update of the console's state. */
    public void accept(Changes changes, long nowNanos) {
        acceptKeys(changes, nowNanos);
        if (changes.missedEvents() > 0) {
            missEvents(changes, nowNanos);
        }
        applyEvents(changes);
    }

    /** Dates a resumed wait as soon as it is queued, because it may end within the same update. */
    private void applyEvents(Changes changes) {
        Map<Long, WaitStart> starts = new HashMap<>();
        for (WaitStart start : changes.resumed()) {
            queues.date(start);
            starts.put(start.sequence(), start);
        }
        for (ReportedEvent event : changes.events()) {
            applyEvent(event);
            WaitStart start = starts.get(event.sequence());
            if (start != null) {
                queues.date(start);
            }
        }
    }

    private void acceptKeys(Changes changes, long nowNanos) {
        if (changes.replaceAll()) {
            snapshotNanos = events > 0 ? nowNanos : snapshotNanos;
            keys.apply(changes);
            holds.doubtAll();
            changes.keys().forEach(state -> noteHolder(state.holder(), false, nowNanos));
            listeners.forEach(LockListener::keysReplaced);
            if (keys.isRead() || !changes.keys().isEmpty()) {
                coverage.include(nowNanos);
            }
        } else if (!changes.keys().isEmpty() || !changes.gone().isEmpty()) {
            changes.keys().forEach(state -> changeHolder(state.key(), state.holder(), nowNanos));
            changes.gone().forEach(key -> changeHolder(key, null, nowNanos));
            Stream.concat(
                            changes.keys().stream()
                                    .filter(state -> state.waiters() == 0)
                                    .map(ReportedKey::key),
                            changes.gone().stream())
                    .filter(keys.contended()::containsKey)
                    .forEach(key -> emptiedNanos.put(key, nowNanos));
            keys.apply(changes);
        } else {
            return;
        }
        stateNanos = nowNanos;
    }

    private void changeHolder(Key key, @Nullable ObservedHolder after, long nowNanos) {
        ObservedHolder before = keys.holder(key);
        boolean isSameGrant = before != null && after != null && before.fencingToken() == after.fencingToken();
        if (before != null && !isSameGrant) {
            if (holds.get(before.fencingToken()) == null) {
                formerHolders.put(before.fencingToken(), before);
            } else {
                replacedNanos.put(before.fencingToken(), nowNanos);
                holds.doubt(before.fencingToken());
            }
        }
        if ((before == null) != (after == null)) {
            listeners.forEach(listener -> listener.heldChanged(key, before == null ? 1 : -1));
        }
        noteHolder(after, true, nowNanos);
    }

    private void noteHolder(@Nullable ObservedHolder holder, boolean isChange, long nowNanos) {
        if (holder != null && holder.presence() == ObservedHolder.Presence.GONE) {
            disconnected(holds.clientOf(holder), isChange, nowNanos);
        }
    }

    private void disconnected(Client client, boolean wasSeen, long nowNanos) {
        client.noteDisconnect(nowNanos, wasSeen);
        if (wasSeen && term != null) {
            disconnectedInTerm.add(client);
        }
        listeners.forEach(listener -> listener.disconnected(client));
    }

    private void missEvents(Changes changes, long nowNanos) {
        long to = changes.events().isEmpty()
                ? nowNanos
                : changes.events().getFirst().atNanos();
        if (events > 0) {
            missed += changes.missedEvents();
            coverage.add(new Gap(Math.min(lastEventNanos, to), to, changes.missedEvents()));
        }
        queues.all().forEach(Wait::markUncertain);
    }

    /**
     * Sets whether the server's keys and events are known up to this instant. While they are not, the tracker cannot know
     * which holds and waits have ended.
     */
    public void setConnected(boolean isHeard, long nowNanos) {
        connectedNanos = isHeard ? nowNanos : connectedNanos;
        coverage.setConnected(isHeard, nowNanos);
    }

    /**
     * Sets how many of the server's keys are missing from the local copy. A server with very many keys omits some from
     * its history.
     */
    public void setKeysLeftOut(int count) {
        keysLeftOut = count;
    }

    /**
     * Sets the predicate that tests whether this console has force-released a fencing token. The server
     * recognises a forced release only if the operator and the holder have named tokens.
     */
    public void setForcedReleaseTest(LongPredicate isOwn) {
        isOwnForcedRelease = isOwn;
    }

    /** Returns whether this console has force-released a fencing token. */
    public boolean isOwnForcedRelease(long fencingToken) {
        return isOwnForcedRelease.test(fencingToken);
    }

    /**
     * Records a new term. Queues exist only on the leader and end with its term, even if the same node leads again.
     * Holds continue.
     *
     * @param isOtherNode whether events come from a different node from now on
     */
    public void newLeader(String node, Tenure next, boolean isOtherNode, long nowNanos) {
        long sinceNanos = Math.min(nowNanos, next.sinceNanos());
        boolean isFirst = term == null && events == 0;
        term = next;
        termSinceNanos = sinceNanos;
        if (isOtherNode && !isFirst) {
            forced.renumber(sinceNanos);
        }
        if (!isFirst) {
            // Keys and events of the new term may have arrived already, so the last contact can be later than the gap.
            long heardNanos = Math.min(connectedNanos, coverage.lastContactNanos(nowNanos));
            long endedNanos = Math.min(heardNanos, sinceNanos);
            coverage.add(new Gap(endedNanos, nowNanos, 0));
            // Healthy holders leave a leader that steps down, and its keys can show that before its statistics do.
            disconnectedInTerm.forEach(client -> client.forgetDisconnect(endedNanos - SETTLED_NANOS, sinceNanos));
            disconnectedInTerm.clear();
        }
        // End the old waits at the start of the term: their clients have been in the new queues since then, even if
        // this program learns of the term later.
        endWaits(queued -> isOtherNode || isOfEarlierTerm(queued), sinceNanos);
        listeners.forEach(listener -> listener.newLeader(node, sinceNanos, isFirst));
    }

    /**
     * Records that a single server has restarted as a new process. Call this method while the keys are still those of
     * the old process.
     */
    public void restarted(boolean keepsLocks, long nowNanos) {
        Collection<ReportedKey> forgotten = keepsLocks ? List.of() : keys.all().values();
        listeners.forEach(listener -> listener.restarted(forgotten, keepsLocks, nowNanos));
        skipUnobservedTime(keepsLocks, nowNanos);
        forced.renumber(nowNanos);
        if (!keepsLocks) {
            // With --consecutive-tokens, the tokens start at 1 again.
            expired.clear();
            forced.clear();
            formerHolders.clear();
        }
    }

    /**
     * Records that no events will ever arrive for the time since the server last responded. All waits end at the time
     * of that last response, and so do all holds unless {@code holdsGoOn} is set.
     */
    public void skipUnobservedTime(boolean holdsGoOn, long nowNanos) {
        long heardNanos = coverage.lastContactNanos(nowNanos);

        if (heardNanos < nowNanos) {
            coverage.add(new Gap(heardNanos, nowNanos, 0));
            coverage.include(nowNanos);
        }
        endWaits(_ -> true, heardNanos);
        if (!holdsGoOn) {
            List.copyOf(holds.all()).forEach(hold -> endUnseen(hold, heardNanos));
        }
    }

    private boolean isOfEarlierTerm(ReportedEvent event) {
        return term != null && term.beganAfter(event);
    }

    private void endWaits(Predicate<ReportedEvent> queued, long atNanos) {
        queues.all().stream()
                .filter(wait -> queued.test(wait.queued()))
                .toList()
                .forEach(wait -> endUnseen(wait, Math.max(atNanos, wait.queuedNanos())));
    }

    private void applyEvent(ReportedEvent event) {
        if (event.keys().isEmpty()) {
            return;
        }
        if (hasWaitsOfEarlierTerms && !isOfEarlierTerm(event)) {
            hasWaitsOfEarlierTerms = false;
            endWaits(this::isOfEarlierTerm, termSinceNanos);
        }
        coverage.include(event.atNanos());
        outages.onEvent(event);
        events++;
        lastEventNanos = event.atNanos();
        listeners.onEvent(event);
        switch (event.kind()) {
            case QUEUED -> queued(event);
            case GRANTED -> granted(event);
            case TIMED_OUT -> {
                if (event.row() == MatrixRow.A4) {
                    waitEnded(event, queues.find(event), LockSpan.SpanOutcome.TIMED_OUT);
                } else {
                    refused(event);
                }
            }
            case BUSY -> refused(event);
            case RELEASED -> released(event);
            case EXPIRED -> expired.add(new LostHold(holdEnded(event, _ -> LockSpan.SpanOutcome.EXPIRED)));
            case GRANT_RETURNED -> holdEnded(event, _ -> LockSpan.SpanOutcome.RETURNED);
            case WAITER_DROPPED -> waitEnded(event, queues.find(event), LockSpan.SpanOutcome.DROPPED);
            case NOT_CURRENT -> notCurrent(event);
            case ACQUIRE_REQUESTED -> tries.requested(event);
            case RELEASE_REQUESTED -> {}
        }
    }

    /** After an expiry, a release from another host is taken to be an operator's, which does not show how long the holder worked. */
    private void notCurrent(ReportedEvent release) {
        expired.namedBy(release)
                .filter(lost -> !isFromOtherHost(release, lost.hold().client().host()))
                .ifPresent(lost -> {
                    expired.remove(lost);
                    lost.afterExpiry(release, coverage).ifPresent(this::releasedLate);
                });
        forced.refused(release);
    }

    private void refused(ReportedEvent event) {
        var _ = tries.answered(event);
        Client client = acquiring(event);
        listeners.forEach(listener -> listener.refused(event, client));
    }

    private Client acquiring(ReportedEvent event) {
        Client client = registry.of(event);
        client.noteAcquire(event.atNanos());
        return client;
    }

    private void queued(ReportedEvent event) {
        Wait wait = new Wait(event, acquiring(event));
        // A node also sends the events of its earlier terms, whose queues may have been discarded without an event.
        if (isOfEarlierTerm(event)) {
            wait.markUncertain();
            hasWaitsOfEarlierTerms = true;
        }
        queues.add(wait);
        listeners.forEach(listener -> listener.queued(wait));
    }

    private void granted(ReportedEvent event) {
        boolean isFromQueue = event.row() == MatrixRow.A4;
        Wait wait = isFromQueue ? queues.find(event) : null;
        listeners.forEach(listener -> listener.granting(event, wait));
        Hold hold = new Hold(
                event,
                isFromQueue ? waitEnded(event, wait, LockSpan.SpanOutcome.GRANTED) : acquiring(event),
                tries.answered(event) && !isFromQueue);
        hold.client().noteGrant(event.cause() == MatrixRow.R1 && hold.client().equals(lastReleaser));
        expired.granted(event);
        forced.granted(event);
        Hold unended = holds.put(hold);
        if (unended != null) {
            notifyEndUnseen(unended, event.atNanos());
        }
        listeners.forEach(listener -> listener.granted(hold));
    }

    private Client waitEnded(ReportedEvent event, @Nullable Wait wait, LockSpan.SpanOutcome outcome) {
        long waited = exact(event.waitedMillis(), wait == null ? 0 : event.atNanos() - wait.queuedNanos());
        EndedSpan ended;
        if (wait == null) {
            LockSpan span = LockSpan.until(event, LockSpan.Kind.WAIT, waited, outcome);
            ended = new EndedSpan(span, registry.of(event), event, event, waited, 0);
        } else {
            queues.remove(wait);
            LockSpan span = LockSpan.from(wait, event.atNanos(), outcome, event.fencingToken());
            ended = new EndedSpan(
                    span, wait.client(), wait.queued(), event, waited + wait.queuedNanos() - wait.sinceNanos(), 0);
        }
        listeners.forEach(listener -> listener.waitEnded(ended));
        return ended.client();
    }

    private void released(ReportedEvent event) {
        EndedSpan hold = holdEnded(event, client -> {
            if (event.forced() || isOwnForcedRelease.test(event.fencingToken())) {
                return LockSpan.SpanOutcome.FORCED;
            }
            return isFromOtherHost(event, client.host())
                    ? LockSpan.SpanOutcome.RELEASED_ELSEWHERE
                    : LockSpan.SpanOutcome.RELEASED;
        });
        forced.released(hold, event);
        lastReleaser = null;
        if (hold.span().outcome() == LockSpan.SpanOutcome.RELEASED) {
            registry.noteRelease(event, hold.client());
            lastReleaser = hold.client().current();
            lastReleaser.noteRequest(event.atNanos());
            if (hold.leaseNanos() > 0 && hold.lastedNanos() > hold.leaseNanos() && showsWork(hold)) {
                releasedLate(new LateRelease(
                        event.keys().getFirst(), hold, hold.leaseNanos(), event.atNanos(), hold.lastedNanos(), false));
            }
        }
    }

    /**
     * Returns whether a hold's duration shows how long its holder worked: the holder itself released, and neither an outage nor a lost connection can have delayed that.
     */
    public boolean showsWork(EndedSpan hold) {
        ReportedEvent release = hold.end();
        return release != null
                && hold.span().outcome() == LockSpan.SpanOutcome.RELEASED
                && !coverage.hasOutage(hold.span().fromNanos(), hold.span().toNanos())
                && !hadToReconnect(hold.client().current(), hold.request(), release);
    }

    /** A client with only one grant is left out, because a script acquires and releases with separate commands. */
    static boolean hadToReconnect(Client holder, ReportedEvent grant, ReportedEvent release) {
        return holder.grants() > 1
                && holder.disconnectedNanos() >= grant.atNanos()
                && !release.address().equals(grant.address());
    }

    private void releasedLate(LateRelease release) {
        listeners.forEach(listener -> listener.releasedLate(release));
    }

    /** Returns whether a release is known to come from another host, or another token name, than its holder's. */
    public static boolean isFromOtherHost(ReportedEvent release, String holderHost) {
        return !release.address().isEmpty()
                && !holderHost.isEmpty()
                && !holderHost.equals(ClientId.hostOf(release.address()));
    }

    private EndedSpan holdEnded(ReportedEvent event, Function<Client, LockSpan.SpanOutcome> outcome) {
        Hold hold = holds.remove(event.fencingToken());
        ObservedHolder former = formerHolders.remove(event.fencingToken());
        replacedNanos.remove(event.fencingToken());
        long held = exact(
                event.heldMillis(),
                hold == null ? 0 : event.atNanos() - hold.grant().atNanos());
        EndedSpan ended;
        if (hold == null) {
            Key key = event.keys().getFirst();
            ObservedHolder shown = keys.token(key) == event.fencingToken() ? keys.holder(key) : former;
            Client client = shown == null ? registry.of(ClientId.ofFormerHolder(event)) : holds.clientOf(shown);
            LockSpan span = LockSpan.until(event, LockSpan.Kind.HOLD, held, outcome.apply(client));
            ended = new EndedSpan(
                    span, client, event, event, held, shown == null ? 0 : shown.leaseMillis() * NANOS_PER_MILLI);
        } else {
            LockSpan bar = LockSpan.from(hold.grant(), event.atNanos(), outcome.apply(hold.client()), 0);
            ended = new EndedSpan(
                    bar, hold.client(), hold.grant(), event, held, hold.grant().leaseSeconds() * SECOND);
        }
        outages.holdEnded(ended);
        listeners.forEach(listener -> listener.holdEnded(ended));
        return ended;
    }

    /**
     * Refines a duration that the server reports in whole milliseconds. The locally measured duration is used only
     * within that millisecond.
     */
    private static long exact(long millis, long seenNanos) {
        long min = millis * NANOS_PER_MILLI;
        return Math.clamp(seenNanos, min, min + NANOS_PER_MILLI - 1);
    }

    /**
     * Ends the waits and holds that are over according to the server's key states, if their end events were missed
     * rather than merely delayed.
     */
    public void endStaleEntries(long nowNanos) {
        // Limit how often this runs: it may visit all holds, and a replay may cover an hour in one second.
        if (nowNanos < tidiedNanos + Math.max(SECOND, holds.all().size() * NANOS_PER_MILLI / 4)
                || nowNanos < snapshotNanos + SETTLED_NANOS
                || !isCurrent()) {
            return;
        }
        tidiedNanos = nowNanos;
        queues.all().stream()
                .filter(wait -> isOver(wait, nowNanos))
                .toList()
                .forEach(wait -> endUnseen(wait, coverage.latestEnd(wait.queuedNanos(), nowNanos)));
        keys.contended().values().forEach(state -> endSurplusWaits(state, nowNanos));
        holds.missingFrom(keys).stream()
                .filter(hold -> isOver(hold.grant(), nowNanos))
                .toList()
                .forEach(hold -> endUnseen(hold, coverage.latestEnd(hold.grant().atNanos(), nowNanos)));
    }

    /** Returns when a hold ended at the latest, if its end may be among the missed events and the keys do not confirm it. */
    public Optional<Long> unseenEndOf(Hold hold, long nowNanos) {
        ReportedEvent grant = hold.grant();
        return unseenEnd(grant.atNanos(), keys.token(grant.keys().getFirst()) == grant.fencingToken(), nowNanos);
    }

    /** The same for a wait. */
    public Optional<Long> unseenEndOf(Wait wait, long nowNanos) {
        ReportedKey state = keys.contended().get(wait.queued().keys().getFirst());
        boolean isInKeys = state != null && mayBeIn(state, wait);
        return unseenEnd(wait.queuedNanos(), isInKeys, nowNanos).map(end -> Math.min(end, wait.endsNanos()));
    }

    private Optional<Long> unseenEnd(long beganNanos, boolean isInKeys, long nowNanos) {
        long endNanos = coverage.latestEnd(beganNanos, Long.MAX_VALUE);
        boolean isConfirmed = isInKeys && (isCurrent() || stateNanos >= endNanos);
        return endNanos <= nowNanos && !isConfirmed ? Optional.of(endNanos) : Optional.empty();
    }

    /** If the server counts fewer waiters than are known, the ends of the oldest were among the missed events. */
    private void endSurplusWaits(ReportedKey state, long nowNanos) {
        Collection<Wait> known = queues.at(state.key());
        if (known.size() > state.waiters()) {
            List<Wait> settled = known.stream()
                    .filter(wait -> isSettled(wait.queuedNanos(), nowNanos))
                    .toList();
            settled.stream()
                    .filter(wait -> !wait.isCertain())
                    .limit(Math.max(0, settled.size() - state.waiters()))
                    .forEach(wait -> endUnseen(wait, coverage.latestEnd(wait.queuedNanos(), nowNanos)));
        }
    }

    /** Returns whether a wait's deadline is so long past that the event of its end should have arrived. */
    private static boolean isOverdue(Wait wait, long nowNanos) {
        return nowNanos - wait.endsNanos() > SETTLED_NANOS;
    }

    private boolean isOver(Wait wait, long nowNanos) {
        Key key = wait.queued().keys().getFirst();
        long sinceNanos = wait.isCertain()
                ? Math.max(wait.queuedNanos(), emptiedNanos.getOrDefault(key, Long.MIN_VALUE))
                : wait.queuedNanos();
        ReportedKey state = keys.contended().get(key);
        return isOverdue(wait, nowNanos)
                || (state == null ? isSettled(sinceNanos, nowNanos) : !wait.isCertain() && hasLeft(wait, state));
    }

    /** Returns whether a wait is older than its key's oldest, in a state of the key that the events have reached. */
    private boolean hasLeft(Wait wait, ReportedKey state) {
        return !mayBeIn(state, wait) && state.changedNanos() <= lastEventNanos;
    }

    private static boolean mayBeIn(ReportedKey state, Wait wait) {
        return state.oldestWaiterSinceNanos() - wait.queuedNanos() < WaitQueues.TOLERANCE_NANOS;
    }

    /** Returns whether a grant that its key's state does not show has ended. */
    private boolean isOver(ReportedEvent grant, long nowNanos) {
        Key key = grant.keys().getFirst();
        // A server with very many keys omits some from its history. Such a key is still held, unless the end of its
        // hold may be among the missed events.
        boolean isLeftOut = keysLeftOut > 0
                && !keys.all().containsKey(key)
                && grant.atNanos() >= coverage.unbrokenSinceNanos(nowNanos);
        return !isLeftOut && isSettled(replacedNanos.getOrDefault(grant.fencingToken(), grant.atNanos()), nowNanos);
    }

    /**
     * Returns whether the local copy of the keys is recent enough to judge a wait or hold that began at this time. In a
     * server's history, the keys may lag the events by seconds.
     */
    private boolean isSettled(long beganNanos, long nowNanos) {
        return keys.isRead() && stateNanos >= beganNanos && nowNanos - beganNanos > SETTLED_NANOS;
    }

    /** Ends a wait whose end was not seen. It cannot have lasted beyond its deadline. */
    private void endUnseen(Wait wait, long latestNanos) {
        long atNanos = Math.min(latestNanos, wait.endsNanos());
        queues.remove(wait);
        LockSpan span = LockSpan.from(wait, atNanos, LockSpan.SpanOutcome.NOT_SEEN, 0);
        EndedSpan ended = new EndedSpan(span, wait.client(), wait.queued(), null, atNanos - wait.sinceNanos(), 0);
        listeners.forEach(listener -> listener.waitEnded(ended));
    }

    private void endUnseen(Hold hold, long atNanos) {
        holds.remove(hold.grant().fencingToken());
        notifyEndUnseen(hold, atNanos);
    }

    private void notifyEndUnseen(Hold hold, long atNanos) {
        LockSpan span = LockSpan.from(hold.grant(), atNanos, LockSpan.SpanOutcome.NOT_SEEN, 0);
        EndedSpan ended = new EndedSpan(span, hold.client(), hold.grant(), null, 0, 0);
        listeners.forEach(listener -> listener.holdEnded(ended));
    }

    /** Returns whether the server's key states and its events are both up to date, so that they may be combined. */
    public boolean isCurrent() {
        return coverage.isConnected();
    }

    /** Returns the last instant up to this one at which the keys and the events were both up to date, if there was one. */
    public OptionalLong lastCurrentNanos(long nowNanos) {
        if (isCurrent()) {
            return OptionalLong.of(nowNanos);
        }
        return connectedNanos == Long.MAX_VALUE
                ? OptionalLong.empty()
                : OptionalLong.of(Math.min(connectedNanos, nowNanos));
    }

    public void follow(Journal journal) {
        releases = releases.following(journal);
        forced.follow(releases);
    }

    /** Returns who has forced releases and why, as far as the journal tells. */
    public ExplainedReleases releases() {
        return releases;
    }

    /** Returns the keys as last observed. */
    public KeyMirror keys() {
        return keys;
    }

    /** Returns the waits in progress. */
    public WaitQueues queues() {
        return queues;
    }

    /** Returns the holds that are known from events. */
    public OpenHolds holds() {
        return holds;
    }

    public KeysByClient keysByClient() {
        return keysByClient;
    }

    /** Returns which periods were observed. */
    public Coverage coverage() {
        return coverage;
    }

    /** Returns when the current leader's term began, or {@link Long#MIN_VALUE} for a single server. */
    public long termSinceNanos() {
        return termSinceNanos;
    }

    /** Returns how many events were seen. */
    public long events() {
        return events;
    }

    /** Returns how many events were missed since the first event that was seen. */
    public long missedEvents() {
        return missed;
    }

    /** Returns how many of the server's keys are missing from the local copy because its history omits them. */
    public int keysLeftOut() {
        return keysLeftOut;
    }
}
