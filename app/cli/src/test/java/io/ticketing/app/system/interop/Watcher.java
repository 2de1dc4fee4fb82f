package io.ticketing.app.system.interop;

import io.ticketing.observer.ClientAddress;
import io.ticketing.observer.ObservedEvent;
import io.ticketing.observer.ObserverClient;
import io.ticketing.observer.ObserverOptions;
import io.ticketing.observer.ObserverSubscription;
import io.ticketing.observer.ReportedKey;
import io.ticketing.observer.Signal;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** Observes a server during a test, counting its grants and tracking its current keys. */
final class Watcher implements AutoCloseable {
    private final AtomicLong grants = new AtomicLong();
    private final AtomicLong missed = new AtomicLong();
    private final Map<Key, ReportedKey> keys = new ConcurrentHashMap<>();
    private final Set<String> grantedNames = ConcurrentHashMap.newKeySet();
    private final ObserverClient session;
    private volatile boolean connected;

    Watcher(HostPort address) {
        session = ObserverClient.start(
                ObserverOptions.to(address, "interop"), ObserverSubscription.EVERYTHING, this::see);
    }

    private void see(Signal signal) {
        switch (signal) {
            case Signal.Snapshot snapshot -> {
                keys.clear();
                snapshot.keys().forEach(key -> keys.put(key.key(), key));
                connected = true;
            }
            case Signal.Delta delta -> {
                delta.changed().forEach(key -> keys.put(key.key(), key));
                delta.gone().forEach(keys::remove);
            }
            case Signal.Events batch -> {
                missed.addAndGet(batch.missed());
                grants.addAndGet(batch.events().stream()
                        .filter(event -> event.kind() == ObservedEvent.Kind.GRANTED)
                        .count());
                batch.events().stream()
                        .filter(event -> event.kind() == ObservedEvent.Kind.GRANTED)
                        .forEach(grant -> grantedNames.add(ClientAddress.tokenName(grant.address()) + " on "
                                + grant.wire().label()));
            }
            default -> {}
        }
    }

    boolean isConnected() {
        return connected;
    }

    long grants() {
        return grants.get();
    }

    /** Returns the token name and wire of each client that got a grant, such as "billing on 0.3". */
    Set<String> grantedNames() {
        return Set.copyOf(grantedNames);
    }

    long missed() {
        return missed.get();
    }

    Optional<ReportedKey> key(String key) {
        return Optional.ofNullable(keys.get(Key.of(key)));
    }

    @Override
    public void close() {
        session.close();
    }
}
