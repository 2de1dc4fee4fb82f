package io.ticketing.observer;

import io.ticketing.problem.ProblemDecoder;
import java.util.List;

/**
 * Converts between the current notifications of an observer session ({@link Signal}) and their older form
 * ({@link ObserverSignal}), whose records are frozen as version 0.1.0 released them. The frozen records serve programs
 * that were written against that version, and recordings in format 1. This class is thread-safe.
 */
public final class ReleasedTypes {
    private ReleasedTypes() {}

    /**
     * Converts a notification to the record type of version 0.1.0. An error becomes its English message, and newer
     * fields are dropped.
     */
    public static ObserverSignal toReleased(Signal signal) {
        return switch (signal.kind()) {
            case CONNECTING -> {
                var connecting = (Signal.Connecting) signal;
                yield new ObserverSignal.Connecting(connecting.address(), connecting.attempt());
            }
            case CONNECTED -> {
                var connected = (Signal.Connected) signal;
                yield new ObserverSignal.Connected(connected.address(), connected.welcome());
            }
            case REFUSED -> {
                var refused = (Signal.Refused) signal;
                yield new ObserverSignal.Refused(refused.address(), refused.problem());
            }
            case SILENT -> {
                var silent = (Signal.Silent) signal;
                yield new ObserverSignal.Silent(silent.lastFrameNanos());
            }
            case LOST -> {
                var lost = (Signal.Lost) signal;
                yield new ObserverSignal.Lost(lost.address(), lost.problem(), lost.nextTryNanos());
            }
            case SNAPSHOT -> {
                var snapshot = (Signal.Snapshot) signal;
                yield new ObserverSignal.Snapshot(
                        snapshot.keys().stream().map(ReleasedTypes::toReleased).toList(),
                        snapshot.keysInAll(),
                        snapshot.asOfNanos());
            }
            case DELTA -> {
                var delta = (Signal.Delta) signal;
                yield new ObserverSignal.Delta(
                        delta.changed().stream().map(ReleasedTypes::toReleased).toList(),
                        delta.gone(),
                        delta.keysInAll(),
                        delta.changes(),
                        delta.asOfNanos());
            }
            case EVENTS -> {
                var events = (Signal.Events) signal;
                yield new ObserverSignal.Events(
                        events.events().stream().map(ReleasedTypes::toReleased).toList(), events.missed());
            }
            case FIGURES -> {
                var figures = (Signal.Figures) signal;
                yield new ObserverSignal.Figures(figures.figures(), figures.asOfNanos());
            }
            case ROUND_TRIP -> {
                var trip = (Signal.RoundTrip) signal;
                yield new ObserverSignal.RoundTrip(trip.roundTripNanos(), trip.wallOffsetMillis());
            }
            case HEARD -> new ObserverSignal.Heard();
        };
    }

    /** Converts a key to the record type of version 0.1.0, which drops the fields that were added later. */
    public static ObservedKey toReleased(ReportedKey key) {
        return new ObservedKey(
                key.key(),
                key.holding(),
                key.holder() == null ? null : toReleased(key.holder()),
                key.waiters(),
                key.oldestWaiterSinceNanos(),
                key.changedNanos(),
                key.lastRow(),
                key.queue().isEmpty()
                        ? List.of()
                        : key.queue().stream().map(ReleasedTypes::withoutName).toList(),
                key.setKeys());
    }

    /** Programs that use these types take an address without a connection for a holder that is gone. */
    private static ObservedHolder toReleased(ObservedHolder holder) {
        boolean isInherited = holder.presence() == ObservedHolder.Presence.NOT_SEEN;
        return new ObservedHolder(
                holder.fencingToken(),
                holder.owner(),
                holder.openConnection(),
                isInherited ? "" : ClientAddress.withoutName(holder.address()).intern(),
                holder.leaseMillis(),
                holder.leaseEndsNanos(),
                holder.grantedNanos(),
                holder.wire());
    }

    private static ObservedWaiter withoutName(ObservedWaiter waiter) {
        return new ObservedWaiter(
                waiter.owner(),
                waiter.connection(),
                ClientAddress.withoutName(waiter.address()),
                waiter.queuedNanos(),
                waiter.waitEndsNanos(),
                waiter.leaseMillis(),
                waiter.setKeys(),
                waiter.wire());
    }

