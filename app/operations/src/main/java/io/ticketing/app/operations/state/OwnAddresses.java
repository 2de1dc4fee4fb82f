package io.ticketing.app.operations.state;

import io.ticketing.observer.ObservedEvent;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ObservedWaiter;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The addresses under which the server has reported this console's requests. They must be observed, because a tunnel or
 * a gateway hides the local address. Each includes its port, so other programs on the same host do not match.
 *
 * <p>Only one thread may update this class, but any thread may read it.
 */
public final class OwnAddresses {
    private final Map<String, Long> connectionByAddress = new ConcurrentHashMap<>();

    /** The address of each request's lock. Only the first report counts, because a server up to 0.4.0 guesses after a failover. */
    private final Map<Long, String> located = new HashMap<>();

    /** The waiters that only their queue identifies, as on wire 0.4. Each counts only while no other looks the same. */
    private volatile Set<String> waiting = Set.of();

    /** Learns from the latest events, and from the current state of the keys that this console holds or awaits. */
    public void update(ConsoleState state, List<ReportedEvent> events, Function<Key, Optional<ReportedKey>> keys) {
        if (!connectionByAddress.isEmpty()) {
            events.forEach(event -> forgetIfReused(event.address(), event.connection()));
        }
        if (!located.isEmpty()) {
            located.keySet()
                    .retainAll(state.requests().stream().map(RequestEntry::id).collect(Collectors.toSet()));
        }
        waiting = state.requests().stream()
                .filter(RequestEntry::isWaiting)
                .flatMap(entry -> keys.apply(entry.key()).flatMap(key -> addressInQueue(entry, key)).stream())
                .collect(Collectors.toSet());
        for (RequestEntry entry : state.requests()) {
            if (entry.isAcquire() && entry.isRunning()) {
                learnFromWait(entry, events);
            } else if (entry.isAcquire() && !located.containsKey(entry.id())) {
                keys.apply(entry.key())
                        .map(ReportedKey::holder)
                        .filter(holder -> holder.fencingToken() == entry.fencingToken()
                                && state.holds(entry.key(), holder.fencingToken()))
                        .ifPresent(holder -> {
                            located.put(entry.id(), holder.address());
                            add(holder.address(), holder.openConnection());
                        });
            }
        }
    }

    private void learnFromWait(RequestEntry entry, List<ReportedEvent> events) {
        events.stream()
                .filter(event -> event.kind() == ObservedEvent.Kind.QUEUED
                        && RequestEvidence.isAnswerTo(entry, event.owner(), event.atNanos())
                        && event.keys().contains(entry.key()))
                .forEach(event -> add(event.address(), event.connection()));
    }

    private static Optional<String> addressInQueue(RequestEntry entry, ReportedKey key) {
        // In a queue that is cut off, the only match may be a stranger ahead of the request.
        return QueuePlace.of(entry, key.queue())
                .filter(place -> place.isCertain() && key.queue().size() == key.waiters())
                .map(place -> key.queue().get(place.number() - 1))
                .filter(waiter -> waiter.queuedNanos() - entry.startedNanos() >= 0
                        && !waiter.address().isEmpty())
                .map(ObservedWaiter::address);
    }

    private void add(String address, long connection) {
        if (!address.isEmpty()) {
            connectionByAddress.put(address, connection);
        }
    }

    /** Forgets the addresses that these keys show with another connection. Keys may arrive before their events. */
    public void noteKeys(ConsoleState state, Stream<ReportedKey> reported) {
        if (connectionByAddress.isEmpty()) {
            return;
        }
        reported.forEach(key -> {
            ObservedHolder holder = key.holder();
            // A new leader up to 0.4.0 may report the console's own lock with a new number for its connection.
            if (holder != null && contains(holder.address()) && !state.holds(key)) {
                forgetIfReused(holder.address(), holder.openConnection());
            }
            key.queue().forEach(waiter -> forgetIfReused(waiter.address(), waiter.connection()));
        });
    }

    private void forgetIfReused(String address, long connection) {
        Long own = connectionByAddress.get(address);
        if (own != null && connection != 0 && connection != own) {
            connectionByAddress.remove(address);
        }
    }

    /** Keeps only the addresses of held locks, because another program may have taken a port while events were missed. */
    public void noteGap(ConsoleState state) {
        connectionByAddress
                .keySet()
                .retainAll(state.requests().stream()
                        .filter(RequestEntry::isHeld)
                        .map(entry -> located.getOrDefault(entry.id(), ""))
                        .collect(Collectors.toSet()));
    }

    /** Forgets everything, because another server is shown. */
    public void clear() {
        connectionByAddress.clear();
        located.clear();
        waiting = Set.of();
    }

    public boolean contains(String address) {
        return connectionByAddress.containsKey(address) || waiting.contains(address);
    }
}
