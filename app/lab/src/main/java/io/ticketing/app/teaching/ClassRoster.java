package io.ticketing.app.teaching;

import io.ticketing.app.scene.ScenarioKey;
import io.ticketing.observer.ObservedEvent;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.observer.ReportedKey;
import io.ticketing.observer.Signal;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeyText;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the learners at a classroom server by observing that server's events. The protocol carries no user names, so a
 * learner registers one by acquiring the key {@code name:NAME}. Other requests are matched to that name by the upper 32
 * bits of the owner id, which a client keeps for all its requests. This class is thread-safe.
 */
public final class ClassRoster {
    /** The key that the learners contend for. */
    public static final Key KEY = Key.of("printer");

    private static final String NAME_PREFIX = "name:";
    private static final int MAX_NAMES = 256;

    private final SequencedMap<Long, String> names = new LinkedHashMap<>();
    private final long startNanos;
    private @Nullable ReportedKey contended;

    /** Creates the roster of a class that starts at this monotonic instant. */
    public ClassRoster(long startNanos) {
        this.startNanos = startNanos;
    }

    /**
     * Returns the Python one-liner that asks for a name, queues for the key, and releases the key when Enter is
     * pressed.
     */
    public static String joinLine(HostPort server) {
        return String.join(
                "; ",
                "from saro_ticketing import TicketBroker",
                "b = TicketBroker.connect('" + server + "')",
                "n = '_'.join(input('Name: ').split())[:20]",
                "b.acquire_sync('" + NAME_PREFIX + "' + n, 10, 1).close()",
                "t = b.acquire_sync('" + KEY.text() + "', 3600, 60)",
                "_ = input(t)",
                "print(t.release_sync())");
    }

    /**
     * Processes an update from the server. The connection that delivers it must be subscribed to all events and to the
     * queue of {@link #KEY}.
     */
    public synchronized void onSignal(Signal signal) {
        if (signal instanceof Signal.Snapshot snapshot) {
            contended = null;
            snapshot.keys().forEach(this::updateContendedKey);
        } else if (signal instanceof Signal.Delta delta) {
            delta.changed().forEach(this::updateContendedKey);
            if (delta.gone().contains(KEY)) {
                contended = null;
            }
        } else if (signal instanceof Signal.Events batch) {
            batch.events().stream()
                    .filter(event -> event.kind() == ObservedEvent.Kind.ACQUIRE_REQUESTED)
                    .forEach(this::learnName);
        }
    }

    private void updateContendedKey(ReportedKey key) {
        if (key.key().equals(KEY)) {
            contended = key;
        }
    }

    private void learnName(ReportedEvent request) {
        String key = KeyText.escaped(request.keys().getFirst());
        if (key.startsWith(NAME_PREFIX) && !key.equals(NAME_PREFIX)) {
            names.putLast(
                    request.owner() >>> Integer.SIZE,
                    key.substring(NAME_PREFIX.length()).replace('_', ' '));
            if (names.size() > MAX_NAMES) {
                names.pollFirstEntry();
            }
        }
    }

    /**
     * Returns what the classroom's picture shows at this monotonic instant: the contended key and the learners. A
     * client without a name is shown as a question mark.
     */
    public synchronized StageState stage(long nowNanos) {
        ScenarioKey key = contended == null ? ScenarioKey.unheld(KEY, List.of()) : keyState(contended, nowNanos);
        List<Person> people =
                names.values().stream().distinct().map(Person::named).toList();
        return new StageState(nowNanos - startNanos, key, List.of(), people, Optional.empty());
    }

    private ScenarioKey keyState(ReportedKey key, long nowNanos) {
        List<String> waiters =
                key.queue().stream().map(waiter -> nameOf(waiter.owner())).toList();
        ObservedHolder holder = key.holder();
        if (holder == null) {
            return ScenarioKey.unheld(KEY, waiters);
        }
        long lease = TimeUnit.MILLISECONDS.toNanos(holder.leaseMillis());
        long left = Math.clamp(holder.leaseEndsNanos() - nowNanos, 0, lease);
        return new ScenarioKey(
                KEY, nameOf(holder.owner()), holder.fencingToken(), lease, left, key.isExpiredAt(nowNanos), waiters);
    }

    private String nameOf(long owner) {
        return names.getOrDefault(owner >>> Integer.SIZE, "?");
    }
}
