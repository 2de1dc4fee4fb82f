package io.ticketing.app.drills.faults.clients;

import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.protocol.Key;
import io.ticketing.server.relay.RelayedRequest;
import io.ticketing.server.relay.ReplyGate;
import io.ticketing.server.relay.ReplyGate.Refusal;
import io.ticketing.server.relay.ReplyGate.Verdict;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Predicate;

/** Keeps the ordered faults, and decides which event each of them hits. The lock of {@link ClientTraffic} guards it. */
final class FaultDesk {
    /** Above this number, the oldest fault is undone and forgotten. A plan has fewer faults. */
    private static final int MAX_FAULTS = 1_000;

    /** A grant of one of these keys is delayed until the instant at which their previous holder gets its own grant. */
    private record Rendezvous(List<Key> keys, long atNanos) {}

    private final Machine machine;
    private final ClientDirectory directory;
    private final ActivityLedger ledger;
    private final ClientPauses pauses;
    private final ReleaseStalls releaseStalls;
    private final AcquireRefusals refusals = new AcquireRefusals();
    private final SequencedMap<Integer, ArmedFault> faults = new LinkedHashMap<>();
    private final List<ArmedFault> waiting = new ArrayList<>();
    private final List<Rendezvous> rendezvous = new ArrayList<>();
    private int lastId;

    FaultDesk(Machine machine, ClientDirectory directory, ActivityLedger ledger, ClientPauses pauses) {
        this.machine = machine;
        this.directory = directory;
        this.ledger = ledger;
        this.pauses = pauses;
        this.releaseStalls = new ReleaseStalls(machine, directory, pauses);
    }

    int inject(FaultOrder order) {
        if (faults.size() == MAX_FAULTS) {
            undo(faults.firstEntry().getKey());
            faults.pollFirstEntry();
        }
        ArmedFault fault = new ArmedFault(++lastId, order, machine.nanos());
        faults.put(fault.id, fault);
        waiting.add(fault);
        if (order.event().isEmpty()) {
            order.client().ifPresent(client -> startAtOnce(fault, client));
        }
        return fault.id;
    }

    private void startAtOnce(ArmedFault fault, int client) {
        switch (fault.order.fault()) {
            case CUT_CONNECTION -> directory.connectionsOf(client).forEach(connection -> cut(fault, connection));
            case PAUSE ->
                ledger.unreleased()
                        .filter(hold -> hold.connection.belongsTo(client) && hold.isHeldAt(machine.nanos()))
                        .min(Comparator.comparingLong(hold -> hold.leaseEndNanos))
                        .ifPresent(hold -> aimPause(fault, hold, Duration.ZERO));
            case LOSE_REPLY, DELAY_REPLY, END_LEASE, TIME_OUT, BUSY -> {}
        }
    }

    private void cut(ArmedFault fault, TrackedConnection connection) {
        connection.cut(machine.nanos());
        machine.cut(connection.relayed);
        fault.hit(connection, machine.nanos(), machine.nanos());
    }

    void undo(int id) {
        ArmedFault fault = faults.get(id);
        if (fault != null) {
            fault.withdraw();
            waiting.remove(fault);
            releaseStalls.end(fault);
            pauses.resume(fault);
            refusals.end(fault, machine.nanos());
        }
    }

    void undoAll() {
        faults.keySet().forEach(this::undo);
        faults.values().forEach(pauses::resumeAtOnce);
    }

    InjectedFault fault(int id) {
        ArmedFault fault = faults.get(id);
        if (fault == null) {
            throw new IllegalArgumentException("There is no fault " + id + ".");
        }
        return fault.asOf(machine.nanos());
    }

    List<InjectedFault> all(long nowNanos) {
        return faults.values().stream().map(fault -> fault.asOf(nowNanos)).toList();
    }

    /** Decides whether the relay answers an acquire itself. Only the other acquires reach {@link #onAcquire}. */
    Optional<Refusal> screen(TrackedConnection connection, RelayedRequest.Acquire acquire) {
        startedAmong(
                        ClientFault::refusesAcquires,
                        connection,
                        ClientEvent.Kind.ACQUIRE,
                        acquire.keys().keys())
                .ifPresent(fault -> refusals.start(fault, acquire));
        return refusals.refuse(connection, acquire);
    }

    void onAcquire(TrackedConnection connection, List<Key> keys) {
        startedBy(connection, ClientEvent.Kind.ACQUIRE, keys).ifPresent(fault -> cut(fault.about(keys), connection));
    }

    /** Takes the first release of a hold, before the relay forwards it. */
    void onRelease(TrackedConnection connection, Span.Holding hold) {
        startedAmong(ClientFault.PAUSE::equals, connection, ClientEvent.Kind.RELEASE, hold.keys)
                .ifPresent(fault -> releaseStalls.aim(fault, connection, hold, typicalWork(fault, hold)));
    }

    /** Decides about the first answer to a release. A pause has counted that release already. */
    Verdict onReleaseAnswer(TrackedConnection connection, Span.Holding hold, boolean wasReleased) {
        Verdict ofStall = releaseStalls.onAnswer(hold, wasReleased);
        return startedAmong(fault -> fault != ClientFault.PAUSE, connection, ClientEvent.Kind.RELEASE, hold.keys)
                .map(fault -> hitReply(fault.about(hold.keys), connection))
                .orElse(ofStall);
    }

