package io.ticketing.app.operations.state;

import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Corrects the reported wait queues for restarts and failovers. A server loses its queues when its term or its process
 * ends, but its clients keep waiting and retry. So a key keeps its last queue while there is no leader, and afterwards
 * a wait is dated from the client's first request. This class must receive every state update of one server or cluster,
 * and is not thread-safe.
 */
public final class WaitContinuity {
    /** A leader that steps down may report its emptied queues up to this long before it reports its new role. */
    private static final long STEP_DOWN_NANOS = TimeUnit.MILLISECONDS.toNanos(600);

    /** Waiters that queue within this time after an outage may be the same clients that waited before the outage. */
    private static final long RETURN_NANOS = TimeUnit.SECONDS.toNanos(10);

    private static final long SWEEP_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final ResumedWaits waits = new ResumedWaits();

    /** The keys with waiters, as the server reports them. */
    private final Map<Key, ReportedKey> contended = new HashMap<>();

    /** The keys whose queue has just vanished although their holder stayed, oldest first. */
    private final Map<Key, Emptied> emptied = new LinkedHashMap<>();

    /**
     * The keys whose longest wait at the last outage had begun before the first observed event, so that its client is
     * unknown.
     */
    private Set<Key> unidentified = Set.of();

    private boolean isLive;
    private boolean hasBeenRead;
    private boolean keepsQueues;
    private long term;
    private long lastLiveNanos;
    private long liveSinceNanos;
    private long sweptNanos;

    private record Emptied(ReportedKey before, ReportedKey now, long atNanos) {}

    /**
     * Returns the changes with queues and waiting times that continue across restarts and failovers. Keys whose
     * correction has changed are added, even if the server did not report them.
     */
    public Changes correct(ConsoleState state, Changes changes) {
        Set<Key> corrected = new HashSet<>();
        long nowNanos = state.facts().asOfNanos();
        follow(state, nowNanos);
        boolean keeps = !isLive && state.nodes().isCluster();
        if (keeps != keepsQueues) {
            keepsQueues = keeps;
            corrected.addAll(emptied.keySet());
        }
        corrected.addAll(waits.accept(changes));
        apply(changes, nowNanos, corrected);
        Changes result = corrected.isEmpty() ? changes : withCorrections(changes, corrected);
        if (isLive) {
            forget(nowNanos);
        }
        return result;
    }

    private void follow(ConsoleState state, long nowNanos) {
        Link link = state.link();
        if (!hasBeenRead && (link.isLive() || link.isReading())) {
            // The first events may reach back to an earlier term of the same leader, so treat the start of this term as
            // an outage.
            hasBeenRead = true;
            state.nodes().leader().ifPresent(leader -> waits.interrupt(leader.claimedSinceNanos()));
        }
        long termNow = state.facts().figures().getTerm();
        boolean isInterrupted = isLive && (!link.isLive() || termNow != term);
        if (isInterrupted) {
            unidentified = unidentifiedKeys();
            waits.interrupt(lastLiveNanos);
        }
        if (link.isLive() && (!isLive || isInterrupted)) {
            liveSinceNanos = nowNanos;
            waits.serveFrom(nowNanos);
        }
        isLive = link.isLive();
        term = termNow;
        lastLiveNanos = isLive ? nowNanos : lastLiveNanos;
    }

    private Set<Key> unidentifiedKeys() {
        Map<Key, Long> known = waits.oldestKnown();
        return Stream.concat(
                        contended.values().stream(), emptied.values().stream().map(Emptied::before))
                .filter(key -> mayWaitLonger(key.key())
                        || known.getOrDefault(key.key(), Long.MAX_VALUE)
                                > key.oldestWaiterSinceNanos() + ResumedWaits.TOLERANCE_NANOS)
                .map(ReportedKey::key)
                .collect(Collectors.toSet());
    }

    private void apply(Changes changes, long nowNanos, Set<Key> corrected) {
        for (ReportedKey key : changes.keys()) {
            ReportedKey before = key.waiters() > 0 ? contended.put(key.key(), key) : contended.remove(key.key());
            Emptied earlier = emptied.remove(key.key());
            if (key.waiters() == 0 && before != null && hasSameHolder(before, key)) {
                emptied.put(key.key(), new Emptied(before, key, nowNanos));
            } else if (key.waiters() == 0 && earlier != null && hasSameHolder(earlier.before(), key)) {
                emptied.put(key.key(), new Emptied(earlier.before(), key, earlier.atNanos()));
            }
            if (!shown(key).equals(key)) {
                corrected.add(key.key());
            }
        }
        changes.gone().forEach(contended::remove);
        changes.gone().forEach(emptied::remove);
        if (changes.replaceAll()) {
            Set<Key> there = changes.keys().stream()
                    .map(ReportedKey::key)
                    .filter(key -> contended.containsKey(key) || emptied.containsKey(key))
                    .collect(Collectors.toSet());
            contended.keySet().retainAll(there);
            emptied.keySet().retainAll(there);
        }
    }

    private static boolean hasSameHolder(ReportedKey one, ReportedKey other) {
        ObservedHolder first = one.holder();
        ObservedHolder second = other.holder();
        return first != null && second != null && first.fencingToken() == second.fencingToken();
    }

    private ReportedKey shown(ReportedKey key) {
        Emptied lost = keepsQueues ? emptied.get(key.key()) : null;
        return waits.fromFirstRequests(
                lost == null
                        ? key
                        : key.withWaiters(
                                lost.before().waiters(),
                                lost.before().oldestWaiterSinceNanos(),
                                lost.before().queue()));
    }

    private Changes withCorrections(Changes changes, Set<Key> corrected) {
        List<ReportedKey> keys = new ArrayList<>(changes.keys().size() + corrected.size());
        changes.keys().forEach(key -> keys.add(corrected.remove(key.key()) ? shown(key) : key));
        for (Key key : corrected) {
            Emptied lost = emptied.get(key);
            ReportedKey state = lost == null ? contended.get(key) : lost.now();
            if (state != null) {
                keys.add(shown(state));
            }
        }
        return new Changes(
                changes.replaceAll(),
                changes.newServer(),
                keys,
                changes.gone(),
                changes.events(),
                changes.missedEvents(),
                changes.newSource());
    }

    private void forget(long nowNanos) {
        Iterator<Emptied> oldestFirst = emptied.values().iterator();
        while (oldestFirst.hasNext() && nowNanos - oldestFirst.next().atNanos() > STEP_DOWN_NANOS) {
            oldestFirst.remove();
        }
        if (Math.abs(nowNanos - sweptNanos) > SWEEP_NANOS) {
            sweptNanos = nowNanos;
            waits.sweep(nowNanos);
        }
    }

    /**
     * Returns whether the key's longest wait may be longer than shown. This is the case if its waiters queued right
     * after an outage, and the events do not show who was waiting before.
     */
    public boolean mayWaitLonger(Key key) {
        ReportedKey state = contended.get(key);
        return state != null
                && unidentified.contains(key)
                && state.oldestWaiterSinceNanos() <= liveSinceNanos + RETURN_NANOS;
    }
}
