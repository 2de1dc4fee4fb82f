package io.ticketing.app.insight;

import io.ticketing.app.state.BoundedMap;
import io.ticketing.app.state.Changes;
import io.ticketing.app.state.KeyMirror;
import io.ticketing.app.state.RequestEntry;
import io.ticketing.app.state.RequestStatus;
import io.ticketing.app.state.ServerFacts;
import io.ticketing.observer.ObservedEvent;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ObservedKey;
import io.ticketing.observer.ObservedWaiter;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.MatrixRow;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Follows every request and grant by the events of the server, beside the state of its keys, and says what follows from
 * them. Has no clock and no thread of its own; all instants are of the local monotonic clock. One thread at a time.
 */
public final class Insight {
    private static final long SECOND = 1_000_000_000L;
    private static final long NANOS_PER_MILLI = 1_000_000L;
    /** State and events come by streams of their own; after this time they have met. */
    private static final long SETTLED_NANOS = 2 * SECOND;

    /** The smallest history keeps more keys than this; below it, a total that differs is only ahead of the keys. */
    private static final int ALWAYS_KEPT_KEYS = 1_000;

    private final Limits limits;
    private final TimeLine timeLine;
    private final KeyMirror keys = new KeyMirror();

    private final WaitGraphBuilder graph = new WaitGraphBuilder();

    private final EventLag lag = new EventLag();
    private final Map<TimeWindow, HeatCounter> heat = new EnumMap<>(TimeWindow.class);
    private Queues queues;
    private Coverage coverage;
    private OpenWaits open;
    private ActivityCounter activity;
    private AbandonedWaits abandoned;
    private ForcedReleases forced;
    private Contention contention;
    private Fairness fairness;
    private ServerClock clock;

    /** The grants that stand, by token. */
    private BoundedMap<Long, ObservedEvent> holds;

    private long passedNanos;
    private @Nullable Counted counted;
    private long tidiedNanos;
    private long stateNanos;
    private List<RequestEntry> ownRequests = List.of();
    private boolean hasSource;
    private long leaderSinceNanos;
    private long events;
    private long missed;

    private long lastNanos;
    private int keysLeftOut;
    private @Nullable Reported reported;

    /** How many keys had a holder, by the server's figures. */
    private record Reported(long held, long atNanos) {}

    /** What is counted once a second. */
    private record Counted(
            long atNanos,
            InsightQuery query,
            List<Figures> rows,
            Blockers blockers,
            Activity activity,
            HeatMap heatMap,
            Series queue) {}

    /** Nothing was seen yet. */
    public Insight() {
        this(Limits.USUAL);
    }

    Insight(Limits limits) {
        this.limits = limits;
        this.timeLine = new TimeLine(limits.bars(), limits.focusBars());
        forgetAll();
    }

    /** Takes what a step changed. */
    public void accept(Changes changes, long nowNanos) {
        if (changes.newServer()) {
            forgetAll();
        }
        if (!changes.newSource().isEmpty()) {
            otherSource(changes.newSource(), nowNanos);
        }
        keys.apply(changes);
        keysLeftOut = 0;
        if (changes.replaceAll() || !changes.keys().isEmpty() || !changes.gone().isEmpty()) {
            stateNanos = nowNanos;
        }
        changes.keys().forEach(forced::see);
        if (changes.replaceAll() && (keys.isRead() || !changes.keys().isEmpty())) {
            coverage.include(nowNanos);
        }
        if (changes.missedEvents() > 0) {
            gap(changes, nowNanos);
        }
        changes.events().forEach(this::happened);
        if (!changes.events().isEmpty()) {
            lag.came(lastNanos, nowNanos);
        } else if (changes.replaceAll() && events > 0) {
            lag.stateRead(nowNanos);
        }
    }

    /** Takes the server's totals after each step of a past, which of a large table has only the contended keys. */
    public void acceptTotals(ServerFacts facts, boolean isHeard, long nowNanos) {
        if (reported != null) {
            activity.reportedHeld(reported.held(), reported.atNanos(), nowNanos);
        }
        reported = isHeard
                ? new Reported(
                        (long) facts.figures().getHeld() + facts.figures().getExpired(), nowNanos)
                : null;
        int known = keys.all().size();
        if (isHeard && known == keys.contended().size() && facts.keysInAll() > Math.max(known, ALWAYS_KEPT_KEYS)) {
            keysLeftOut = facts.keysInAll() - known;
            activity.partialAt(nowNanos);
        }
    }

