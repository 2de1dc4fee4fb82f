package io.ticketing.app.state;

import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.observer.proto.Welcome;

/**
 * What an observed server said of itself. Instants are of the local monotonic clock.
 *
 * @param roundTripNanos 0 while not measured
 * @param wallOffsetMillis the server's wall clock minus ours
 * @param keysInAll at the server, before any filter
 * @param figuresNanos when the newest figures came; 0 before the first
 * @param asOfNanos when the newest frame came; 0 before the first
 */
public record ServerFacts(
        Welcome welcome,
        NodeFigures figures,
        long roundTripNanos,
        long wallOffsetMillis,
        int keysInAll,
        Rates rates,
        long figuresNanos,
        long asOfNanos) {
    /** Nothing said yet. */
    public static final ServerFacts NONE =
            new ServerFacts(Welcome.getDefaultInstance(), NodeFigures.getDefaultInstance(), 0, 0, 0, Rates.NONE, 0, 0);

    /** State changes, over the last second or so. */
    public double changesPerSecond() {
        return rates.changesPerSecond();
    }

    /** Acquires and releases, over the last second or so. */
    public double operationsPerSecond() {
        return rates.operationsPerSecond();
    }

    /** Whether it has welcomed us at all. */
    public boolean isWelcomed() {
        return !welcome.getServerId().isEmpty();
    }

    /** Figures of an earlier connection say nothing of this one, but stay to be shown as what was known last. */
    ServerFacts withWelcome(Welcome said) {
        return new ServerFacts(
                said, figures, roundTripNanos, wallOffsetMillis, keysInAll, Rates.NONE, figuresNanos, asOfNanos);
    }

    ServerFacts withFigures(NodeFigures said, long nowNanos) {
        return new ServerFacts(
                welcome, said, roundTripNanos, wallOffsetMillis, keysInAll, rates.after(said), nowNanos, nowNanos);
    }

    ServerFacts withRoundTrip(long tripNanos, long offsetMillis, long nowNanos) {
        return new ServerFacts(welcome, figures, tripNanos, offsetMillis, keysInAll, rates, figuresNanos, nowNanos);
    }

    ServerFacts withKeys(int inAll, long nowNanos) {
        return new ServerFacts(
                welcome, figures, roundTripNanos, wallOffsetMillis, inAll, rates, figuresNanos, nowNanos);
    }
}
