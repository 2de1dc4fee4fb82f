package io.ticketing.app.operations.analysis.findings.checks;

import io.ticketing.app.operations.analysis.account.ChargedHold;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.FindingMessage;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Finds the locks of this console that stand in the way of others, before another check blames an unknown client. */
final class OwnLockCheck implements Check {
    /** A key's state may show a request for this long after its reply. */
    private static final long LAG_NANOS = 2 * SECOND;

    /** Those who poll a key ask again within this time after it was kept. */
    private static final long RETURN_NANOS = 15 * SECOND;

    private Map<Key, Reported> reported = Map.of();

    private record Reported(ChargedHold hold, long sinceNanos) {}

    @Override
    public void examine(CheckRound now) {
        Map<Key, Reported> before = reported;
        reported = new HashMap<>();
        for (BlockedGrant grant : now.blockedGrants().toList()) {
            Reported last = before.get(grant.key());
            // The reply to a release arrives before the key's new state. In between, the hold must not become a
            // stranger's.
            boolean goesOn = last != null && last.hold().equals(grant.hold());
            if (goesOn || (now.state().holds(grant.state()) && isWantedByOthers(grant, now))) {
                long sinceNanos = last == null ? grant.demand().firstNanos() : last.sinceNanos();
                reported.put(grant.key(), new Reported(grant.hold(), sinceNanos));
                Symptom symptom = describe(grant.state(), grant.isWantedNow(now), sinceNanos, now);
                now.reportHolds(symptom.held(grant), List.of(grant));
            }
        }
        before.forEach((key, last) -> continueIfKept(key, last, now));
    }

    /** Keeping a key ends its hold and begins another, but the operator still stands in the way. */
    private void continueIfKept(Key key, Reported last, CheckRound now) {
        ReportedKey state = now.tracker().keys().all().get(key);
        if (!reported.containsKey(key)
                && state != null
                && state.holder() != null
                && !last.hold().isOf(state)
                && isOwn(state, now)
                && !state.isExpiredAt(now.nanos())
                && now.isWithin(RETURN_NANOS, last.hold().demand().lastNanos())) {
            reported.put(key, last);
            now.reportCause(describe(state, true, last.sinceNanos(), now).keys(List.of(key)));
        }
    }

    /** The key's state may show a grant before its reply has arrived. */
    private static boolean isOwn(ReportedKey state, CheckRound now) {
        return now.state().holds(state)
                || now.state().requests().stream()
                        .anyMatch(request -> request.isRunning()
                                && request.isGrantOf(holderOf(state).fencingToken()));
    }

    /** The actors of a demonstration turn each other away on purpose, and can look like different clients. */
    private static boolean isWantedByOthers(BlockedGrant grant, CheckRound now) {
        boolean isActors = now.state()
                .heldLock(grant.key(), grant.holder().fencingToken())
                .filter(lock -> lock.origin().isByActor())
                .isPresent();
        return othersWaitingFor(grant.state(), now) > 0
                || (!isActors
                        && grant.demand()
                                .turnedAwaySince(Long.MIN_VALUE)
                                .anyMatch(client -> !client.equals(grant.client())));
    }

    /** To keep a key, the console queues behind its own lock. */
    private static int othersWaitingFor(ReportedKey state, CheckRound now) {
        return (int) Math.max(0, state.waiters() - ownRequestsFor(state, now));
    }

    private static long ownRequestsFor(ReportedKey state, CheckRound now) {
        return now.state().requests().stream()
                .filter(request -> request.isAcquire()
                        && request.key().equals(state.key())
                        && !request.isGrantOf(holderOf(state).fencingToken()))
                .filter(request ->
                        request.isWaiting() || (!request.isRunning() && now.nanos() - request.endedNanos() < LAG_NANOS))
                .count();
    }

    private static Symptom describe(ReportedKey state, boolean isWantedNow, long sinceNanos, CheckRound now) {
        Key key = state.key();
        int waiters = othersWaitingFor(state, now);
        long leaseLeftNanos = holderOf(state).leaseEndsNanos() - now.nanos();
        Severity severity = waiters > 0 || isWantedNow ? Severity.WARNING : Severity.NOTICE;
        return new Symptom(FindingKind.OWN_LOCK, key, severity, sinceNanos)
                .withSubject(key)
                .withIntensity(waiters)
                .addSentence(waiters > 0 ? "own.waiting" : "own.wanted", key, waiters)
                .seconds(Symptom.HELD, now.nanos() - holderOf(state).grantedNanos())
                .seconds("leaseLeftSeconds", leaseLeftNanos)
                .withAdvice("own.advice", FindingMessage.span(leaseLeftNanos))
                .chart(() -> now.demandChart(List.of(key)));
    }

    private static ObservedHolder holderOf(ReportedKey state) {
        return Objects.requireNonNull(state.holder());
    }
}
