package io.ticketing.app.operations.analysis;

import io.ticketing.app.operations.state.Changes;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.EventReach;
import io.ticketing.app.operations.state.KeyMirror;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The clock of an analysis, which follows the server's events instead of the present. Changed keys are held back until
 * the events have reached them, so an analysis that is behind sees an earlier moment, and never a mixture of two. While
 * the server cannot be observed, the clock is the present. It never goes back. This class is not thread-safe.
 */
final class ObservedTime {
    private static final long SECOND = 1_000_000_000L;

    /** Results that are two heartbeats old are no longer called current, like the keys of a silent server. */
    private static final long LATE_NANOS = 2 * SECOND;

    /** Beyond this many changed keys, later changes are merged, which only makes the keys lag behind the events. */
    private static final int MAX_HELD_KEYS = 200_000;

    private final long begunNanos;
    private final ArrayDeque<BacklogPart> held = new ArrayDeque<>();
    private int heldKeys;
    private int heldSnapshots;
    private String serverId = "";
    private boolean isLive;
    private boolean wasComplete;
    private boolean isMixed;

    /** Since when events have been applied or missed whose changes to the keys have not been applied. */
    private OptionalLong unkeyedNanos = OptionalLong.empty();

    private boolean hasHeartbeat;
    private long clockNanos;
    private long presentNanos;
    private OptionalLong keysNanos = OptionalLong.empty();
    private OptionalLong reachNanos = OptionalLong.empty();
    private long reachedAtNanos;
    private OptionalLong behindFromNanos = OptionalLong.empty();

    /** Changes that can be applied now, and the instant at which they had all happened. */
    record Step(Changes changes, long atNanos) {}

    ObservedTime(long nowNanos) {
        this(nowNanos, nowNanos);
    }

    private ObservedTime(long begunNanos, long nowNanos) {
        this.begunNanos = begunNanos;
        clockNanos = nowNanos;
        presentNanos = nowNanos;
    }

    /** Returns a clock that goes on from this one, and knows nothing else. Unlike a recording, it may get older events. */
    ObservedTime afresh(long nowNanos) {
        return new ObservedTime(Long.MIN_VALUE, at(nowNanos));
    }

    /** Returns the instant at which a server or a recording was chosen, or {@link Long#MIN_VALUE} after {@link #afresh}. */
    long begunNanos() {
        return begunNanos;
    }

    /** Takes an update that arrived at this instant, and returns what has become due, in order. */
    List<Step> accept(ConsoleState state, Changes changes, long nowNanos) {
        isLive = state.link().isLive();
        hasHeartbeat = state.facts().welcome().getHeartbeatMillis() > 0;
        if (!serverId.equals(state.facts().welcome().getServerId())) {
            serverId = state.facts().welcome().getServerId();
            dropHeld();
        }
        if (unkeyedNanos.isEmpty() && !held.isEmpty() && !changes.events().isEmpty()) {
            long firstNanos = changes.events().getFirst().atNanos();
            unkeyedNanos = OptionalLong.of(changes.missedEvents() > 0 ? reachNanos.orElse(firstNanos) : firstNanos);
        }
        reach(reachOf(state, nowNanos), nowNanos);
        var _ = at(nowNanos);
        long madeNanos = Math.min(nowNanos, state.facts().asOfNanos());
        keysNanos = isLive ? OptionalLong.of(madeNanos) : keysNanos;
        List<Step> due = new ArrayList<>();
        if (!hasHeartbeat || changes.newServer() || isInStep(changes, madeNanos)) {
            clockNanos = changes.hasKeys() && hasHeartbeat ? Math.max(clockNanos, madeNanos) : clockNanos;
            due.add(new Step(changes, clockNanos));
        } else {
            due.add(new Step(changes.withoutKeys(), Math.min(clockNanos, reachNanos.orElse(clockNanos))));
            hold(state, changes.onlyKeys(), madeNanos);
            release(due);
        }
        isMixed = !isComplete()
                && (isMixed || (isLive && (!wasComplete || !changes.events().isEmpty())));
        wasComplete |= isComplete();
        if (behindFromNanos.isEmpty() && !changes.events().isEmpty()) {
            behindFromNanos = OptionalLong.of(changes.events().getFirst().atNanos());
        }
        behindFromNanos = isBehind() ? behindFromNanos : OptionalLong.empty();
        return due;
    }

    private OptionalLong reachOf(ConsoleState state, long nowNanos) {
        // A recording begins with several updates at the same instant, and has no events that are older. Without
        // heartbeats, a delay cannot be told from a quiet server.
        return isLive && (nowNanos == begunNanos || !hasHeartbeat)
                ? OptionalLong.of(nowNanos)
                : state.facts().eventReach().untilNanos();
    }

    private void reach(OptionalLong untilNanos, long nowNanos) {
        if (untilNanos.isPresent() && (reachNanos.isEmpty() || untilNanos.getAsLong() > reachNanos.getAsLong())) {
            reachNanos = OptionalLong.of(Math.min(nowNanos, untilNanos.getAsLong()));
            reachedAtNanos = nowNanos;
        }
    }

