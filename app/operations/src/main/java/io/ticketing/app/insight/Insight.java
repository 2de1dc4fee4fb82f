package io.ticketing.app.insight;

import io.ticketing.app.state.Changes;
import io.ticketing.observer.ObservedEvent;
import io.ticketing.observer.ObservedWaiter;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.MatrixRow;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Follows every request and grant by the events of the server, beside the state of its keys, and says what follows from
 * them. Has no clock and no thread of its own; all instants are of the local monotonic clock. One thread at a time.
 */
final class Insight {
    private static final long SECOND = 1_000_000_000L;
    private static final long NANOS_PER_MILLI = 1_000_000L;
    /** State and events come by streams of their own; after this time they have met. */
    private static final long SETTLED_NANOS = 2 * SECOND;

    private final Queues queues;
    private final Holds holds;
    private final Tallies tallies;
    private final TimeLine timeLine;
    private final KeyStates keys = new KeyStates();
    private final Fairness fairness = new Fairness();
    private final WaitGraphBuilder graph = new WaitGraphBuilder();
    private final ServerClock clock = new ServerClock();
    private final EventLag lag = new EventLag();
    private List<Figures> rows = List.of();
    private InsightQuery counted = InsightQuery.FIRST;
    private long figuresNanos;
    private long tidiedNanos;
    private boolean hasFigures;
    private long events;
    private long missed;
    private long firstNanos;
    private long lastNanos;

    Insight(Limits limits) {
        this.queues = new Queues(limits.waits());
        this.holds = new Holds(limits.holds());
        this.tallies = new Tallies(limits);
        this.timeLine = new TimeLine(limits.bars(), limits.focusBars());
    }

