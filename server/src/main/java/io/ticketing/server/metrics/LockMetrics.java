package io.ticketing.server.metrics;

import static io.ticketing.server.metrics.MetricsBuilder.by;

import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.ticketing.protocol.MatrixRow;
import io.ticketing.protocol.WireVersion;
import io.ticketing.server.lock.Effect;
import io.ticketing.server.lock.LockState;
import io.ticketing.server.loop.ConnectionInfo;
import io.ticketing.server.loop.EnumCounts;
import io.ticketing.server.loop.FrontEndCounters;
import io.ticketing.server.loop.LockWatcher;
import io.ticketing.server.observer.StatisticsSource;
import io.ticketing.wire.KeepAliveProbe;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Collects the metrics of locks and clients: the outcomes of requests and their durations. Use it only on the lock
 * table's thread.
 */
final class LockMetrics implements LockWatcher {
    private static final List<MatrixRow> REFUSING =
            List.of(MatrixRow.A3, MatrixRow.A4, MatrixRow.A5, MatrixRow.R3, MatrixRow.R4);

    private final StatisticsSource figures;
    private final EnumCounts<GrantCause> grants = new EnumCounts<>(GrantCause.class);
    private final EnumCounts<MatrixRow> refusals = new EnumCounts<>(MatrixRow.class);
    private final EnumCounts<Effect.Limit> busy = new EnumCounts<>(Effect.Limit.class);
    private final EnumCounts<WireVersion> connections = new EnumCounts<>(WireVersion.class);
    private long handOvers;
    private long releases;
    private long expiries;
    private final DurationHistogram answering = new DurationHistogram(
            1, 10, 100, 500, 1_000, 2_500, 5_000, 10_000, 25_000, 50_000, 100_000, 250_000, 1_000_000);
    private final DurationHistogram waiting = LockDurations.buckets();
    private final DurationHistogram holding = LockDurations.buckets();

    /** Why a key was granted. */
    enum GrantCause {
        /** The key was free (case A1 in {@code docs/matrix.md}). */
        FREE,
        /** The previous lease had expired (case A2 in {@code docs/matrix.md}). */
        TAKEOVER,
        /** A waiter got the key when the holder released it (case A4 in {@code docs/matrix.md}). */
        RELEASE,
        /** A waiter got the key when the holder's lease expired (case A4 in {@code docs/matrix.md}). */
        EXPIRY,
        /**
         * A waiter got the key because an earlier waiter timed out or a connection closed (case A4 in
         * {@code docs/matrix.md}).
         */
        OTHER
    }

    LockMetrics(StatisticsSource figures) {
        this.figures = figures;
    }

    @Override
    public void onEffect(Effect effect, long nowNanos) {
        switch (effect) {
            case Effect.Granted granted -> granted(granted, nowNanos);
            case Effect.TimedOut timedOut -> timedOut(timedOut, nowNanos);
            case Effect.Released released -> released(released, nowNanos);
            case Effect.Busy refused -> {
                busy.add(refused.limit(), 1);
                refused(refused, nowNanos);
            }
            case Effect.NotCurrent probe when probe.fencingToken() == KeepAliveProbe.TOKEN -> {}
            case Effect.NotCurrent refused -> refused(refused, nowNanos);
            case Effect.OtherKeySet refused -> refused(refused, nowNanos);
            case Effect.Expired _ -> expiries++;
            case Effect.Queued _, Effect.Lapsed _, Effect.WaiterDropped _, Effect.GrantReturned _ -> {}
        }
    }

    private void granted(Effect.Granted granted, long atNanos) {
        grants.add(causeOf(granted), 1);
        if (granted.row() == MatrixRow.A4) {
            handOvers++;
            waiting.add(granted.waitedNanos());
        } else {
            answered(atNanos);
        }
    }

    private static GrantCause causeOf(Effect.Granted granted) {
        MatrixRow cause = granted.cause();
        return switch (cause == null ? granted.row() : cause) {
            case A1 -> GrantCause.FREE;
            case A2 -> GrantCause.TAKEOVER;
            case R1 -> GrantCause.RELEASE;
            case EXPIRY -> GrantCause.EXPIRY;
            case A3, A4, A5, R2, R3, R4, DISCONNECT -> GrantCause.OTHER;
        };
    }

