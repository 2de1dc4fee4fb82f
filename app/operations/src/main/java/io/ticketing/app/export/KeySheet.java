package io.ticketing.app.export;

import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ObservedKey;
import io.ticketing.protocol.Key;
import java.util.List;
import java.util.function.Function;

/** Keys as a table, in the words of {@code ticketing keys --json}. */
public final class KeySheet {
    private KeySheet() {}

    /** The keys as they stand at this instant. */
    public static Sheet<ObservedKey> of(List<ObservedKey> keys, Instants now) {
        return new Columns<ObservedKey>()
                .with("key", key -> new Cell.Text(key.key().text()))
                .with("state", key -> new Cell.Text(state(key, now.nowNanos())))
                .with("fencingToken", held(holder -> Cell.unsigned(holder.fencingToken())))
                .with("owner", held(holder -> new Cell.Unsigned(holder.owner())))
                .with("connection", held(holder -> Cell.unsigned(holder.connection())))
                .with("address", held(holder -> Cell.text(holder.address())))
                .with("granted", held(holder -> now.time(holder.grantedNanos())))
                .with("leaseMillis", held(holder -> new Cell.Whole(holder.leaseMillis())))
                .with("leaseRemainingMillis", held(holder -> now.millisUntil(holder.leaseEndsNanos())))
                .with("leaseEnds", held(holder -> now.time(holder.leaseEndsNanos())))
                .with("wire", held(holder -> new Cell.Text(holder.wire().label())))
                .with("waiters", key -> new Cell.Whole(key.waiters()))
                .with(
                        "longestWaitMillis",
                        key -> key.waiters() == 0 ? Cell.NOTHING : now.millisSince(key.oldestWaiterSinceNanos()))
                .with("lastRow", key -> new Cell.Text(key.lastRow().name()))
                .with(
                        "setKeys",
                        key -> key.setKeys().isEmpty()
                                ? Cell.NOTHING
                                : new Cell.Texts(
                                        key.setKeys().stream().map(Key::text).toList()))
                .over(keys);
    }

    private static Function<ObservedKey, Cell> held(Function<ObservedHolder, Cell> value) {
        return key -> key.holder() == null ? Cell.NOTHING : value.apply(key.holder());
    }

    /** "expired" waits for the server: the key goes, or goes over, when the server says so. */
    public static String state(ObservedKey key, long nowNanos) {
        if (key.holder() == null) {
            return "reserved";
        }
        return key.isExpiredAt(nowNanos) ? "expired" : "held";
    }
}
