package io.ticketing.app.drills.application;

import io.ticketing.app.drills.faults.clients.ClientActivity;
import io.ticketing.app.drills.faults.clients.ClientActivity.Client;
import io.ticketing.app.drills.faults.clients.ClientActivity.Hold;
import io.ticketing.app.drills.faults.clients.ClientActivity.Wait;
import io.ticketing.app.drills.faults.clients.ClientFault;
import io.ticketing.app.drills.plans.PlannedFault;
import io.ticketing.app.drills.plans.PlayedFault;
import io.ticketing.app.drills.plans.RollCall;
import io.ticketing.app.operations.analysis.statistics.pattern.PatternDetector;
import io.ticketing.app.operations.state.keys.KeyPattern;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The locks that a client could have released and did not, although the application usually releases their kind. */
record UnreleasedLocks(Client client, List<Hold> holds) {
    private static final long SECOND = 1_000_000_000L;

    /** Keys with another pattern or lease may be meant to expire. */
    private record LockKind(KeyPattern pattern, long leaseNanos) {}

    static List<UnreleasedLocks> in(ApplicationRun run) {
        List<UnreleasedLocks> all = run.activity().clients().stream()
                .map(client -> new UnreleasedLocks(client, client.holds())
                        .where(hold -> hold.releasedNanos().isEmpty() && couldRelease(client, hold, run)))
                .filter(locks -> !locks.holds.isEmpty())
                .toList();
        if (all.isEmpty()) {
            return all;
        }
        Predicate<Hold> isUsuallyReleased = usuallyReleased(run.activity());
        return all.stream()
                .map(locks -> locks.where(isUsuallyReleased).where(hold -> !locks.wasWaitingAtTheEndOf(hold)))
                .filter(locks -> !locks.holds.isEmpty())
                .toList();
    }

    private UnreleasedLocks where(Predicate<Hold> test) {
        return new UnreleasedLocks(client, holds.stream().filter(test).toList());
    }

    /** A client may skip the release of a lease that it has outlasted, and cannot release without a leader. */
    private static boolean couldRelease(Client client, Hold hold, ApplicationRun run) {
        long fromNanos = hold.grantedNanos();
        long toNanos = hold.leaseEndNanos();
        return toNanos < run.lastRollCall().map(RollCall::untilNanos).orElse(Long.MIN_VALUE)
                && hold.receivedNanos() == fromNanos
                && run.roles().stream()
                        .anyMatch(span -> span.role() == RoleSpan.NodeRole.LEADER
                                && span.fromNanos() <= fromNanos
                                && span.toNanos() >= toNanos)
                && run.faults().stream()
                        .noneMatch(fault -> hinders(fault, client)
                                && fault.startNanos().orElse(Long.MAX_VALUE) <= toNanos
                                && fault.endNanos().orElseThrow() >= fromNanos);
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

    /** Returns whether the client was still asking in vain for a further key when the lease ended. */
    private boolean wasWaitingAtTheEndOf(Hold hold) {
        List<Wait> since = client.waits().stream()
                .filter(wait -> wait.startNanos() >= hold.receivedNanos() && wait.startNanos() < hold.leaseEndNanos())
                .toList();
        return !since.isEmpty()
                && since.getLast().endNanos().orElse(Long.MAX_VALUE) > hold.leaseEndNanos() - SECOND / 2
                && since.stream()
                        .allMatch(wait -> wait.keys().equals(since.getFirst().keys())
                                && !wait.keys().equals(hold.keys()));
    }

    private static Predicate<Hold> usuallyReleased(ClientActivity activity) {
        List<Hold> all = activity.clients().stream()
                .flatMap(client -> client.holds().stream())
                .toList();
        PatternDetector patterns = new PatternDetector();
        all.forEach(hold -> patterns.granted(hold.keys().getFirst(), true, hold.grantedNanos()));
        Function<Hold, LockKind> kindOf =
                hold -> new LockKind(patterns.of(hold.keys().getFirst()), hold.leaseEndNanos() - hold.grantedNanos());
        Map<LockKind, Integer> balance = all.stream()
                .collect(Collectors.groupingBy(
                        kindOf,
                        Collectors.summingInt(hold -> hold.releasedNanos().isPresent() ? 1 : -1)));
        return hold -> balance.getOrDefault(kindOf.apply(hold), 0) > 0;
    }
}