    /**
     * Decides about a grant.
     *
     * @param waitEndNanos when the wait that the client asked for ends
     */
    Verdict onGrant(Span.Holding hold, long waitEndNanos) {
        releaseStalls.onGrant(hold);
        rendezvous.removeIf(meeting -> meeting.atNanos() - hold.grantedNanos <= 0);
        for (Rendezvous meeting : rendezvous) {
            if (!Collections.disjoint(meeting.keys(), hold.keys)) {
                return new ReplyGate.Delay(Duration.ofNanos(meeting.atNanos() - hold.grantedNanos));
            }
        }
        return startedBy(hold.connection, ClientEvent.Kind.GRANT, hold.keys)
                .filter(fault -> !(fault.skipsMarkers() && ledger.markers.includes(hold)))
                .map(fault -> hitGrant(fault, hold, waitEndNanos))
                .orElse(ReplyGate.PASS);
    }

    private Optional<ArmedFault> startedBy(TrackedConnection connection, ClientEvent.Kind kind, List<Key> keys) {
        return startedAmong(fault -> !fault.refusesAcquires(), connection, kind, keys);
    }

    /** Lets these waiting faults count the event. If it starts several, the others take a later event. */
    private Optional<ArmedFault> startedAmong(
            Predicate<ClientFault> chosen, TrackedConnection connection, ClientEvent.Kind kind, List<Key> keys) {
        waiting.removeIf(fault -> !fault.isWaiting());
        Optional<ArmedFault> first = Optional.empty();
        for (ArmedFault fault : waiting) {
            if (chosen.test(fault.order.fault())
                    && fault.isStartedBy(connection, kind, keys)
                    && (first.isEmpty() || first.get().obstacle.isPresent())) {
                first = Optional.of(fault);
            }
        }
        return first;
    }

    private Verdict hitGrant(ArmedFault fault, Span.Holding hold, long waitEndNanos) {
        return switch (fault.order.fault()) {
            case LOSE_REPLY, DELAY_REPLY, CUT_CONNECTION -> hitReply(fault.about(hold.keys), hold.connection);
            case TIME_OUT, BUSY -> ReplyGate.PASS;
            case END_LEASE -> holdBack(fault, hold, waitEndNanos);
            case PAUSE -> {
                double share = fault.order.moment().orElse(FaultTiming.MIDDLE);
                aimPause(fault, hold, FaultTiming.intoWork(share, typicalWork(fault, hold), hold.lease()));
                yield ReplyGate.PASS;
            }
        };
    }

    private Verdict hitReply(ArmedFault fault, TrackedConnection connection) {
        long nowNanos = machine.nanos();
        if (fault.order.fault() == ClientFault.DELAY_REPLY) {
            Duration delay = fault.order.duration().orElse(FaultTiming.DEFAULT_DELAY);
            fault.hit(connection, nowNanos, nowNanos + delay.toNanos());
            return new ReplyGate.Delay(delay);
        }
        fault.hit(connection, nowNanos, nowNanos);
        return fault.order.fault() == ClientFault.LOSE_REPLY ? ReplyGate.DROP : ReplyGate.CUT;
    }

    private Verdict holdBack(ArmedFault fault, Span.Holding hold, long waitEndNanos) {
        if (refusesLease(fault, hold)) {
            return ReplyGate.PASS;
        }
        Duration delay = FaultTiming.holdBack(typicalWork(fault, hold), hold.lease());
        long deliveryNanos = hold.grantedNanos + delay.toNanos();
        if (deliveryNanos - waitEndNanos > FaultTiming.CLIENT_GRACE.toNanos()) {
            fault.obstacle = Optional.of(AppProblem.of("client.gives.up", Formats.duration(hold.lease())));
            return ReplyGate.PASS;
        }
        rendezvous.add(new Rendezvous(hold.keys, deliveryNanos));
        fault.hit(hold, hold.grantedNanos, hold.leaseEndNanos + FaultTiming.HANDOVER.toNanos());
        return new ReplyGate.Delay(delay);
    }

    private void aimPause(ArmedFault fault, Span.Holding hold, Duration delay) {
        if (fault.order.duration().isPresent() || !refusesLease(fault, hold)) {
            pauses.aim(fault, hold, delay);
        }
    }

    private static boolean refusesLease(ArmedFault fault, Span.Holding hold) {
        boolean tooLong = hold.lease().compareTo(ClientFault.MAX_LEASE) > 0;
        if (tooLong) {
            fault.obstacle = Optional.of(AppProblem.of(
                    "client.lease.long", Formats.duration(hold.lease()), Formats.duration(ClientFault.MAX_LEASE)));
        }
        return tooLong;
    }

    /** Without any release of the keys that the fault names, the client's other work counts, or else that of the others. */
    private Optional<Duration> typicalWork(ArmedFault fault, Span.Holding hold) {
        return fault.order
                .event()
                .flatMap(ClientEvent::keys)
                .flatMap(ledger::typicalWork)
                .or(() -> hold.connection.client.flatMap(TrackedClient::typicalWork))
                .or(() -> directory.clients().stream()
                        .flatMap(client -> client.typicalWork().stream())
                        .findFirst());
    }
}
