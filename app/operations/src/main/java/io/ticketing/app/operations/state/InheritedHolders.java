package io.ticketing.app.operations.state;

import io.ticketing.app.operations.state.clients.ClientId;
import io.ticketing.observer.ObservedEvent;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the addresses of holders that got their keys before a change of leader or a restart. The server then either
 * has no address for such a holder, or guesses it from the first connection that sends similar owner ids with its
 * requests. That guess can be wrong, because forked workers on other hosts share those ids. The thread that updates the
 * console's state writes this object, and any thread may read it. It keeps at most {@value #MAX_HOLDERS} addresses.
 */
public final class InheritedHolders {
    /** An empty instance that is never modified. */
    static final InheritedHolders NONE = new InheritedHolders();

    private static final int MAX_HOLDERS = 250_000;

    /** An inherited lock can seem younger than it is, by the time that it took to load the log and to send the keys. */
    private static final long DATING_MARGIN_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final Map<Key, Grant> grants = new ConcurrentHashMap<>();

    /**
     * True from a restart that lost the locks until the next snapshot. Tokens cannot be compared across such a restart,
     * because servers of earlier versions then issue the same tokens again.
     */
    private boolean areKeysVoid;

    private record Grant(long fencingToken, String address) {}

    InheritedHolders() {}

    /** Returns the time after which all grants are surely those of the current leader or server process. */
    public static long inheritedUntilNanos(ConsoleState state) {
        if (!state.nodes().isCluster() && !state.facts().welcome().getKeepsLocks()) {
            return Long.MIN_VALUE;
        }
        return state.tenure()
                .map(tenure -> tenure.sinceNanos() + DATING_MARGIN_NANOS)
                .orElse(Long.MAX_VALUE);
    }

    /**
     * Returns the holder's last known address if the server now reports no address for the holder, or an address on
     * another host.
     */
    public Optional<String> lastAddress(Key key, ObservedHolder holder) {
        Grant grant = grants.get(key);
        return grant != null
                        && grant.fencingToken() == holder.fencingToken()
                        && !isSameHost(grant.address(), holder.address())
                ? Optional.of(grant.address())
                : Optional.empty();
    }

    /** Returns the keys with the last known addresses of their holders. Use them for printing only, never to judge a holder. */
    public List<ReportedKey> withLastAddresses(List<ReportedKey> keys) {
        return grants.isEmpty()
                ? keys
                : keys.stream().map(this::withLastAddress).toList();
    }

    private ReportedKey withLastAddress(ReportedKey key) {
        ObservedHolder holder = key.holder();
        return holder == null
                ? key
                : lastAddress(key.key(), holder)
                        .map(address -> key.withHolder(new ObservedHolder(
                                holder.fencingToken(),
                                holder.owner(),
                                holder.connection(),
                                address,
                                holder.leaseMillis(),
                                holder.leaseEndsNanos(),
                                holder.grantedNanos(),
                                holder.wire())))
                        .orElse(key);
    }

    void serverLostItsLocks() {
        areKeysVoid = true;
        grants.clear();
    }

    /**
     * Remembers the previous address of each changed key's holder if the server no longer reports that address. Call
     * this method before the changes are applied to {@code before}.
     */
    void accept(Changes changes, KeyMirror before) {
        if (!areKeysVoid) {
            changes.keys().forEach(key -> compare(key, before));
        }
        if (changes.replaceAll()) {
            areKeysVoid = false;
        }
        changes.gone().forEach(grants::remove);
    }

    private void compare(ReportedKey key, KeyMirror keys) {
        ObservedHolder now = key.holder();
        ObservedHolder before = keys.holder(key.key());
        if (now == null || before == null || before.fencingToken() != now.fencingToken()) {
            grants.remove(key.key());
        } else if (!grants.containsKey(key.key())) {
            remember(key.key(), now, before.address());
        }
    }

    /** Forgets the holders' addresses for all keys that have no holder in {@code keys}. */
    void retain(KeyMirror keys) {
        grants.keySet().removeIf(key -> keys.holder(key) == null);
    }

    /**
     * Learns holders' addresses from the grant events in the server's history, for a console that was opened after a
     * failover.
     */
    void learn(List<ReportedEvent> events, KeyMirror keys) {
        for (ReportedEvent event : events) {
            if (event.kind() == ObservedEvent.Kind.GRANTED) {
                event.keys().forEach(key -> learn(key, event, keys.holder(key)));
            }
        }
    }

    private void learn(Key key, ReportedEvent grant, @Nullable ObservedHolder holder) {
        if (holder != null && holder.fencingToken() == grant.fencingToken() && holder.owner() == grant.owner()) {
            remember(key, holder, grant.address());
        }
    }

    /** Learns the addresses that an observation has remembered which began earlier. */
    void learn(InheritedHolders past, KeyMirror keys) {
        past.grants.forEach((key, grant) -> {
            ObservedHolder holder = keys.holder(key);
            if (holder != null && holder.fencingToken() == grant.fencingToken()) {
                remember(key, holder, grant.address());
            }
        });
    }

    private void remember(Key key, ObservedHolder holder, String address) {
        if (!address.isEmpty() && !isSameHost(address, holder.address()) && grants.size() < MAX_HOLDERS) {
            grants.put(key, new Grant(holder.fencingToken(), address));
        }
    }

    private static boolean isSameHost(String one, String other) {
        return one.equals(other) || ClientId.hostOf(one).equals(ClientId.hostOf(other));
    }
}
