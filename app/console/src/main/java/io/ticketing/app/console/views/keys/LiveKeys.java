package io.ticketing.app.console.views.keys;

import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.InheritedHolders;
import io.ticketing.app.operations.state.clients.ClientId;
import io.ticketing.app.operations.state.clients.ClientLocks;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * All keys of the server as last observed, regardless of the filter. The worker may read them while they keep changing.
 *
 * <p>A new leader can mistake a forked process on another host for the holder of a lock. If the console knows that the
 * lock was granted to a different host, this class reports the holder's connection and address as unknown.
 */
public final class LiveKeys {
    private final KeyRows rows;
    private final ConsoleState console;
    private final InheritedHolders inherited;
    private final long inheritedUntilNanos;

    LiveKeys(KeyRows rows, ConsoleState console) {
        this.console = console;
        this.rows = rows;
        this.inherited = console.inherited();
        this.inheritedUntilNanos = InheritedHolders.inheritedUntilNanos(console);
    }

    /** Returns the key's state, or empty if the server has no such key. */
    public Optional<ReportedKey> state(Key key) {
        return rows.find(key).map(row -> corrected(row.state()));
    }

    /** Returns all keys in no particular order. It returns none while only the first keys have arrived. */
    public Stream<ReportedKey> states() {
        return rows.isPreview() ? Stream.empty() : rows.all().stream().map(row -> corrected(row.state()));
    }

    /** Returns the keys of the server and the free keys that were used recently, in no particular order. */
    public Stream<Key> knownKeys() {
        return rows.knownKeys();
    }

    /** Returns the key without any connection and address that the server has wrongly attributed to its holder. */
    public ReportedKey corrected(ReportedKey key) {
        ObservedHolder holder = key.holder();
        if (holder == null
                || holder.address().isEmpty()
                || inherited.lastAddress(key.key(), holder).isEmpty()) {
            return key;
        }
        ObservedHolder unseen = new ObservedHolder(
                holder.fencingToken(),
                holder.owner(),
                0,
                "",
                holder.leaseMillis(),
                holder.leaseEndsNanos(),
                holder.grantedNanos(),
                holder.wire());
        return key.withHolder(unseen);
    }

    /** Returns the holder's current or last known address, or an empty string if neither is known. */
    public String addressOf(Key key, ObservedHolder holder) {
        return inherited.lastAddress(key, holder).orElse(holder.address());
    }

    /** Returns the holder's client, identified by its current or last known address. */
    public ClientId clientOf(Key key, ObservedHolder holder) {
        return inherited
                .lastAddress(key, holder)
                .map(address -> ClientId.lastSeenAt(address, holder))
                .orElseGet(() -> ClientId.of(holder, inheritedUntilNanos));
    }

    /** Returns whether this console holds the key. */
    public boolean isOurs(ReportedKey key) {
        return console.holds(key);
    }

    /** Returns the keys that the client surely or probably holds. */
    public ClientLocks heldBy(ClientId client) {
        return ClientLocks.of(client, states(), this::clientOf);
    }
}
