package io.ticketing.app.operations.analysis.findings;

import io.ticketing.app.operations.analysis.account.ChargedHold;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds the locks of this console that stand in the way of others, before another check blames an unknown client. */
final class OwnLockCheck implements Check {
    /** The reply to a release arrives before the key's new state. In between, the hold must not become a stranger's. */
    private Set<ChargedHold> reported = Set.of();

    @Override
    public void examine(CheckRound now) {
        List<BlockedGrant> own = now.blockedGrants()
                .filter(grant -> reported.contains(grant.hold()) || now.state().holds(grant.state()))
                .toList();
        reported = own.stream().map(BlockedGrant::hold).collect(Collectors.toSet());
        own.forEach(grant -> report(grant, now));
    }

    private void report(BlockedGrant grant, CheckRound now) {
        int waiters = grant.state().waiters();
        boolean isHarmful = waiters > 0 || grant.isWantedNow(now);
        long leaseLeftNanos = grant.holder().leaseEndsNanos() - now.nanos();
        now.reportHolds(
                new Symptom(
                                FindingKind.OWN_LOCK,
                                grant.key(),
                                isHarmful ? Severity.WARNING : Severity.NOTICE,
                                grant.demand().firstNanos())
                        .withSubject(grant.key())
                        .withIntensity(waiters)
                        .addSentence(waiters > 0 ? "own.waiting" : "own.wanted", grant.key(), waiters)
                        .seconds("heldSeconds", grant.heldNanos())
                        .seconds("leaseLeftSeconds", leaseLeftNanos)
                        .withAdvice(new NextStep.ShowKeys(), "own.advice", FindingMessage.span(leaseLeftNanos))
                        .chart(() -> now.demandChart(List.of(grant.key()))),
                List.of(grant));
    }
}
