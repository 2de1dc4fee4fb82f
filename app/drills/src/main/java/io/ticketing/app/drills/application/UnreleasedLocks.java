package io.ticketing.app.drills.application;

import io.ticketing.app.drills.faults.clients.ClientActivity.Client;
import io.ticketing.app.drills.faults.clients.ClientActivity.Hold;
import io.ticketing.app.drills.faults.clients.ClientActivity.Wait;
import io.ticketing.app.drills.faults.clients.ClientFault;
import io.ticketing.app.drills.plans.PlannedFault;
import io.ticketing.app.drills.plans.PlayedFault;
import io.ticketing.app.drills.run.NodeRole;
import io.ticketing.app.drills.run.RoleSpan;
import io.ticketing.app.operations.analysis.grouping.PatternDetector;
import io.ticketing.app.operations.state.keys.KeyPattern;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** The locks that a client could have released and did not, although the application usually releases their kind. */
record UnreleasedLocks(Client client, List<Hold> holds) {
    private static final long SECOND = 1_000_000_000L;

    /** A release may come this much later than twice the longest work, because the machine may be busy. */
    private static final long RELEASE_GRACE_NANOS = 2 * SECOND;

    /** Keys with another pattern or lease may be meant to expire. */
    private record LockKind(KeyPattern pattern, long leaseNanos) {}

    /**
     * How the application treats a kind of lock.
     *
     * @param balance how many more of them were released than not
     * @param longestNanos the longest work that no fault disturbed
     */
    private record Habit(int balance, long longestNanos) {
        static Habit of(Hold hold, long calmUntilNanos) {
            if (hold.releasedNanos().isEmpty()) {
                return new Habit(-1, 0);
            }
            long releasedNanos = hold.releasedNanos().getAsLong();
            return new Habit(1, releasedNanos <= calmUntilNanos ? releasedNanos - hold.receivedNanos() : 0);
        }

        Habit plus(Habit other) {
            return new Habit(balance + other.balance, Math.max(longestNanos, other.longestNanos));
        }

        /** The end of a long lease is too late to judge by, because some fault always comes before it. */
        long releaseDueNanos(Hold hold) {
            return longestNanos == 0
                    ? hold.leaseEndNanos()
                    : Math.min(hold.leaseEndNanos(), hold.receivedNanos() + RELEASE_GRACE_NANOS + 2 * longestNanos);
        }
    }

    static List<UnreleasedLocks> in(ApplicationRun run) {
        Function<Hold, Habit> habits = habits(run);
        return run.activity().clients().stream()
                .map(client -> new UnreleasedLocks(
                        client,
                        client.holds().stream()
                                .filter(hold -> hold.releasedNanos().isEmpty()
                                        && isForgotten(client, hold, habits.apply(hold), run))
                                .toList()))
                .filter(locks -> !locks.holds.isEmpty())
                .toList();
    }

    private static boolean isForgotten(Client client, Hold hold, Habit habit, ApplicationRun run) {
        long calmUntilNanos = calmUntil(client, hold, run);
        return habit.balance() > 0
                && habit.releaseDueNanos(hold) < calmUntilNanos
                && !wasWaitingAt(Math.min(calmUntilNanos, hold.leaseEndNanos()), client, hold);
    }

    /** Returns the first instant at which a fault, a change of leader or the drill's end could prevent the release. */
    private static long calmUntil(Client client, Hold hold, ApplicationRun run) {
        long fromNanos = hold.grantedNanos();
        if (hold.receivedNanos() != fromNanos || run.rollCalls().isEmpty()) {
            return fromNanos;
        }
        long untilNanos = fromNanos;
        for (RoleSpan span : run.roles()) {
            if (span.role() == NodeRole.LEADER && span.fromNanos() <= fromNanos) {
                untilNanos = Math.max(untilNanos, span.toNanos());
            }
        }
        for (PlayedFault fault : run.faults()) {
            if (fault.endNanos().orElse(Long.MIN_VALUE) >= fromNanos && hinders(fault, client)) {
                untilNanos = Math.min(untilNanos, fault.startNanos().orElseThrow());
            }
        }
        return Math.min(untilNanos, run.rollCalls().getLast().untilNanos());
    }

    private static boolean hinders(PlayedFault fault, Client client) {
        return switch (fault.planned().action()) {
            case PlannedFault.OnNode _ -> true;
            case PlannedFault.OnClient action ->
                action.fault() != ClientFault.TIME_OUT
                        && action.fault() != ClientFault.BUSY
                        && fault.client().orElse(client.id()) == client.id();
        };
    }

    /** Returns whether the client was still asking in vain for a further key at this instant. */
    private static boolean wasWaitingAt(long nanos, Client client, Hold hold) {
        List<Wait> since = client.waitsBetween(hold.receivedNanos(), nanos);
        return !since.isEmpty()
                && since.getLast().endNanos().orElse(Long.MAX_VALUE) > nanos - SECOND / 2
                && since.stream()
                        .allMatch(wait -> wait.keys().equals(since.getFirst().keys())
                                && !wait.keys().equals(hold.keys()));
    }

    private static Function<Hold, Habit> habits(ApplicationRun run) {
        PatternDetector patterns = run.activity().patterns();
        Function<Hold, LockKind> kindOf =
                hold -> new LockKind(patterns.of(hold.keys().getFirst()), hold.leaseEndNanos() - hold.grantedNanos());
        Map<LockKind, Habit> habits = new HashMap<>();
        for (Client client : run.activity().clients()) {
            for (Hold hold : client.holds()) {
                // A client that is refused again and again can forget more locks in a moment than it releases in the
                // whole run.
                if (hold.releasedNanos().isPresent() || !isDuringRefusals(hold, run)) {
                    habits.merge(kindOf.apply(hold), Habit.of(hold, calmUntil(client, hold, run)), Habit::plus);
                }
            }
        }
        return hold -> habits.getOrDefault(kindOf.apply(hold), new Habit(0, 0));
    }

    private static boolean isDuringRefusals(Hold hold, ApplicationRun run) {
        return run.faults().stream()
                .anyMatch(fault -> fault.planned().action() instanceof PlannedFault.OnClient action
                        && action.fault().refusesAcquires()
                        && fault.startNanos().orElse(Long.MAX_VALUE) <= hold.receivedNanos()
                        && hold.receivedNanos() <= fault.endNanos().orElseThrow());
    }
}
