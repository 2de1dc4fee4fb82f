package io.ticketing.app.operations.analysis.locks;

import io.ticketing.app.operations.analysis.client.Client;
import io.ticketing.app.operations.platform.BoundedMap;
import io.ticketing.app.operations.state.KeyMirror;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ReportedKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * An index of the keys that each client holds. Building it requires a scan of all keys, so it is cached: for one second
 * with up to 20,000 keys, and longer for a larger table, up to 15 seconds. This class is not thread-safe.
 */
public final class KeysByClient {
    /** The maximum number of keys listed for one client. Further keys are only counted. */
    public static final int MAX_LISTED = 10_000;

    private static final long SECOND = 1_000_000_000L;
    private static final long REUSE_NANOS_PER_KEY = 50_000;
    private static final int MAX_CLIENTS = 20_000;

    private final KeyMirror keys;
    private final OpenHolds holds;
    private Map<Client, Counted> byClient = Map.of();
    private long countedNanos = Long.MIN_VALUE;

    /**
     * The keys of one client.
     *
     * @param keys the current state of at most {@value #MAX_LISTED} keys
     * @param count the total number of keys
     */
    public record ClientKeys(List<ReportedKey> keys, int count) {}

    private static final class Counted {
        final List<ReportedKey> keys = new ArrayList<>(1);
        int count;
    }

    KeysByClient(KeyMirror keys, OpenHolds holds) {
        this.keys = keys;
        this.holds = holds;
    }

    /** Returns the keys that this client held at the last scan and still holds. */
    public ClientKeys of(Client client, long nowNanos) {
        if (nowNanos >= countedNanos + Math.clamp(keys.all().size() * REUSE_NANOS_PER_KEY, SECOND, 15 * SECOND)) {
            count(nowNanos);
        }
        Counted counted = byClient.get(client);
        if (counted == null) {
            return new ClientKeys(List.of(), 0);
        }
        List<ReportedKey> still = counted.keys.stream()
                .filter(then -> keys.token(then.key())
                        == Objects.requireNonNull(then.holder()).fencingToken())
                .map(then -> Objects.requireNonNull(keys.all().get(then.key())))
                .toList();
        return new ClientKeys(still, counted.count - counted.keys.size() + still.size());
    }

    /** Returns the time of the last scan. Keys that were granted after it are missing from the index. */
    public long countedNanos() {
        return countedNanos;
    }

    private void count(long nowNanos) {
        countedNanos = nowNanos;
        byClient = new BoundedMap<>(MAX_CLIENTS, true);
        for (ReportedKey state : keys.all().values()) {
            ObservedHolder holder = state.holder();
            if (holder != null) {
                Counted counted = byClient.computeIfAbsent(holds.clientOf(holder), _ -> new Counted());
                if (counted.count++ < MAX_LISTED) {
                    counted.keys.add(state);
                }
            }
        }
    }
}