    /** Keys that the events do not reach yet must wait, and so must keys that arrive together with older events. */
    private boolean isInStep(Changes changes, long madeNanos) {
        long earliestNanos = madeNanos - EventReach.IN_STEP_NANOS;
        return held.isEmpty()
                && reachNanos.isPresent()
                && reachNanos.getAsLong() >= earliestNanos
                && (changes.events().isEmpty() || changes.events().getFirst().atNanos() >= earliestNanos);
    }

    private void hold(ConsoleState state, Changes keys, long madeNanos) {
        if (!keys.hasKeys()) {
            return;
        }
        if (keys.replaceAll() && heldSnapshots > 0) {
            dropHeld();
        }
        if (held.isEmpty() || keys.replaceAll() || heldKeys < MAX_HELD_KEYS) {
            held.addLast(new BacklogPart(state, keys));
            heldSnapshots += keys.replaceAll() ? 1 : 0;
        }
        BacklogPart last = held.getLast();
        heldKeys -= last.changedKeys();
        last.add(state, keys, madeNanos);
        heldKeys += last.changedKeys();
    }

    private void release(List<Step> due) {
        while (!held.isEmpty() && reachNanos.isPresent() && held.getFirst().atNanos() <= reachNanos.getAsLong()) {
            BacklogPart part = held.removeFirst();
            Step step = new Step(part.changes(), part.atNanos());
            heldKeys -= part.changedKeys();
            heldSnapshots -= step.changes().replaceAll() ? 1 : 0;
            due.add(step);
            unkeyedNanos = unkeyedNanos.stream()
                    .map(nanos -> Math.max(nanos, part.atNanos()))
                    .findAny();
        }
        unkeyedNanos = held.isEmpty() ? OptionalLong.empty() : unkeyedNanos;
    }

    /** Applies all the keys that are held back, for an analysis that has stopped and awaits no more events. */
    void releaseAll(KeyMirror keys) {
        held.forEach(part -> keys.apply(part.changes()));
        dropHeld();
    }

    /** Returns the newest states of these keys: those that have been applied, with the changes that are held back. */
    Map<Key, ReportedKey> presentStates(Set<Key> wanted, KeyMirror applied) {
        if (wanted.isEmpty() || held.isEmpty()) {
            return applied.all();
        }
        Map<Key, ReportedKey> states = new HashMap<>();
        wanted.stream()
                .flatMap(key -> Stream.ofNullable(applied.all().get(key)))
                .forEach(state -> states.put(state.key(), state));
        held.forEach(part -> part.applyTo(states, wanted));
        return states;
    }

    private void dropHeld() {
        held.clear();
        heldKeys = 0;
        heldSnapshots = 0;
        unkeyedNanos = OptionalLong.empty();
    }

    /** Returns the clock at this present instant. It runs on for at most a heartbeat after the last news. */
    long at(long nowNanos) {
        presentNanos = Math.max(presentNanos, nowNanos);
        if (!isLive || !hasHeartbeat) {
            clockNanos = Math.max(clockNanos, nowNanos);
        } else if (reachNanos.isPresent()) {
            long runNanos = held.isEmpty() ? Math.clamp(nowNanos - reachedAtNanos, 0, SECOND) : 0;
            clockNanos = Math.max(clockNanos, reachNanos.getAsLong() + runNanos);
        }
        return clockNanos;
    }

    /** Returns the latest present instant. The nodes are judged at it, because their reports are not held back. */
    long presentNanos() {
        return presentNanos;
    }

    /** Returns whether both the keys and the events are known up to the clock. */
    boolean isComplete() {
        return isLive
                && (!hasHeartbeat
                        || (heldSnapshots == 0
                                && reachNanos.isPresent()
                                && clockNanos - unkeyedNanos.orElse(reachNanos.getAsLong())
                                        <= EventReach.IN_STEP_NANOS));
    }

    /** Returns whether events have been applied that the keys do not match yet, so that together they show no real moment. */
    boolean isMixed() {
        return isMixed;
    }

    /** Returns whether the server answers, but the analysis has not reached the present. */
    boolean isBehind() {
        return isLive
                && (!isComplete() || (hasHeartbeat && presentNanos - reachNanos.orElse(presentNanos) > LATE_NANOS));
    }

    /** Returns when the keys were last reported, if they have stopped arriving. That can be long after the last event. */
    OptionalLong lastKeysNanos() {
        return isLive ? OptionalLong.empty() : keysNanos;
    }

    /** Returns which share of the time that was missing has arrived, from 0 to 1. */
    double progress() {
        long fromNanos = behindFromNanos.orElse(presentNanos);
        return Math.clamp(
                (reachNanos.orElse(fromNanos) - fromNanos) / (double) Math.max(1, presentNanos - fromNanos), 0, 1);
    }
}
