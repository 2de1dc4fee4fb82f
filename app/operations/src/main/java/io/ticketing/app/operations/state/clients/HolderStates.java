package io.ticketing.app.operations.state.clients;

import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ReportedKey;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Determines which holders are gone. A closed connection alone does not prove that, because a client that uses protocol
 * version 0.3 has several connections and replaces those that break. Any doubt counts against "gone", even an
 * open connection from the same host that only has the same hand-chosen owner. Instances are immutable.
 */
public final class HolderStates {
    private final Set<ClientId.Origin> stillConnected;

    private HolderStates(Set<ClientId.Origin> stillConnected) {
        this.stillConnected = stillConnected;
    }

    /** Examines the holders of these keys. It reads the keys twice, so use a worker thread for a large table. */
    public static HolderStates among(Supplier<Stream<ReportedKey>> keys) {
        // Filter by the upper half of the owner id first, to avoid creating an origin for each of up to a million
        // connected holders.
        Set<Long> closed = holders(keys, ObservedHolder.Presence.GONE)
                .map(holder -> OwnerSeries.firstOf(holder.owner()))
                .collect(Collectors.toSet());
        return new HolderStates(holders(keys, ObservedHolder.Presence.CONNECTED)
                .filter(holder -> closed.contains(OwnerSeries.firstOf(holder.owner())))
                .map(holder -> ClientId.of(holder).origin())
                .collect(Collectors.toSet()));
    }

    private static Stream<ObservedHolder> holders(
            Supplier<Stream<ReportedKey>> keys, ObservedHolder.Presence presence) {
        return keys.get().<ObservedHolder>mapMulti((key, found) -> {
            ObservedHolder holder = key.holder();
            if (holder != null && holder.presence() == presence) {
                found.accept(holder);
            }
        });
    }

    /** Returns the state of a holder, which must hold one of the examined keys. */
    public HolderState of(ObservedHolder holder) {
        return switch (holder.presence()) {
            case CONNECTED -> HolderState.CONNECTED;
            case NOT_SEEN -> HolderState.NOT_SEEN;
            case GONE ->
                stillConnected.contains(ClientId.of(holder).origin())
                        ? HolderState.CONNECTED_ELSEWHERE
                        : HolderState.GONE;
        };
    }

    /** Returns whether the key is held by a client that is {@link HolderState#GONE}. */
    public boolean isGone(ReportedKey key) {
        ObservedHolder holder = key.holder();
        return holder != null && of(holder) == HolderState.GONE;
    }
}
