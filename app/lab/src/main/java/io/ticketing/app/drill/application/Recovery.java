package io.ticketing.app.drill.application;

import io.ticketing.app.drill.clients.ClientActivity.Client;
import io.ticketing.app.drill.clients.ClientActivity.Hold;
import io.ticketing.app.drill.clients.ClientActivity.WaitOutcome;
import io.ticketing.app.drill.plan.PlayedFault;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * How long a client took to recover from a fault: its longest time without a grant that overlaps the fault, counted
 * from the fault's start at the earliest.
 *
 * @param isComplete whether a grant ended that time; otherwise the run ended first
 */
record Recovery(Client client, long nanos, boolean isComplete) {
    /** A handover or a cut is over at once, but its effect can begin a little later. */
    private static final long MIN_FAULT_NANOS = TimeUnit.SECONDS.toNanos(1);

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
        if (client.waits().isEmpty()) {
            return Optional.empty();
        }
        long previous = client.waits().getFirst().startNanos();
        if (run.activity().omitted() > 0 && previous > startNanos) {
            // The grants around the fault are no longer in the record.
            return Optional.empty();
        }
        long longest = -1;
        for (long granted : grantTimes(client)) {
            if (granted > startNanos && previous <= endNanos) {
                longest = Math.max(longest, granted - Math.max(previous, startNanos));
            }
            previous = granted;
        }
        long lastNanos = Math.max(previous, startNanos);
        boolean wantsGrant = fault.client().equals(OptionalInt.of(client.id())) || waitsAfter(client, lastNanos);
        if (previous <= endNanos && wantsGrant && run.endNanos() - lastNanos > longest) {
            return Optional.of(new Recovery(client, Math.max(0, run.endNanos() - lastNanos), false));
        }
        return longest < 0 ? Optional.empty() : Optional.of(new Recovery(client, longest, true));
    }

    private static boolean waitsAfter(Client client, long nanos) {
        return client.waits().stream()
                .anyMatch(wait ->
                        wait.outcome() != WaitOutcome.GRANTED && wait.endNanos().orElse(Long.MAX_VALUE) > nanos);
    }

    /** Returns the median time between the client's grants, with which its recoveries can be compared. */
    static OptionalLong usualGapNanos(Client client) {
        long[] times = grantTimes(client);
        long[] gaps = IntStream.range(1, times.length)
                .mapToLong(index -> times[index] - times[index - 1])
                .sorted()
                .toArray();
        return gaps.length == 0 ? OptionalLong.empty() : OptionalLong.of(gaps[(gaps.length - 1) / 2]);
    }

    private static long[] grantTimes(Client client) {
        return client.holds().stream().mapToLong(Hold::grantedNanos).sorted().toArray();
    }
}
