package io.ticketing.app.operations.state;

import io.ticketing.observer.ObservedEvent;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.WireVersion;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The addresses under which the server has reported this console's requests. They must be observed, because a tunnel
 * or a gateway hides the local address. Each includes its port, so other programs on the same host do not match. An
 * address stays the console's own after its connection has closed, until another client is seen to use the port.
 *
 * <p>Only one thread may update this class, but any thread may read it.
 */
public final class OwnAddresses {
    private final Set<String> own = ConcurrentHashMap.newKeySet();
    /** Each use of an address is taken over once, so that an old request cannot reclaim a port. */
    private Set<Use> known = Set.of();

    private record Use(long requestId, String address) {}

    /** Takes over the addresses of the requests, and drops those that these keys and events show with a stranger. */
    public void update(ConsoleState state, Stream<ReportedKey> keys, List<ReportedEvent> events) {
        if (!own.isEmpty()) {
            keys.forEach(key -> {
                ObservedHolder holder = key.holder();
                if (holder != null && own.contains(holder.address()) && !state.holds(key)) {
                    forgetIfStranger(state, holder.address(), holder.owner(), holder.wire());
                }
                key.queue().forEach(waiter -> forgetIfStranger(state, waiter.address(), waiter.owner(), waiter.wire()));
            });
            events.stream()
                    .filter(event -> event.kind() == ObservedEvent.Kind.ACQUIRE_REQUESTED
                            || event.kind() == ObservedEvent.Kind.QUEUED)
                    .forEach(event -> forgetIfStranger(state, event.address(), event.owner(), event.wire()));
        }
        Set<Use> uses = state.requests().stream().flatMap(OwnAddresses::usesOf).collect(Collectors.toSet());
        uses.stream().filter(use -> !known.contains(use)).forEach(use -> own.add(use.address()));
        own.retainAll(uses.stream().map(Use::address).collect(Collectors.toSet()));
        known = uses;
    }

    private static Stream<Use> usesOf(RequestEntry entry) {
        return Stream.concat(
                        entry.attempts().stream()
                                .map(attempt -> attempt.sender().address()),
                        entry.lock().map(OwnLock::address).stream())
                .filter(address -> !address.isEmpty())
                .map(address -> new Use(entry.id(), address));
    }

    private void forgetIfStranger(ConsoleState state, String address, long owner, WireVersion wire) {
        if (own.contains(address) && state.requests().stream().noneMatch(entry -> entry.hasOwner(owner, wire))) {
            own.remove(address);
        }
    }

    /** Forgets everything, because another server is shown. */
    public void clear() {
        own.clear();
        known = Set.of();
    }

    public boolean contains(String address) {
        return own.contains(address);
    }
}
