package io.ticketing.app.operations.state;

import io.ticketing.app.operations.state.clients.OwnerSeries;
import io.ticketing.observer.ObservedEvent;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * The addresses under which the server has reported this console's requests. They must be observed, because a tunnel or
 * a gateway hides the local address. Each includes its port, so other programs on the same host do not match.
 *
 * <p>Only one thread may update this class, but any thread may read it.
 */
public final class OwnAddresses {
    private final Map<String, Long> connectionByAddress = new ConcurrentHashMap<>();

    /** The requests whose locks were seen. Only the first report counts, because a later leader guesses addresses. */
    private final Set<Long> located = new HashSet<>();

    /** Learns from the latest events, and from the current state of the keys that this console holds. */
    public void update(ConsoleState state, List<ReportedEvent> events, Function<Key, Optional<ReportedKey>> keys) {
        if (!connectionByAddress.isEmpty()) {
            events.forEach(this::forgetReusedPort);
        }
        for (RequestEntry entry : state.requests()) {
            if (entry.isAcquire() && entry.isRunning()) {
                learnFromWait(entry, events);
            } else if (entry.isAcquire() && !located.contains(entry.id())) {
                keys.apply(entry.key())
                        .map(ReportedKey::holder)
                        .filter(holder -> holder.fencingToken() == entry.fencingToken()
                                && state.holds(entry.key(), holder.fencingToken()))
                        .ifPresent(holder -> {
                            located.add(entry.id());
                            add(holder.address(), holder.connection());
                        });
            }
        }
    }

    private void learnFromWait(RequestEntry entry, List<ReportedEvent> events) {
        // An owner that was chosen by hand, such as 1, may be another program's too.
        if (OwnerSeries.isInSeries(entry.owner())) {
            events.stream()
                    .filter(event -> event.kind() == ObservedEvent.Kind.QUEUED
                            && RequestEvidence.isAnswerTo(entry, event.owner(), event.atNanos())
                            && event.keys().contains(entry.key()))
                    .forEach(event -> add(event.address(), event.connection()));
        }
    }

    private void add(String address, long connection) {
        if (!address.isEmpty()) {
            connectionByAddress.put(address, connection);
        }
    }

    private void forgetReusedPort(ReportedEvent event) {
        Long own = connectionByAddress.get(event.address());
        if (own != null && event.connection() != 0 && event.connection() != own) {
            connectionByAddress.remove(event.address());
        }
    }

    /** Forgets everything, because another server is shown. */
    public void clear() {
        connectionByAddress.clear();
        located.clear();
    }

    public boolean contains(String address) {
        return connectionByAddress.containsKey(address);
    }
}
