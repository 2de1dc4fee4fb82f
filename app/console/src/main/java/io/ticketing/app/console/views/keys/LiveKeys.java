package io.ticketing.app.console.views.keys;

import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.clients.ClientId;
import io.ticketing.app.operations.state.clients.ClientLocks;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * All keys of the server as last observed, regardless of the filter. The worker may read them while they keep changing.
 */
public final class LiveKeys {
    private final KeyRows rows;
    private final ConsoleState console;
    private final LongSupplier nanoTime;

    LiveKeys(KeyRows rows, ConsoleState console, LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.console = console;
        this.rows = rows;
    }

    /** Returns the key's state, or empty if the server has no such key. */
    public Optional<ReportedKey> state(Key key) {
        return rows.find(key).map(KeyRow::state);
    }

    /** Returns all keys in no particular order. It returns none while only the first keys have arrived. */
    public Stream<ReportedKey> states() {
        return rows.isPreview() ? Stream.empty() : rows.all().stream().map(KeyRow::state);
    }

    /** Returns the keys of the server and the free keys that were used recently, in no particular order. */
    public Stream<Key> knownKeys() {
        return rows.knownKeys();
    }

    /** Returns each host that holds a key. */
    public Stream<String> holderHosts() {
        return states().flatMap(key -> Stream.ofNullable(key.holder()))
                .map(holder -> ClientId.hostOf(holder.address()))
                .distinct();
    }

    /** Returns whether this console holds the key, and the lease has not ended. */
    public boolean isOurs(ReportedKey key) {
        return console.holds(key) && !key.isExpiredAt(nanoTime.getAsLong());
    }

    /** Returns the keys that this holder's client surely or probably holds. */
    public ClientLocks heldBy(ObservedHolder holder) {
        return ClientLocks.of(holder, states());
    }
}
