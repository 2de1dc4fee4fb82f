package io.ticketing.app.learn.classroom;

import io.ticketing.app.operations.state.clients.ClientId;
import io.ticketing.observer.ObservedEvent;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.observer.ReportedKey;
import io.ticketing.observer.Signal;
import io.ticketing.protocol.Key;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the learners at a classroom server by observing that server's events. This class is thread-safe.
 *
 * <p>The protocol carries no user names. A client is recognised by the upper 32 bits of its owner ids, which are the
 * same on all its connections. To announce its learner, it releases the key {@code learner:ID} with one of its owner
 * ids in place of the token. The web page gives out the {@code ID}. A client that has not been to the page can acquire
 * {@code name:NAME} instead, but that uses up a fencing token.
 */
public final class ClassRoster {
    /** The key that the learners contend for. */
    public static final Key KEY = Key.of("printer");

    static final int WAIT_SECONDS = 3_600;
    static final int LEASE_SECONDS = 60;
    static final String ID_PREFIX = "learner:";

    private static final String NAME_PREFIX = "name:";
    private static final String UNNAMED = "?";
    private static final int MAX_CLIENTS = 4_096;

    private final LearnerNames names = new LearnerNames();
    private final Map<String, String> namesById = new HashMap<>();
    private final Map<String, Announcement> announcementsByName = new LinkedHashMap<>();
    private final SequencedMap<Long, String> namesByClient = new LinkedHashMap<>();
    private final Set<Long> forceReleasedTokens = new HashSet<>();
    private @Nullable ReportedKey contended;

    /** A name that a client on this host has announced with {@code name:NAME}. */
    private record Announcement(String wanted, String host) {}

    /** Adds a learner, and returns the unique name under which the learner is shown, or empty if the class is full. */
    synchronized Optional<String> join(String id, String wanted) {
        Optional<String> name = names.add(wanted);
        name.ifPresent(unique -> namesById.put(id, unique));
        return name;
    }

    /** Records that the client with this owner id belongs to the named learner. */
    synchronized void assign(long owner, String name) {
        namesByClient.putLast(clientOf(owner), name);
        if (namesByClient.size() > MAX_CLIENTS) {
            namesByClient.pollFirstEntry();
        }
    }

    /** Records that the teacher has released this grant. The lock server does not tell its holder. */
    public synchronized void recordForceRelease(long fencingToken) {
        forceReleasedTokens.add(fencingToken);
    }

    synchronized boolean wasForceReleased(long fencingToken) {
        return forceReleasedTokens.contains(fencingToken);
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
            batch.events().forEach(this::identifyClient);
        }
    }

    private void updateContendedKey(ReportedKey key) {
        if (key.key().equals(KEY)) {
            contended = key;
        }
    }

    private void identifyClient(ReportedEvent event) {
        String key = event.keys().isEmpty() ? "" : event.keys().getFirst().text();
        if (key.startsWith(ID_PREFIX)) {
            Optional.ofNullable(namesById.get(key.substring(ID_PREFIX.length())))
                    .ifPresent(name -> assign(event.fencingToken(), name));
        } else if (event.kind() == ObservedEvent.Kind.ACQUIRE_REQUESTED && key.startsWith(NAME_PREFIX)) {
            LearnerNames.parse(key.substring(NAME_PREFIX.length()).replace('_', ' '))
                    .flatMap(wanted -> nameFor(new Announcement(wanted, ClientId.hostOf(event.address()))))
                    .ifPresent(name -> assign(event.owner(), name));
        }
    }

    /** An idle learner who announces the same name from the same host has only started the program again. */
    private Optional<String> nameFor(Announcement announcement) {
        Optional<String> name = idle().stream()
                .filter(idle -> announcement.equals(announcementsByName.get(idle)))
                .findFirst()
                .or(() -> names.add(announcement.wanted()));
        name.ifPresent(unique -> announcementsByName.put(unique, announcement));
        return name;
    }

    /** Returns the state at this monotonic instant. A client without a name is shown as a question mark. */
    public synchronized ClassState state(long nowNanos) {
        return new ClassState(holder().map(holder -> describe(holder, nowNanos)), waiters(), idle());
    }

    private ClassState.Holder describe(ObservedHolder holder, long nowNanos) {
        long leaseSeconds = TimeUnit.MILLISECONDS.toSeconds(holder.leaseMillis());
        long leftSeconds = Math.ceilDiv(holder.leaseEndsNanos() - nowNanos, TimeUnit.SECONDS.toNanos(1));
        return new ClassState.Holder(
                nameOf(holder.owner()), holder.fencingToken(), leaseSeconds, Math.clamp(leftSeconds, 0, leaseSeconds));
    }

    private Optional<ObservedHolder> holder() {
        return Optional.ofNullable(contended).map(ReportedKey::holder);
    }

    private List<String> waiters() {
        return contended == null
                ? List.of()
                : contended.queue().stream()
                        .map(waiter -> nameOf(waiter.owner()))
                        .toList();
    }

    private List<String> idle() {
        Set<String> active = new HashSet<>(waiters());
        holder().ifPresent(holder -> active.add(nameOf(holder.owner())));
        return names.stream().filter(name -> !active.contains(name)).toList();
    }

    private String nameOf(long owner) {
        return namesByClient.getOrDefault(clientOf(owner), UNNAMED);
    }

    private static long clientOf(long owner) {
        return owner >>> Integer.SIZE;
    }
}
