package io.ticketing.app.operations.state;

import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.observer.proto.Welcome;
import java.util.concurrent.TimeUnit;

/**
 * What an observed server has reported about itself. Instants use the local monotonic clock.
 *
 * @param roundTripNanos the round-trip time, or 0 until it has been measured
 * @param wallOffsetMillis the server's wall clock minus the local wall clock
 * @param keysInAll the number of keys on the server, before any filter
 * @param statisticsNanos when the server made the newest statistics, or 0 before the first report
 * @param asOfNanos when the server made the newest frame, or 0 before the first frame
 * @param eventReach how far the events have arrived
 */
public record ServerFacts(
        Welcome welcome,
        NodeFigures figures,
        long roundTripNanos,
        long wallOffsetMillis,
        int keysInAll,
        Rates rates,
        long statisticsNanos,
        long asOfNanos,
        EventReach eventReach) {
    /** Even a busy server's thread for the locks answers several times in this time. */
    private static final long HUNG_MILLIS = 5_000;

    /** The value before the server has reported anything. */
    public static final ServerFacts NONE = new ServerFacts(
            Welcome.getDefaultInstance(), NodeFigures.getDefaultInstance(), 0, 0, 0, Rates.NONE, 0, 0, EventReach.NONE);

    /** Returns the rate of state changes over about the last second. */
    public double changesPerSecond() {
        return rates.changesPerSecond();
    }

    /** Returns the rate of acquires and releases over about the last second. */
    public double operationsPerSecond() {
        return rates.operationsPerSecond();
    }

    /** Returns when the process that sent the statistics was started. */
    public long startNanos() {
        return statisticsNanos - TimeUnit.MILLISECONDS.toNanos(figures.getUptimeMillis());
    }

    /** Returns whether events are known to be on their way that are well before the newest frame. */
    boolean areEventsLate() {
        return welcome.getHeartbeatMillis() > 0
                && asOfNanos - eventReach.untilNanos().orElse(asOfNanos) > EventReach.IN_STEP_NANOS;
    }

    /** Returns whether the server's welcome has told of a thread for the locks that hangs, and no statistics have come since. */
    public boolean hasHungLoop() {
        return welcome.getLoopSilenceMillis() >= HUNG_MILLIS
                && figures.getClock().getWallMillis() < welcome.getClock().getWallMillis();
    }

    /** Returns whether the server has ever sent a welcome message. */
    public boolean isWelcomed() {
        return !welcome.getServerId().isEmpty();
    }

    /**
     * Returns a copy with the welcome message of a new connection. The rates are reset, but the old statistics stay as
     * the last known values.
     */
    ServerFacts withWelcome(Welcome said) {
        return new ServerFacts(
                said,
                figures,
                roundTripNanos,
                wallOffsetMillis,
                keysInAll,
                Rates.NONE,
                statisticsNanos,
                asOfNanos,
                eventReach);
    }

    ServerFacts withFigures(NodeFigures said, long nowNanos) {
        return new ServerFacts(
                welcome,
                said,
                roundTripNanos,
                wallOffsetMillis,
                keysInAll,
                rates.after(said),
                nowNanos,
                nowNanos,
                eventReach);
    }

    /** A pong that has waited behind a backlog shows only that the server answered after the ping was sent. */
    ServerFacts withRoundTrip(long tripNanos, long offsetMillis, long nowNanos) {
        long heardNanos = asOfNanos == 0 ? nowNanos - tripNanos : Math.max(asOfNanos, nowNanos - tripNanos);
        return new ServerFacts(
                welcome, figures, tripNanos, offsetMillis, keysInAll, rates, statisticsNanos, heardNanos, eventReach);
    }

    ServerFacts withKeys(int inAll, long nowNanos) {
        return new ServerFacts(
                welcome,
                figures,
                roundTripNanos,
                wallOffsetMillis,
                inAll,
                rates,
                statisticsNanos,
                nowNanos,
                eventReach);
    }

    ServerFacts withEventReach(EventReach next) {
        return new ServerFacts(
                welcome, figures, roundTripNanos, wallOffsetMillis, keysInAll, rates, statisticsNanos, asOfNanos, next);
    }
}
