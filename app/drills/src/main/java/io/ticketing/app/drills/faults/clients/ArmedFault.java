package io.ticketing.app.drills.faults.clients;

import io.ticketing.app.drills.faults.clients.InjectedFault.State;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.Key;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;

/** The changing state of one ordered fault. The lock of {@link ClientTraffic} guards it. */
final class ArmedFault {
    /** A refusal of all acquires may hit any number of keys. So many are enough to tell their patterns. */
    private static final int MAX_KEYS = 2_000;

    final int id;
    final FaultOrder order;

    /** Whether a pause has chosen its hold, and waits for its moment in the work. */
    boolean aiming;
    /** The processes that this fault keeps paused. */
    Optional<PausedWork> paused = Optional.empty();

    /** Whether it stalls a client after its release, and so does not know its end yet. */
    boolean isStalling;

    Optional<InjectedFault.AfterRelease> afterRelease = Optional.empty();
    Optional<Problem> obstacle = Optional.empty();

    private final long orderedNanos;
    private final ClientEvent event;
    private final EventCounter counter;
    private Optional<TrackedConnection> victim = Optional.empty();
    private OptionalLong startNanos = OptionalLong.empty();
    private final Set<Key> keys = new LinkedHashSet<>();
    private OptionalLong token = OptionalLong.empty();
    private long endNanos;
    private boolean withdrawn;

    ArmedFault(int id, FaultOrder order, long orderedNanos) {
        this.id = id;
        this.order = order;
        this.orderedNanos = orderedNanos;
        this.event = order.event()
                .orElse(order.fault().refusesAcquires() ? ClientEvent.NEXT_ACQUIRE : ClientEvent.NEXT_GRANT);
        this.counter = new EventCounter(event);
    }

    boolean isWaiting() {
        return startNanos.isEmpty() && !withdrawn;
    }

    /** Counts the event, and returns whether the fault should try to hit it. */
    boolean isStartedBy(TrackedConnection connection, ClientEvent.Kind kind, List<Key> affected) {
        return isWaiting()
                && !aiming
                && order.fault().canStartOn(kind)
                && covers(connection, kind, affected)
                && counter.count(kind, affected);
    }

    /** Returns whether the order is about this client and this event. */
    boolean covers(TrackedConnection connection, ClientEvent.Kind kind, List<Key> affected) {
        return order.client().stream().allMatch(connection::belongsTo) && event.matches(kind, affected);
    }

    /** Returns those of these keys that the order names, or all if it names none. */
    List<Key> namedAmong(List<Key> affected) {
        return affected.stream()
                .filter(key -> event.matches(event.kind(), List.of(key)))
                .toList();
    }

    /** The end of a marker's lease does no harm, so a fault that has the choice waits for a lock. */
    boolean skipsMarkers() {
        return (order.fault() == ClientFault.PAUSE || order.fault() == ClientFault.END_LEASE)
                && order.client().isEmpty()
                && event.keys().isEmpty();
    }

    /** Notes that the fault hits a request for these keys. */
    ArmedFault about(List<Key> affected) {
        if (keys.size() < MAX_KEYS) {
            keys.addAll(affected);
        }
        return this;
    }

    void hit(Span.Holding hold, long fromNanos, long untilNanos) {
        token = OptionalLong.of(hold.token);
        about(hold.keys).hit(hold.connection, fromNanos, untilNanos);
    }

    void hit(TrackedConnection connection, long fromNanos, long untilNanos) {
        victim = Optional.of(connection);
        start(fromNanos, untilNanos);
    }

    void start(long fromNanos, long untilNanos) {
        startNanos = OptionalLong.of(fromNanos);
        endNanos = untilNanos;
        obstacle = Optional.empty();
    }

    void endAt(long atNanos) {
        endNanos = atNanos;
    }

    void lastAtLeastUntil(long atNanos) {
        endNanos = Instants.later(endNanos, atNanos);
    }

    void endBy(long atNanos) {
        endNanos = Instants.earlier(endNanos, atNanos);
    }

    void withdraw() {
        withdrawn = startNanos.isEmpty();
    }

    InjectedFault asOf(long nowNanos) {
        State state = stateAt(nowNanos);
        OptionalInt client = victim.map(TrackedConnection::clientId).orElse(order.client());
        OptionalLong end = state == State.OVER ? OptionalLong.of(endNanos) : OptionalLong.empty();
        return new InjectedFault(
                id,
                order,
                state,
                client,
                orderedNanos,
                startNanos,
                end,
                obstacle,
                List.copyOf(keys),
                token,
                afterRelease);
    }

    private State stateAt(long nowNanos) {
        if (startNanos.isEmpty()) {
            return withdrawn ? State.NOT_EXERCISED : State.WAITING;
        }
        return isStalling || paused.isPresent() || endNanos - nowNanos > 0 ? State.ACTIVE : State.OVER;
    }
}
