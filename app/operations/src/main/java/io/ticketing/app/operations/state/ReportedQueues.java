package io.ticketing.app.operations.state;

import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The queues as the server reports them, and those that have just vanished although their key's holder stayed. A leader
 * that steps down empties its queues in that way. This class is not thread-safe.
 */
final class ReportedQueues {
    /** A leader that steps down may report its emptied queues up to this long before it reports its new role. */
    private static final long STEP_DOWN_NANOS = TimeUnit.MILLISECONDS.toNanos(600);

    private final Map<Key, ReportedKey> contended = new HashMap<>();

    /** The oldest entry comes first. */
    private final Map<Key, Emptied> emptied = new LinkedHashMap<>();

    private record Emptied(ReportedKey before, ReportedKey now, long atNanos) {}

    void apply(Changes changes, long nowNanos) {
        if (changes.replaceAll()) {
            Set<Key> remaining = changes.keys().stream()
                    .map(ReportedKey::key)
                    .filter(key -> contended.containsKey(key) || emptied.containsKey(key))
                    .collect(Collectors.toSet());
            contended.keySet().retainAll(remaining);
            emptied.keySet().retainAll(remaining);
        }
        changes.keys().forEach(key -> apply(key, nowNanos));
        changes.gone().forEach(contended::remove);
        changes.gone().forEach(emptied::remove);
    }

    private void apply(ReportedKey key, long nowNanos) {
        ReportedKey before = key.waiters() > 0 ? contended.put(key.key(), key) : contended.remove(key.key());
        Emptied earlier = emptied.remove(key.key());
        if (key.waiters() == 0 && before != null && hasSameHolder(before, key)) {
            emptied.put(key.key(), new Emptied(before, key, nowNanos));
        } else if (key.waiters() == 0 && earlier != null && hasSameHolder(earlier.before(), key)) {
            emptied.put(key.key(), new Emptied(earlier.before(), key, earlier.atNanos()));
        }
    }

    private static boolean hasSameHolder(ReportedKey one, ReportedKey other) {
        ObservedHolder first = one.holder();
        ObservedHolder second = other.holder();
        return first != null && second != null && first.fencingToken() == second.fencingToken();
    }

    /** Forgets the emptied queues after which no leader has stepped down. Call it only while requests are served. */
    void forgetEmptied(long nowNanos) {
        Iterator<Emptied> oldestFirst = emptied.values().iterator();
        while (oldestFirst.hasNext() && nowNanos - oldestFirst.next().atNanos() > STEP_DOWN_NANOS) {
            oldestFirst.remove();
        }
    }

    Set<Key> emptiedKeys() {
        return emptied.keySet();
    }

    /** Returns the server's last report of a key that has waiters or has just had some. */
    Optional<ReportedKey> get(Key key) {
        Emptied lost = emptied.get(key);
        return Optional.ofNullable(lost == null ? contended.get(key) : lost.now());
    }

    /** Returns the keys that have waiters or have just had some, each with its last queue. */
    Stream<ReportedKey> lastQueues() {
        return Stream.concat(
                contended.values().stream(), emptied.values().stream().map(Emptied::before));
    }

    ReportedKey withLastQueue(ReportedKey key) {
        Emptied lost = emptied.get(key.key());
        return lost == null
                ? key
                : key.withWaiters(
                        lost.before().waiters(),
                        lost.before().oldestWaiterSinceNanos(),
                        lost.before().queue());
    }
}
