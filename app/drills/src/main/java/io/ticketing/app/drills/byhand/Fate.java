package io.ticketing.app.drills.byhand;

import io.ticketing.app.drills.plans.RequestOutcome;
import io.ticketing.app.drills.timeline.Downtime;
import io.ticketing.app.operations.state.Attempt;
import io.ticketing.app.operations.state.OwnLock;
import io.ticketing.app.operations.state.RequestEntry;
import io.ticketing.app.operations.state.RequestStatus;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

/** What the changes of leader did to a lock or a wait, as far as the console has evidence of it. */
enum Fate {
    /** The lock was seen with its token after each change of leader during which it was held. */
    SURVIVED,
    /** The lock has ended neither by the tester's release nor with its lease. */
    LOST,
    /** No leader has shown the lock since the last one was lost, and its lease may have ended before one could. */
    UNCONFIRMED,
    /** The lease has ended while no node was leading. */
    EXPIRED_IN_OUTAGE,
    /** The leader did not change while the lock was held. */
    UNTRIED,
    /** The wait has kept its place, and the leader did not change meanwhile. */
    UNDISTURBED,
    PLACE_KEPT,
    /** The wait has lost its place, and has joined a queue again or has got the key. */
    REPEATED,
    /** The wait has lost its place in the last queue that it has reached. */
    PLACE_LOST;

    /** Returns the fate of the lock that this request has got, if it has got one. */
    static Optional<Fate> ofLock(RequestEntry entry, TestRecord test) {
        return entry.grantedLock().map(_ -> {
            if (test.outcomeOf(entry).contains(RequestOutcome.LOST)) {
                return LOST;
            }
            long endNanos = test.lockEndOf(entry).orElse(Long.MAX_VALUE);
            if (!test.outcomeOf(entry).contains(RequestOutcome.RELEASED)
                    && isLeaderlessAt(Math.min(endNanos, test.now().nowNanos()), test)) {
                return test.outcomeOf(entry).contains(RequestOutcome.EXPIRED) ? EXPIRED_IN_OUTAGE : UNCONFIRMED;
            }
            long met = changesBetween(entry.endedNanos(), endNanos, test);
            if (met == 0) {
                return UNTRIED;
            }
            return survivedChanges(entry, test) == met ? SURVIVED : UNCONFIRMED;
        });
    }

    /** A leader that is merely out of the console's sight causes no outage. */
    private static boolean isLeaderlessAt(long nanos, TestRecord test) {
        return test.lanes().stream().noneMatch(lane -> lane.leadsAt(nanos))
                && test.outages().stream()
                        .map(Downtime::gap)
                        .anyMatch(gap -> gap.fromNanos() <= nanos && nanos <= gap.toNanos());
    }

    /** Returns after how many changes of leader the lock was still there. Its successful release proves that too. */
    static long survivedChanges(RequestEntry entry, TestRecord test) {
        LongStream shown = entry.grantedLock().stream()
                .flatMap(lock -> lock.survivals().stream())
                .mapToLong(OwnLock.Survival::atNanos);
        LongStream released = test.requests().stream()
                .filter(release ->
                        release.status() instanceof RequestStatus.Released && entry.isGrantOf(release.fencingToken()))
                .mapToLong(RequestEntry::endedNanos);
        long provenNanos = LongStream.concat(shown, released).max().orElse(Long.MIN_VALUE);
        return changesBetween(
                entry.endedNanos(), Math.min(provenNanos, test.lockEndOf(entry).orElse(Long.MAX_VALUE)), test);
    }

    private static long changesBetween(long fromNanos, long toNanos, TestRecord test) {
        return test.leaders().stream()
                .filter(leader -> leader.atNanos() > fromNanos && leader.atNanos() <= toNanos)
                .count();
    }

    /** Returns the fate of this request's wait, if it has been seen in a queue. */
    static Optional<Fate> ofWait(RequestEntry entry, TestRecord test) {
        List<RequestOutcome> outcome = test.outcomeOf(entry);
        List<Attempt> queued = entry.attempts().stream()
                .filter(attempt -> attempt.queued().isPresent())
                .toList();
        // A handover's place in the queue is only its means.
        if (entry.origin().isHandover()
                || Collections.disjoint(outcome, List.of(RequestOutcome.PLACE_KEPT, RequestOutcome.PLACE_LOST))) {
            return Optional.empty();
        }
        long endNanos = entry.isRunning() ? Long.MAX_VALUE : entry.endedNanos();
        boolean hasPlace = queued.getLast().placeLostNanos().isEmpty()
                || (outcome.contains(RequestOutcome.CANCELLED)
                        && queued.getLast().placeLostNanos().getAsLong() >= endNanos);
        if (hasPlace && outcome.contains(RequestOutcome.PLACE_KEPT)) {
            long queuedNanos = queued.getLast().queued().orElseThrow().atNanos();
            return Optional.of(changesBetween(queuedNanos, endNanos, test) > 0 ? PLACE_KEPT : UNDISTURBED);
        }
        return Optional.of(hasPlace || outcome.contains(RequestOutcome.GRANTED) ? REPEATED : PLACE_LOST);
    }
}