    static ObservedEvent toReleased(ReportedEvent event) {
        return new ObservedEvent(
                event.sequence(),
                event.kind(),
                event.row(),
                event.cause(),
                event.atNanos(),
                event.wallMillis(),
                event.keys(),
                event.owner(),
                event.fencingToken(),
                event.previousToken(),
                event.connection(),
                ClientAddress.withoutName(event.address()),
                event.waitSeconds(),
                event.leaseSeconds(),
                event.waitedMillis(),
                event.heldMillis(),
                event.queuePosition(),
                event.currentToken(),
                event.currentOwner(),
                event.wire());
    }

    /**
     * Converts a notification from the record type of version 0.1.0 to the current type.
     *
     * @param problems finds the error code and arguments for each English error message
     */
    public static Signal fromReleased(ObserverSignal signal, ProblemDecoder problems) {
        return switch (signal.kind()) {
            case CONNECTING -> {
                var connecting = (ObserverSignal.Connecting) signal;
                yield new Signal.Connecting(connecting.address(), connecting.attempt());
            }
            case CONNECTED -> {
                var connected = (ObserverSignal.Connected) signal;
                yield new Signal.Connected(connected.address(), connected.welcome());
            }
            case REFUSED -> {
                var refused = (ObserverSignal.Refused) signal;
                yield new Signal.Refused(refused.address(), problems.fromSentence(refused.sentence()));
            }
            case SILENT -> {
                var silent = (ObserverSignal.Silent) signal;
                yield new Signal.Silent(silent.lastFrameNanos());
            }
            case LOST -> {
                var lost = (ObserverSignal.Lost) signal;
                yield new Signal.Lost(lost.address(), problems.fromSentence(lost.reason()), lost.nextTryNanos());
            }
            case SNAPSHOT -> {
                var snapshot = (ObserverSignal.Snapshot) signal;
                yield new Signal.Snapshot(
                        snapshot.keys().stream()
                                .map(ReleasedTypes::fromReleased)
                                .toList(),
                        snapshot.keysInAll(),
                        snapshot.asOfNanos());
            }
            case DELTA -> {
                var delta = (ObserverSignal.Delta) signal;
                yield new Signal.Delta(
                        delta.changed().stream()
                                .map(ReleasedTypes::fromReleased)
                                .toList(),
                        delta.gone(),
                        delta.keysInAll(),
                        delta.changes(),
                        delta.asOfNanos());
            }
            case EVENTS -> {
                var events = (ObserverSignal.Events) signal;
                yield new Signal.Events(
                        events.events().stream()
                                .map(ReleasedTypes::fromReleased)
                                .toList(),
                        events.missed());
            }
            case FIGURES -> {
                var figures = (ObserverSignal.Figures) signal;
                yield new Signal.Figures(figures.figures(), figures.asOfNanos());
            }
            case ROUND_TRIP -> {
                var trip = (ObserverSignal.RoundTrip) signal;
                yield new Signal.RoundTrip(trip.roundTripNanos(), trip.wallOffsetMillis());
            }
            case HEARD -> new Signal.Heard();
        };
    }

    private static ReportedKey fromReleased(ObservedKey key) {
        return new ReportedKey(
                key.key(),
                key.holding(),
                key.holder(),
                key.waiters(),
                key.oldestWaiterSinceNanos(),
                key.changedNanos(),
                key.lastRow(),
                key.queue(),
                key.setKeys());
    }

    private static ReportedEvent fromReleased(ObservedEvent event) {
        return new ReportedEvent(
                event.sequence(),
                event.kind(),
                event.row(),
                event.cause(),
                event.atNanos(),
                event.wallMillis(),
                event.keys(),
                event.owner(),
                event.fencingToken(),
                event.previousToken(),
                event.connection(),
                event.address(),
                event.waitSeconds(),
                event.leaseSeconds(),
                event.waitedMillis(),
                event.heldMillis(),
                event.queuePosition(),
                event.currentToken(),
                event.currentOwner(),
                event.wire());
    }
}