    /** Whether the server is heard; while it is not, nobody knows what ended. */
    public void link(boolean isHeard, long nowNanos) {
        lag.link(isHeard, nowNanos);
        coverage.link(isHeard, nowNanos);
    }

    /** Nothing will ever be told of the time since the server was last heard: it is a gap, and what was open ended with it. */
    public void resumeAfterGap(long nowNanos) {
        long heardNanos = coverage.heardNanos(nowNanos);
        if (heardNanos < nowNanos) {
            coverage.add(new Gap(heardNanos, nowNanos, 0));
            List.copyOf(queues.all()).forEach(wait -> endUnseen(wait, heardNanos));
            holds.values().forEach(grant -> addHold(Bar.from(grant, heardNanos, Bar.Ending.NOT_SEEN, 0)));
            holds = new BoundedMap<>(limits.holds(), false);
        }
    }

    /** What this console asked for: its own forced releases need no guessing. */
    void ownRequests(List<RequestEntry> requests) {
        ownRequests = requests.stream()
                .filter(entry -> entry.kind() == RequestEntry.Kind.FORCE_RELEASE)
                .toList();
    }

    private void forgetAll() {
        queues = new Queues(limits.waits());
        holds = new BoundedMap<>(limits.holds(), false);
        coverage = new Coverage();
        open = new OpenWaits(queues, keys, coverage);
        contention = new Contention(limits, open);
        activity = new ActivityCounter(coverage);
        abandoned = new AbandonedWaits(limits.waits());
        forced = new ForcedReleases();
        for (TimeWindow window : TimeWindow.values()) {
            heat.put(window, new HeatCounter(window, limits.keys(), coverage));
        }
        fairness = new Fairness();
        clock = new ServerClock();
        timeLine.clear();
        lag.clear();
        counted = null;
        reported = null;
        hasSource = false;
        leaderSinceNanos = Long.MIN_VALUE;
        events = 0;
        missed = 0;

        lastNanos = 0;
    }

    /** Queues belong to the node that leads and end with its term; holds go on under the next one. */
    private void otherSource(String node, long nowNanos) {
        clock.change();
        if (hasSource || events > 0) {
            for (Waiters waiters : open.unseen(nowNanos)) {
                activity.waited(waiters.count(), waiters.sinceNanos(), nowNanos);
                heat.values().forEach(counter -> counter.ended(waiters, nowNanos));
            }
            coverage.add(new Gap(coverage.heardNanos(nowNanos), nowNanos, 0));
            activity.mark(new Marker.NewLeader(nowNanos, node));
            leaderSinceNanos = nowNanos;
        }
        hasSource = true;
        List.copyOf(queues.all()).forEach(wait -> endUnseen(wait, nowNanos));
    }

    private void gap(Changes changes, long nowNanos) {
        long to = changes.events().isEmpty()
                ? nowNanos
                : changes.events().getFirst().atNanos();
        long from = events == 0 ? to : Math.min(lastNanos, to);
        if (events > 0) {
            missed += changes.missedEvents();
            coverage.add(new Gap(from, to, changes.missedEvents()));
        }
        queues.all().forEach(Wait::doubt);
    }

    private void happened(ObservedEvent event) {
        if (event.keys().isEmpty()) {
            return;
        }
        coverage.include(event.atNanos());
        activity.count(event);
        events++;
        lastNanos = event.atNanos();
        clock.see(event);
        switch (event.kind()) {
            case QUEUED -> {
                queues.add(event);
                contention.queued(event);
            }
            case GRANTED -> granted(event);
            case ObservedEvent.Kind kind
            when kind == ObservedEvent.Kind.TIMED_OUT && event.row() == MatrixRow.A4 ->
                waitEnded(event, queues.find(event), Bar.Ending.TIMED_OUT);
            case TIMED_OUT, BUSY -> contention.count(event, event, 0);
            case RELEASED -> released(event);
            case EXPIRED -> holdEnded(event, Bar.Ending.EXPIRED);
            case GRANT_RETURNED -> holdEnded(event, Bar.Ending.RETURNED);
            case WAITER_DROPPED -> waitEnded(event, queues.find(event), Bar.Ending.DROPPED);
            case ACQUIRE_REQUESTED, RELEASE_REQUESTED, NOT_CURRENT -> {}
        }
    }

