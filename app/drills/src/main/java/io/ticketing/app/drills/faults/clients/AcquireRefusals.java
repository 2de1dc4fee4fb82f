package io.ticketing.app.drills.faults.clients;

import io.ticketing.server.relay.RelayedReply.Outcome;
import io.ticketing.server.relay.RelayedRequest;
import io.ticketing.server.relay.ReplyGate.Refusal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Answers acquires for the faults {@code time-out} and {@code busy}. The lock of {@link ClientTraffic} guards it. */
final class AcquireRefusals {
    private static final Duration MAX_TIME_OUT_DELAY = Duration.ofMillis(500);
    /** A client that retries at once must not spin. */
    private static final Duration BUSY_DELAY = Duration.ofMillis(20);

    private static final long DEFAULT_SECONDS = 3;
    private static final long BUSY_OVERHANG_SECONDS = 2;
    private static final long MAX_BUSY_SECONDS = 32;

    private record Period(ArmedFault fault, long endNanos) {}

    private final List<Period> periods = new ArrayList<>();

    void start(ArmedFault fault, RelayedRequest.Acquire first) {
        Duration duration = fault.order.duration().orElse(defaultDuration(fault.order.fault(), first));
        long endNanos = first.atNanos() + duration.toNanos();
        fault.start(first.atNanos(), endNanos);
        periods.add(new Period(fault, endNanos));
    }

    /** The published Python client retries after B until its wait is over, and only then tells the application. */
    private static Duration defaultDuration(ClientFault fault, RelayedRequest.Acquire first) {
        long busySeconds = Math.clamp(first.waitSeconds() + BUSY_OVERHANG_SECONDS, DEFAULT_SECONDS, MAX_BUSY_SECONDS);
        return Duration.ofSeconds(fault == ClientFault.BUSY ? busySeconds : DEFAULT_SECONDS);
    }

    /** Lets the newest fault answer if several apply, so that each refuses at least the acquire that started it. */
    Optional<Refusal> refuse(TrackedConnection connection, RelayedRequest.Acquire acquire) {
        periods.removeIf(period -> acquire.atNanos() - period.endNanos() > 0);
        return periods.reversed().stream()
                .map(Period::fault)
                .filter(fault -> fault.covers(
                        connection, ClientEvent.Kind.ACQUIRE, acquire.keys().keys()))
                .findFirst()
                .map(fault -> {
                    Refusal refusal = answer(fault.order.fault(), Duration.ofSeconds(acquire.waitSeconds()));
                    fault.about(acquire.keys().keys())
                            .lastAtLeastUntil(connection.replies.arrivalOf(
                                    acquire.atNanos() + refusal.delay().toNanos()));
                    return refusal;
                });
    }

    private static Refusal answer(ClientFault fault, Duration wait) {
        return fault == ClientFault.BUSY
                ? new Refusal(Outcome.BUSY, BUSY_DELAY)
                : new Refusal(Outcome.TIMED_OUT, wait.compareTo(MAX_TIME_OUT_DELAY) < 0 ? wait : MAX_TIME_OUT_DELAY);
    }

    void end(ArmedFault fault, long nowNanos) {
        if (fault.order.fault().refusesAcquires()) {
            periods.removeIf(period -> period.fault().id == fault.id);
            fault.endBy(nowNanos);
        }
    }
}
