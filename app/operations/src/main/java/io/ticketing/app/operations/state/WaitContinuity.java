package io.ticketing.app.operations.state;

import io.ticketing.observer.ReportedEvent;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Defines what a wait is, for everything that follows a {@link Store}. A server loses its queues when its term or its
 * process ends, but its clients keep waiting and ask again. So a key keeps its last queue while there is no leader, and
 * a wait counts from its client's first request. Only the store's thread uses this class.
 */
final class WaitContinuity {
    private static final long SWEEP_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final SeenWaits waits = new SeenWaits();
    private final ReportedQueues queues = new ReportedQueues();
    private UndatedWaits undated = UndatedWaits.NONE;
    private @Nullable Tenure tenure;

    /** The keys whose longest waiter was not known when the observation of the tenure last broke off. */
    private Set<Key> unidentified = Set.of();

    private boolean isCurrent;
    private boolean isObserved;
    private boolean areEventsLate;
    private boolean hasSeenOutage;
    private boolean keepsQueues;
    private long observedNanos = Long.MIN_VALUE;
    private long sweptNanos;
    private String serverId = "";
    private long staleStatisticsNanos;

    /** Returns the changes with dated waits. Keys whose waits were dated anew are added to them. */
    Changes correct(ConsoleState state, Changes changes) {
        long nowNanos = state.facts().asOfNanos();
        follow(state);
        changes.events().forEach(event -> waits.accept(event, serverId));
        queues.apply(changes, nowNanos);
        if (changes.missedEvents() > 0 && isObserved) {
            waits.forgetIf(wait -> !mayBeQueued(wait));
        }
        undated = undated.afterSeeing(changes.keys().stream().filter(key -> key.waiters() > 0));
        if (isObserved && nowNanos - sweptNanos > SWEEP_NANOS) {
            sweptNanos = nowNanos;
            dropVanishedWaits();
            waits.sweep(nowNanos);
        }
        SeenWaits.News news = waits.takeNews();
        boolean isLive = state.link().isLive();
        if (keepsQueues != (!isLive && state.nodes().isCluster())) {
            keepsQueues = !keepsQueues;
            news.keys().addAll(queues.emptiedKeys());
        }
        Changes corrected = changes.withWaits(shown(changes.keys(), news.keys()), news.starts());
        if (isLive) {
            queues.forgetEmptied(nowNanos);
        }
        return corrected;
    }

    private void follow(ConsoleState state) {
        Optional<Tenure> now = tenureIn(state);
        isCurrent = now.isPresent();
        boolean isLive = isCurrent && state.link().isLive();
        if (!isLive) {
            loseSight();
        }
        now.ifPresent(this::enter);
        if (isLive) {
            observedNanos = state.facts().asOfNanos();
            areEventsLate = state.facts().areEventsLate();
            sweptNanos = isObserved ? sweptNanos : observedNanos;
            isObserved = true;
        }
    }

    private Optional<Tenure> tenureIn(ConsoleState state) {
        ServerFacts facts = state.facts();
        if (!serverId.equals(facts.welcome().getServerId())) {
            // A restarted server keeps the statistics of the old process until it has sent its own.
            serverId = facts.welcome().getServerId();
            staleStatisticsNanos = facts.statisticsNanos();
        }
        if (state.nodes().isCluster()) {
            return state.nodes()
                    .leader()
                    .flatMap(_ -> state.nodes().leadership().tenure());
        }
        return facts.statisticsNanos() == staleStatisticsNanos
                ? Optional.empty()
                : Optional.of(Tenure.ofSingleServer(facts));
    }

    private void enter(Tenure next) {
        Tenure before = tenure;
        if (before != null && before.isSameAs(next)) {
            return;
        }
        loseSight();
        tenure = next;
        hasSeenOutage |= before != null;
        waits.begin(next, observedNanos);
        undated = observedNanos + Tenure.RETURN_NANOS >= next.sinceNanos()
                ? UndatedWaits.of(next, unidentified)
                : UndatedWaits.ofAllKeys(next, before != null).afterSeeing(queues.lastQueues());
    }

    private void loseSight() {
        if (isObserved) {
            isObserved = false;
            dropVanishedWaits();
            Map<Key, Long> known = waits.oldestQueued();
            unidentified = queues.lastQueues()
                    .filter(key -> undated.isLowerBound(waits.dated(key))
                            || known.getOrDefault(key.key(), Long.MAX_VALUE)
                                    > key.oldestWaiterSinceNanos() + SeenWaits.TOLERANCE_NANOS)
                    .map(ReportedKey::key)
                    .collect(Collectors.toUnmodifiableSet());
        }
    }

    /**
     * Drops the waits that have left their queue without an event, as they do when a server is stopping. The keys may lag
     * behind the events, so the newest waits stay. If the events are the ones that lag, such a wait has simply ended,
     * and no later request continues it.
     */
    private void dropVanishedWaits() {
        if (areEventsLate) {
            waits.forgetIf(wait -> !mayBeQueued(wait));
        }
        waits.dropIf(wait -> wait.queuedNanos() + SWEEP_NANOS < observedNanos && !mayBeQueued(wait), observedNanos);
    }

    private boolean mayBeQueued(SeenWait wait) {
        return wait.deadlineNanos() + SWEEP_NANOS > observedNanos
                && wait.queued().keys().stream()
                        .flatMap(key -> queues.get(key).stream())
                        .anyMatch(key -> SeenWaits.mayBeQueuedAt(queues.withLastQueue(key), wait));
    }

    private List<ReportedKey> shown(List<ReportedKey> reported, Set<Key> redated) {
        List<ReportedKey> keys = new ArrayList<>(reported.size() + redated.size());
        for (ReportedKey key : reported) {
            redated.remove(key.key());
            keys.add(shown(key));
        }
        redated.forEach(key -> queues.get(key).map(this::shown).ifPresent(keys::add));
        return keys;
    }

    private ReportedKey shown(ReportedKey key) {
        return waits.dated(keepsQueues ? queues.withLastQueue(key) : key);
    }

    /** Takes over what an observation that began earlier knows. The next call of {@link #correct} reports it. */
    void learn(WaitContinuity past) {
        // The earlier observation ends where this one began, so it knows nothing of the waits at a later outage.
        if (tenure != null && past.tenure != null && (!hasSeenOutage || past.tenure.isSameAs(tenure))) {
            past.enter(tenure);
            waits.learn(past.waits);
            if (undated.isOfAllKeys() || !past.undated.isOfAllKeys()) {
                undated = past.undated.afterSeeing(queues.lastQueues());
            }
        }
    }

    Stream<ReportedEvent> waitingRequests() {
        return waits.goingOn(this::mayBeQueued).map(SeenWait::queued);
    }

    Optional<Tenure> currentTenure() {
        return isCurrent ? Optional.ofNullable(tenure) : Optional.empty();
    }

    UndatedWaits undated() {
        return undated;
    }
}
