package io.ticketing.app.console.views.keys.forcerelease;

import io.ticketing.app.operations.action.release.SeenLock;
import io.ticketing.app.operations.analysis.client.ClientRegistry;
import io.ticketing.app.operations.state.clients.ClientId;
import io.ticketing.app.operations.state.clients.HolderState;
import io.ticketing.app.operations.state.clients.HolderStates;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The immutable model of the force-release dialog: one lock or several. Build a long list on the worker thread.
 *
 * @param states the result of the last scan of all keys
 * @param counts the number of locks that other clients still hold, grouped by whether the holder appears to be alive
 * @param clients the number of distinct clients that hold the locks
 * @param keys the number of keys that the locks cover, which exceeds the number of locks if some locks cover several
 *     keys
 */
record ReleaseList(
        List<ListedLock> rows,
        HolderStates states,
        Map<HolderState, Long> counts,
        long clients,
        int keys,
        Stakes stakes) {
    static ReleaseList of(List<ListedLock> rows, HolderStates states) {
        ClientRegistry registry = new ClientRegistry();
        return new ReleaseList(
                rows,
                states,
                rows.stream()
                        .filter(row -> !row.isOwn())
                        .flatMap(row -> row.holder().stream())
                        .collect(Collectors.groupingBy(states::of, Collectors.counting())),
                rows.stream()
                        .flatMap(row -> row.holder().stream())
                        .filter(holder -> !holder.address().isEmpty())
                        .map(holder -> registry.of(ClientId.of(holder)))
                        .distinct()
                        .count(),
                rows.stream().mapToInt(row -> row.lock().keys().size()).sum(),
                Stakes.of(rows));
    }

    /** Returns the host of the holders, if all have the same. */
    Optional<String> onlyHost() {
        List<String> hosts = rows.stream()
                .flatMap(row -> row.holder().stream())
                .map(holder -> ClientId.hostOf(holder.address()))
                .distinct()
                .toList();
        return hosts.size() == 1 ? Optional.of(hosts.getFirst()) : Optional.empty();
    }

    List<SeenLock> locks() {
        return rows.stream().map(ListedLock::lock).toList();
    }

    boolean isSingle() {
        return rows.size() == 1;
    }

    ListedLock first() {
        return rows.getFirst();
    }

    /** Returns whether the holder appears to be alive, or empty if the key is not held with the lock's token. */
    Optional<HolderState> holderStateAt(int place) {
        return rows.get(place).holder().map(states::of);
    }

    /** Returns how many of the locks are still held with their tokens. */
    long held() {
        return counts.values().stream().mapToLong(Long::longValue).sum()
                + stakes.own().size();
    }
}