    /** Takes what a step changed. */
    void accept(Changes changes, long nowNanos) {
        if (changes.newServer()) {
            forgetAll();
        }
        if (!changes.newSource().isEmpty()) {
            otherSource(nowNanos);
        }
        keys.apply(changes);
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

    /** Whether the server is heard; while it is not, nobody knows what ended. */
    void link(boolean isHeard, long nowNanos) {
        lag.link(isHeard, nowNanos);
    }

    private void forgetAll() {
        queues.clear();
        holds.clear();
        tallies.clear();
        timeLine.clear();
        fairness.clear();
        clock.forget();
        lag.clear();
        rows = List.of();
        hasFigures = false;
        events = 0;
        missed = 0;
        firstNanos = 0;
        lastNanos = 0;
    }

    /** Queues belong to the node that leads and end with its reign; holds go on under the next one. */
    private void otherSource(long nowNanos) {
        clock.change();
        if (events > 0) {
            timeLine.add(new Gap(lastNanos, nowNanos, 0));
        }
        queues.removeIf(_ -> true).forEach(wait -> timeLine.add(Bars.wait(wait, nowNanos, Bar.Ending.NOT_SEEN, 0)));
    }

    private void gap(Changes changes, long nowNanos) {
        long to = changes.events().isEmpty()
                ? nowNanos
                : changes.events().getFirst().atNanos();
        long from = events == 0 ? to : Math.min(lastNanos, to);
        if (events > 0) {
            missed += changes.missedEvents();
            timeLine.add(new Gap(from, to, changes.missedEvents()));
        }
        queues.doubt();
    }

    private void happened(ObservedEvent event) {
        if (event.keys().isEmpty()) {
            return;
        }
        firstNanos = events == 0 ? event.atNanos() : firstNanos;
        events++;
        lastNanos = event.atNanos();
        clock.see(event);
        switch (event.kind()) {
            case QUEUED -> queued(event);
            case GRANTED -> granted(event);
            case TIMED_OUT -> timedOut(event);
            case BUSY -> busy(event);
            case RELEASED -> holdEnded(event, Bar.Ending.RELEASED);
            case EXPIRED -> holdEnded(event, Bar.Ending.EXPIRED);
            case GRANT_RETURNED -> holdEnded(event, Bar.Ending.RETURNED);
            case WAITER_DROPPED -> waitEnded(event, queues.find(event), Bar.Ending.DROPPED);
            case ACQUIRE_REQUESTED, RELEASE_REQUESTED, NOT_CURRENT -> {}
        }
    }

    private void queued(ObservedEvent event) {
        Wait wait = queues.add(event);
        for (Key key : event.keys()) {
            int waiting = Math.max(1, queues.of(key).size());
            tallies.hurtKeys(List.of(key), event.atNanos(), slot -> Tallies.atLeast(slot, waiting));
        }
        if (wait != null) {
            RequestSubjects.of(wait)
                    .forEach(who -> tallies.noteQueued(who, queues.of(who).size(), event.atNanos()));
        }
    }

    private void granted(ObservedEvent event) {
        boolean fromQueue = event.row() == MatrixRow.A4;
        Wait wait = fromQueue ? queues.find(event) : null;
        fairness.granted(event, wait, queues);
        if (fromQueue) {
            waitEnded(event, wait, Bar.Ending.GRANTED);
            count(event, slot -> slot.handOvers++);
        }
        Hold unended = holds.add(Hold.of(event));
        if (unended != null) {
            timeLine.add(Bars.hold(unended, event.atNanos(), Bar.Ending.NOT_SEEN));
        }
    }

    private void timedOut(ObservedEvent event) {
        count(event, slot -> slot.timeOuts++);
        if (event.row() == MatrixRow.A4) {
            waitEnded(event, queues.find(event), Bar.Ending.TIMED_OUT);
        }
    }

    private void busy(ObservedEvent event) {
        count(event, slot -> slot.busy++);
    }

    private void waitEnded(ObservedEvent event, @Nullable Wait wait, Bar.Ending outcome) {
        long at = event.atNanos();
        long waited = exact(event.waitedMillis(), wait == null ? 0 : at - wait.sinceNanos());
        count(event, slot -> {
            slot.waits.add(waited);
            slot.waited++;
        });
        if (wait != null) {
            queues.remove(wait);
            timeLine.add(Bars.wait(wait, at, outcome, event.fencingToken()));
        } else {
            timeLine.add(Bars.unseenWait(event, at - waited, outcome));
        }
    }

    private void holdEnded(ObservedEvent event, Bar.Ending outcome) {
        Hold hold = holds.remove(event.fencingToken());
        long at = event.atNanos();
        long held = exact(event.heldMillis(), hold == null ? 0 : at - hold.sinceNanos());
        RequestSubjects who = hold == null
                ? RequestSubjects.of(event.owner(), event.connection(), event.address())
                : RequestSubjects.of(hold.owner(), hold.connection(), hold.address());
        if (outcome == Bar.Ending.EXPIRED) {
            tallies.hurtKeys(event.keys(), at, slot -> slot.expiries++);
            tallies.hurt(who, at, slot -> slot.expiries++);
        }
        if (outcome != Bar.Ending.RETURNED) {
            tallies.calmKeys(event.keys(), at, slot -> slot.holds.add(held));
            tallies.calm(who, at, slot -> slot.holds.add(held));
        }
        timeLine.add(hold == null ? Bars.unseenHold(event, at - held, outcome) : Bars.hold(hold, at, outcome));
    }

    private void count(ObservedEvent event, Consumer<Slot> count) {
        tallies.hurtKeys(event.keys(), event.atNanos(), count);
        tallies.hurt(RequestSubjects.of(event.owner(), event.connection(), event.address()), event.atNanos(), count);
    }

    /** The server says whole milliseconds; what was seen here tells which part of one, and no more than that. */
    private static long exact(long millis, long seenNanos) {
        long least = millis * NANOS_PER_MILLI;
        return Math.clamp(seenNanos, least, least + NANOS_PER_MILLI - 1);
    }

    /** Who waits for this key, in order, as far as events have told. */
    List<ObservedWaiter> queueOf(Key key) {
        return queues.of(key).stream().map(Wait::asObserved).toList();
    }

    /** A second has passed in which nobody asked for a snapshot. */
    void pass(long nowNanos) {
        tidy(nowNanos);
        tallies.noteWaiting(queues, keys, nowNanos);
    }

    /** What can be said now. Figures are counted again once a second, or when others are wanted. */
    InsightSnapshot snapshot(InsightQuery look, long nowNanos) {
        timeLine.look(look.focus());
        tidy(nowNanos);
        boolean others = look.grouping() != counted.grouping() || look.window() != counted.window();
        if (!hasFigures || others || nowNanos - figuresNanos >= SECOND) {
            tallies.noteWaiting(queues, keys, nowNanos);
            rows = tallies.figures(look, queues, keys, events == 0 ? nowNanos : firstNanos, nowNanos);
            counted = look;
            figuresNanos = nowNanos;
            hasFigures = true;
        }
        return new InsightSnapshot(
                nowNanos,
                figuresNanos,
                look,
                rows,
                events,
                missed,
                new InsightSnapshot.LeftOut(tallies.book(look.grouping()).leftOut(), queues.leftOut(), holds.leftOut()),
                lag.isApart(nowNanos)
                        ? graph.withoutCycles(queues, keys, nowNanos)
                        : graph.build(queues, keys, nowNanos),
                fairness.report(),
                timeLine.snapshot(lasting(look, nowNanos), firstNanos, nowNanos, clock));
    }

    private List<Bar> lasting(InsightQuery look, long nowNanos) {
        List<Bar> bars = new ArrayList<>();
        look.focus().ifPresent(focus -> {
            holds.all().forEach(hold -> {
                if (hold.isOf(focus)) {
                    bars.add(Bars.hold(hold, nowNanos, Bar.Ending.LASTS));
                }
            });
            queues.of(focus, wait -> bars.add(Bars.wait(wait, nowNanos, Bar.Ending.LASTS, 0)));
        });
        return bars;
    }

    /** Takes out what the state shows to be over and whose end was missed, and not only late. */
    private void tidy(long nowNanos) {
        if (nowNanos - tidiedNanos < SECOND && hasFigures || lag.isUnsure(nowNanos)) {
            return;
        }
        tidiedNanos = nowNanos;
        queues.removeIf(wait -> isOver(wait, nowNanos))
                .forEach(wait -> timeLine.add(
                        Bars.wait(wait, timeLine.latestEnd(wait.sinceNanos(), nowNanos), Bar.Ending.NOT_SEEN, 0)));
        if (keys.isRead()) {
            holds.removeIf(hold -> isOver(hold, nowNanos))
                    .forEach(hold -> timeLine.add(
                            Bars.hold(hold, timeLine.latestEnd(hold.sinceNanos(), nowNanos), Bar.Ending.NOT_SEEN)));
        }
    }

    private boolean isOver(Wait wait, long nowNanos) {
        boolean waitIsOver = nowNanos - wait.endsNanos() > SETTLED_NANOS;
        boolean settled = keys.isRead() && nowNanos - wait.sinceNanos() > SETTLED_NANOS;
        return waitIsOver || settled && keys.waitersOf(wait.keys().getFirst()) == 0;
    }

    private boolean isOver(Hold hold, long nowNanos) {
        return nowNanos - hold.sinceNanos() > SETTLED_NANOS
                && !keys.isHeldWith(hold.keys().getFirst(), hold.fencingToken());
    }
}
