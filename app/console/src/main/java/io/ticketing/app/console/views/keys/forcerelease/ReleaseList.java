package io.ticketing.app.console.views.keys.forcerelease;

import io.ticketing.app.console.views.keys.LiveKeys;
import io.ticketing.app.operations.action.release.SeenLock;
import io.ticketing.app.operations.analysis.HoldFacts;
import io.ticketing.app.operations.analysis.client.Client;
import io.ticketing.app.operations.analysis.client.ClientRegistry;
import io.ticketing.app.operations.state.clients.ClientId;
import io.ticketing.app.operations.state.clients.HolderState;
import io.ticketing.app.operations.state.clients.HolderStates;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The locks that a force-release dialog lists, with the state of each when the keys were last examined. The locks and
 * their tokens never change. This record is immutable and is built on the worker thread.
 *
 * @param counts the number of locks that other clients still hold, grouped by whether the holder appears to be alive
 * @param clients the number of distinct clients that hold the locks
 * @param keys the number of keys that the locks cover, which exceeds the number of locks if some locks cover several
 *     keys
 */
record ReleaseList(List<Row> rows, Map<HolderState, Long> counts, long clients, int keys, Stakes stakes) {
    /**
     * One lock of the list.
     *
     * @param address the holder's last known address; may be empty
     * @param holder whether the holder appears to be alive, or empty if the key is not held with the lock's token
     * @param state the key's state, or empty if the key is not held with the lock's token
     * @param isOwn whether this console holds the lock
     */
    record Row(
            SeenLock lock,
            String address,
            Optional<HolderState> holder,
            Optional<ReportedKey> state,
            Optional<HoldFacts> facts,
            boolean isOwn) {
        int waiters() {
            return state.map(ReportedKey::waiters).orElse(0);
        }
    }

    static ReleaseList of(List<SeenLock> locks, LiveKeys now, Function<SeenLock, Optional<HoldFacts>> facts) {
        return of(
                locks.stream()
                        .map(lock -> new Row(lock, "", Optional.empty(), Optional.empty(), Optional.empty(), false)),
                now,
                facts);
    }

    /** Returns the same locks with their current state. */
    ReleaseList at(LiveKeys now, Function<SeenLock, Optional<HoldFacts>> facts) {
        return of(rows.stream(), now, facts);
    }

    private static ReleaseList of(Stream<Row> before, LiveKeys now, Function<SeenLock, Optional<HoldFacts>> facts) {
        HolderStates states = HolderStates.among(now::states);
        ClientRegistry registry = new ClientRegistry();
        Set<Client> clients = new HashSet<>();
        List<Row> rows = new ArrayList<>();
        before.forEachOrdered(row -> {
            Key key = row.lock().key();
            Optional<ReportedKey> state = now.state(key);
            Optional<ObservedHolder> holder = row.lock().holderIn(state);
            Optional<ReportedKey> held = state.filter(_ -> holder.isPresent());
            Optional<ObservedHolder> located =
                    holder.filter(known -> !known.address().isEmpty());
            located.ifPresent(known -> clients.add(registry.of(ClientId.of(known))));
            String address = located.map(ObservedHolder::address).orElse(row.address());
            rows.add(new Row(
                    row.lock(),
                    address,
                    holder.map(states::of),
                    held,
                    held.flatMap(_ -> facts.apply(row.lock())),
                    held.filter(now::isOurs).isPresent()));
        });
        return new ReleaseList(
                List.copyOf(rows),
                rows.stream()
                        .filter(row -> !row.isOwn())
                        .flatMap(row -> row.holder().stream())
                        .collect(Collectors.groupingBy(state -> state, Collectors.counting())),
                clients.size(),
                rows.stream().mapToInt(row -> row.lock().keys().size()).sum(),
                Stakes.of(rows));
    }

    List<SeenLock> locks() {
        return rows.stream().map(Row::lock).toList();
    }

    /** Returns how many of the locks are still held with their tokens. */
    long held() {
        return counts.values().stream().mapToLong(Long::longValue).sum()
                + stakes.own().size();
    }
}
