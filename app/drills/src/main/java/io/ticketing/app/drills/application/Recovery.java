package io.ticketing.app.drills.application;

import io.ticketing.app.drills.faults.clients.ClientActivity.Client;
import io.ticketing.app.drills.faults.clients.ClientActivity.WaitOutcome;
import io.ticketing.app.drills.plans.PlayedFault;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;

/**
 * How long a client took to recover from a fault: its longest time without a grant that overlaps the fault, counted
 * from the fault's start at the earliest.
 *
 * @param isComplete whether a grant ended that time; otherwise the client stopped waiting, or the run ended
 * @param includesLaterFault whether another fault began before that time ended
 * @param leaderlessNanos the part of that time in which no node reported that it led
 */
record Recovery(Client client, long nanos, boolean isComplete, boolean includesLaterFault, long leaderlessNanos) {
    /** A handover or a cut is over at once, but its effect can begin a little later. */
    private static final long MIN_FAULT_NANOS = TimeUnit.SECONDS.toNanos(1);

    private record Gap(long fromNanos, long toNanos, boolean isComplete) {}

    /** Returns the recoveries of the clients that used the cluster during the fault. */
    static List<Recovery> allFrom(PlayedFault fault, ApplicationRun run) {
        if (!fault.exercised()) {
            return List.of();
        }
        return run.activity().clients().stream()
                .flatMap(client -> of(client, fault, run).stream())
                .toList();
    }

    private static Optional<Recovery> of(Client client, PlayedFault fault, ApplicationRun run) {
        long startNanos = fault.startNanos().orElseThrow();
        long endNanos = Math.max(fault.endNanos().orElseThrow(), startNanos + MIN_FAULT_NANOS);
        if (!isRecordedAt(startNanos, client, run)) {
            return Optional.empty();
        }
        List<Gap> gaps = new ArrayList<>();
        long fromNanos = Math.max(client.waits().getFirst().startNanos(), startNanos);
        for (long granted : client.grantTimes()) {
            if (granted > fromNanos && fromNanos <= endNanos) {
                gaps.add(new Gap(fromNanos, granted, true));
            }
            fromNanos = Math.max(fromNanos, granted);
        }
        boolean isTarget = fault.client().equals(OptionalInt.of(client.id()));
        long lastNanos = isTarget ? run.endNanos() : endOfUnservedWaits(client, run.endNanos());
        if (fromNanos <= endNanos && fromNanos < lastNanos) {
            gaps.add(new Gap(fromNanos, lastNanos, false));
        }
        // What follows the next fault's start may be that fault's doing, so it does not decide which gap is the
        // longest.
        long nextNanos = nextFaultAfter(startNanos, run);
        return gaps.stream()
                .max(Comparator.comparingLong(gap -> Math.min(gap.toNanos, nextNanos) - gap.fromNanos))
                .map(gap -> new Recovery(
                        client,
                        gap.toNanos - gap.fromNanos,
                        gap.isComplete,
                        gap.toNanos > nextNanos,
                        gap.toNanos - gap.fromNanos - run.ledNanos(_ -> true, gap.fromNanos, gap.toNanos)));
    }

    /** Returns false if the client never asked for a lock, or its grants of that time may have been dropped. */
    private static boolean isRecordedAt(long nanos, Client client, ApplicationRun run) {
        return !client.waits().isEmpty()
                && (run.activity().omitted() == 0 || client.waits().getFirst().startNanos() <= nanos);
    }

    private static long nextFaultAfter(long nanos, ApplicationRun run) {
        return run.faults().stream()
                .flatMapToLong(fault -> fault.startNanos().stream())
                .filter(start -> start > nanos)
                .min()
                .orElse(Long.MAX_VALUE);
    }

    private static long endOfUnservedWaits(Client client, long endOfRunNanos) {
        return client.waits().stream()
                .filter(wait -> wait.outcome() != WaitOutcome.GRANTED)
                .mapToLong(wait -> wait.endNanos().orElse(endOfRunNanos))
                .max()
                .orElse(Long.MIN_VALUE);
    }
}
