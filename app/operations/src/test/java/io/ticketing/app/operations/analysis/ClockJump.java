package io.ticketing.app.operations.analysis;

import io.ticketing.observer.ReportedEvent;

/** Produces the events of a server whose wall clock has jumped. */
final class ClockJump {
    private static final long HOUR_MILLIS = 3_600_000;

    private ClockJump() {}

    static ReportedEvent byAnHour(ReportedEvent event) {
        return new ReportedEvent(
                event.sequence(),
                event.kind(),
                event.row(),
                event.cause(),
                event.atNanos(),
                event.wallMillis() + HOUR_MILLIS,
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
