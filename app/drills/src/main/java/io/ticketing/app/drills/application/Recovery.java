package io.ticketing.app.drills.application;

import io.ticketing.app.drills.faults.clients.ClientActivity.Client;
import io.ticketing.app.drills.faults.clients.ClientActivity.WaitOutcome;
import io.ticketing.app.drills.plans.PlayedFault;
import io.ticketing.app.drills.results.GrantGap;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * How long a client took to recover from a fault: its longest time without a grant that overlaps the fault, counted
 * from the fault's start at the earliest.
 *
 * @param isComplete whether a grant ended that time; otherwise the client stopped waiting, or the run ended
 * @param includesLaterFault whether another fault began before that time ended
 * @param leaderlessNanos the part of that time in which no node reported that it led
 */
record Recovery(Client client, long nanos, boolean isComplete, boolean includesLaterFault, long leaderlessNanos) {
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
        if (!isRecordedAt(startNanos, client, run)) {
            return Optional.empty();
        }
        boolean isTarget = fault.client().equals(OptionalInt.of(client.id()));
        long[] grants = client.grantTimes();
        List<GrantGap> gaps = GrantGap.between(
                Math.max(client.waits().getFirst().startNanos(), startNanos),
                grants,
                isTarget ? run.endNanos() : endOfUnservedWaits(client, run.endNanos()));
        // What follows the next fault's start may be that fault's doing, so it does not decide which gap is the
        // longest.
        long nextNanos = nextFaultAfter(startNanos, run);
        return gaps.stream()
                .filter(gap -> gap.nanos() > 0)
                .filter(gap -> gap.fromNanos() <= fault.endNanos().orElseThrow() || gap.mayResultFrom(startNanos))
                .max(Comparator.comparingLong(gap -> Math.min(gap.toNanos(), nextNanos) - gap.fromNanos()))
                .map(gap -> new Recovery(
                        client,
                        gap.nanos(),
                        Arrays.binarySearch(grants, gap.toNanos()) >= 0,
                        gap.toNanos() > nextNanos,
                        gap.nanos() - run.ledNanos(_ -> true, gap.fromNanos(), gap.toNanos())));
    }

    /** Returns false if the client never asked for a lock, or its grants of that time may have been dropped. */
    private static boolean isRecordedAt(long nanos, Client client, ApplicationRun run) {
        return !client.waits().isEmpty() && run.activity().completeNanos() < nanos;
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