    private void granted(ObservedEvent event) {
        boolean fromQueue = event.row() == MatrixRow.A4;
        Wait wait = fromQueue ? queues.find(event) : null;
        fairness.granted(event, wait, queues);
        if (fromQueue) {
            waitEnded(event, wait, Bar.Ending.GRANTED);
        }
        forced.granted(event);
        for (Key key : event.keys()) {
            abandoned.granted(
                    key, event.atNanos(), !queues.of(new Subject.OfKey(key)).isEmpty());
        }
        ObservedEvent unended = holds.put(event.fencingToken(), event);
        if (unended != null) {
            addHold(Bar.from(unended, event.atNanos(), Bar.Ending.NOT_SEEN, 0));
        }
    }

    private void waitEnded(ObservedEvent event, @Nullable Wait wait, Bar.Ending outcome) {
        long waited = exact(event.waitedMillis(), wait == null ? 0 : event.atNanos() - wait.sinceNanos());
        contention.count(event, event, waited);
        if (wait != null) {
            queues.remove(wait);
            addWait(event, Bar.from(wait.queued(), event.atNanos(), outcome, event.fencingToken()));
        } else {
            addWait(event, Bar.until(event, Bar.Kind.WAIT, waited, outcome));
        }
    }

    private void addWait(ObservedEvent request, Bar wait) {
        timeLine.add(wait);
        contention.waited(Subject.allOf(request), wait.fromNanos(), wait.toNanos());
        activity.waited(1, wait.fromNanos(), wait.toNanos());
        for (Key key : wait.keys()) {
            heat.values().forEach(counter -> counter.ended(new Waiters(key, 1, wait.fromNanos()), wait.toNanos()));
        }
        if (wait.outcome() != Bar.Ending.GRANTED) {
            abandoned.add(wait, keys);
        }
    }

    private void addHold(Bar hold) {
        timeLine.add(hold);
        activity.held(hold.keys().size(), hold.fromNanos(), hold.toNanos());
    }

    private void released(ObservedEvent event) {
        ObservedEvent grant = holds.get(event.fencingToken());
        boolean isForced =
                forced.isForced(event, grant, grant != null && grant.atNanos() < leaderSinceNanos) || isOwnForce(event);
        if (isForced) {
            activity.mark(new Marker.ForcedRelease(
                    event.atNanos(), event.keys().getFirst(), event.fencingToken(), event.address()));
        }
        holdEnded(event, isForced ? Bar.Ending.FORCED : Bar.Ending.RELEASED);
    }

    private boolean isOwnForce(ObservedEvent release) {
        return ownRequests.stream()
                .anyMatch(entry -> entry.fencingToken() == release.fencingToken()
                        && (entry.status() instanceof RequestStatus.Running
                                || entry.status() instanceof RequestStatus.Released));
    }

    private void holdEnded(ObservedEvent event, Bar.Ending outcome) {
        ObservedEvent grant = holds.remove(event.fencingToken());
        long at = event.atNanos();
        long held = exact(event.heldMillis(), grant == null ? 0 : at - grant.atNanos());
        if (outcome != Bar.Ending.RETURNED) {
            contention.count(event, grant == null ? event : grant, held);
        }
        addHold(grant == null ? Bar.until(event, Bar.Kind.HOLD, held, outcome) : Bar.from(grant, at, outcome, 0));
    }

    /** The server says whole milliseconds; what was seen here tells which part of one, and no more than that. */
    private static long exact(long millis, long seenNanos) {
        long least = millis * NANOS_PER_MILLI;
        return Math.clamp(seenNanos, least, least + NANOS_PER_MILLI - 1);
    }

    /** Who waits for this key, in order, as far as events have told. */
    public List<ObservedWaiter> queueOf(Key key) {
        return queues.of(new Subject.OfKey(key)).stream().map(Wait::asObserved).toList();
    }

    /** Time goes by in which nobody asks for a snapshot, as in a replay; to be called after each step. */
    public void pass(long nowNanos) {
        // Tidying goes over all holds, and an hour may pass here in a second.
        if (Math.abs(nowNanos - passedNanos) >= Math.max(SECOND, holds.size() * NANOS_PER_MILLI / 4)) {
            passedNanos = nowNanos;
            tidy(nowNanos);
        }
    }

    /** What can be said now. Figures are counted again once a second, or when others are wanted. */
    public InsightSnapshot snapshot(InsightQuery query, long nowNanos) {
        timeLine.focusOn(query.focus());
        tidy(nowNanos);
        Counted figures = counted != null && query.equals(counted.query()) && nowNanos - counted.atNanos() < SECOND
                ? counted
                : count(query, nowNanos);
        counted = figures;
        return new InsightSnapshot(
                nowNanos,
                figures.atNanos(),
                query,
                figures.rows(),
                events,
                missed,
                new InsightSnapshot.LeftOut(
                        contention.leftOut(query.grouping()), queues.leftOut(), holds.dropped(), keysLeftOut),
                graph.build(queues, keys, !lag.isApart(nowNanos), nowNanos),
                fairness.report(),
                timeLine.snapshot(focus -> lasting(focus, nowNanos), open, nowNanos, clock),
                figures.blockers(),
                figures.activity(),
                figures.heatMap(),
                figures.queue());
    }