    private void timedOut(Effect.TimedOut timedOut, long atNanos) {
        if (timedOut.row() == MatrixRow.A4) {
            refusals.add(MatrixRow.A4, 1);
            // Round down to the whole seconds that clients request. Otherwise the timer's slight delay would put every
            // timeout into the next bucket.
            waiting.add(TimeUnit.SECONDS.toNanos(TimeUnit.NANOSECONDS.toSeconds(timedOut.waitedNanos())));
        } else {
            refused(timedOut, atNanos);
        }
    }

    private void released(Effect.Released released, long atNanos) {
        releases++;
        holding.add(released.heldNanos());
        answered(atNanos);
    }

    private void refused(Effect.Reply refused, long atNanos) {
        refusals.add(refused.row(), 1);
        answered(atNanos);
    }

    private void answered(long atNanos) {
        answering.add(figures.loop().nowNanos() - atNanos);
    }

    @Override
    public void onConnectionOpened(ConnectionInfo connection, long nowNanos) {
        connections.add(connection.wire(), 1);
    }

    @Override
    public void onConnectionClosed(ConnectionInfo connection, long nowNanos) {
        connections.add(connection.wire(), -1);
    }

    /** Returns an immutable snapshot of the metrics, which other threads may read. */
    List<MetricSnapshot> read() {
        MetricsBuilder out = new MetricsBuilder();
        addKeys(figures.loop().state(), out);
        addRequests(out);
        addConnections(figures.frontEnds(), out);
        return out.all();
    }

    private void addKeys(LockState state, MetricsBuilder out) {
        out.gauge("ticketing_keys", "Keys that are held, expired or reserved.", state.keyCount());
        out.gauge("ticketing_holders", "Current grants. A grant of a key set counts once.", state.holderCount());
        out.gauge("ticketing_waiters", "Waiting requests. Always 0 on a follower.", state.waiterCount());
        out.counter(
                "ticketing_grants",
                "Grants, by the reason why the key was available.",
                by("cause", List.of(GrantCause.values()), MetricsBuilder::labelValue, grants::of));
        out.counter("ticketing_hand_overs", "Grants to a waiter.", handOvers);
        out.counter("ticketing_releases", "Releases with the current token.", releases);
        out.counter("ticketing_expiries", "Grants that ended because their lease expired.", expiries);
        out.histogram("ticketing_hold_seconds", "The time from a grant to its release.", holding);
    }

    private void addRequests(MetricsBuilder out) {
        out.counter(
                "ticketing_rows",
                "How often each row of the specification was applied. A4 counts when the wait begins.",
                by("row", List.of(MatrixRow.values()), MatrixRow::name, figures.rows()::of));
        out.counter(
                "ticketing_refusals",
                "Refused requests, by row: timed out (A3, A4), busy (A5), or token not current (R3, R4).",
                by("row", REFUSING, MatrixRow::name, refusals::of));
        out.counter(
                "ticketing_busy",
                "Busy replies (B), by the limit that was reached.",
                by("limit", List.of(Effect.Limit.values()), MetricsBuilder::labelValue, busy::of));
        out.histogram(
                "ticketing_request_seconds",
                "The time from a request reaching the lock table to its reply, for requests that were not queued. It"
                        + " includes the time to commit to the log, if there is one.",
                answering);
        out.histogram(
                "ticketing_wait_seconds",
                "The time that requests spent in a queue until they were granted or timed out.",
                waiting);
    }

    private void addConnections(FrontEndCounters seen, MetricsBuilder out) {
        out.gauge(
                "ticketing_connections",
                "Client connections that have completed their handshake.",
                by("wire", List.of(WireVersion.values()), WireVersion::label, connections::of));
        out.counter("ticketing_connections_accepted", "Connections that clients opened.", seen.acceptedCount());
        out.counter(
                "ticketing_connections_refused",
                "Connections refused because of the connection limit or a failed handshake, such as a wrong token.",
                seen.refusedCount());
        out.counter(
                "ticketing_protocol_errors",
                "Requests and handshakes that violated the protocol.",
                seen.protocolErrorCount());
    }
}