    private Counted count(InsightQuery query, long nowNanos) {
        return new Counted(
                nowNanos,
                query,
                contention.figures(query, coverage.fromNanos(nowNanos), nowNanos),
                new BlockerFinder(open, abandoned, heat(TimeWindow.MINUTE), holds, nowNanos).find(),
                activity.read(open, nowNanos),
                heat(query.window()).read(open.byKey(nowNanos), nowNanos),
                query.selected()
                        .map(key -> heat(TimeWindow.FIVE_MINUTES).queue(key, open, nowNanos))
                        .orElse(Series.NONE));
    }

    private HeatCounter heat(TimeWindow window) {
        return Objects.requireNonNull(heat.get(window));
    }

    private Stream<Bar> lasting(Subject focus, long nowNanos) {
        Stream<Bar> seen = Stream.concat(
                        holds.values().stream(), queues.of(focus).stream().map(Wait::queued))
                .map(begin -> Bar.from(begin, nowNanos, Bar.Ending.LASTS, 0));
        return Stream.concat(unseenHolds(focus, nowNanos), seen).filter(bar -> bar.isOf(focus));
    }

    /** Those that began before events were seen; a set once. */
    private Stream<Bar> unseenHolds(Subject focus, long nowNanos) {
        Stream<ObservedKey> states = focus instanceof Subject.OfKey(Key key)
                ? Stream.ofNullable(keys.all().get(key))
                : keys.all().values().stream().filter(state -> state.setKeys().indexOf(state.key()) <= 0);
        long seenSinceNanos = coverage.unbrokenSinceNanos(nowNanos);
        return states.mapMulti((state, bars) -> {
            ObservedHolder holder = state.holder();
            if (holder != null && holder.grantedNanos() < seenSinceNanos && !holds.containsKey(holder.fencingToken())) {
                bars.accept(Bar.of(state, holder, nowNanos));
            }
        });
    }

    /** Takes out what the state shows to be over and whose end was missed, and not only late. */
    private void tidy(long nowNanos) {
        if ((nowNanos - tidiedNanos < SECOND && counted != null) || lag.isUnsure(nowNanos)) {
            return;
        }
        tidiedNanos = nowNanos;
        List<Wait> waits =
                queues.all().stream().filter(wait -> isOver(wait, nowNanos)).toList();
        waits.forEach(wait -> endUnseen(wait, coverage.latestEnd(wait.sinceNanos(), nowNanos)));
        for (ObservedEvent grant : List.copyOf(holds.values())) {
            boolean settled = isSettled(grant.atNanos(), nowNanos);
            if (settled
                    && !isLeftOut(grant, nowNanos)
                    && keys.token(grant.keys().getFirst()) != grant.fencingToken()) {
                holds.remove(grant.fencingToken());
                addHold(Bar.from(grant, coverage.latestEnd(grant.atNanos(), nowNanos), Bar.Ending.NOT_SEEN, 0));
            }
        }
    }

    /** A key that a past does not keep is still held, unless the end may be among missed events. */
    private boolean isLeftOut(ObservedEvent grant, long nowNanos) {
        return keysLeftOut > 0
                && !keys.all().containsKey(grant.keys().getFirst())
                && grant.atNanos() >= coverage.unbrokenSinceNanos(nowNanos);
    }

    private void endUnseen(Wait wait, long atNanos) {
        queues.remove(wait);
        addWait(wait.queued(), Bar.from(wait.queued(), atNanos, Bar.Ending.NOT_SEEN, 0));
    }

    /** In a history the state may be seconds behind the events, and says nothing of what began after it. */
    private boolean isSettled(long beganNanos, long nowNanos) {
        return keys.isRead() && stateNanos >= beganNanos && nowNanos - beganNanos > SETTLED_NANOS;
    }

    private boolean isOver(Wait wait, long nowNanos) {
        boolean waitIsOver = nowNanos - wait.endsNanos() > SETTLED_NANOS;
        boolean settled = isSettled(wait.sinceNanos(), nowNanos);
        return waitIsOver
                || (settled
                        && !keys.contended().containsKey(wait.queued().keys().getFirst()));
    }
}
