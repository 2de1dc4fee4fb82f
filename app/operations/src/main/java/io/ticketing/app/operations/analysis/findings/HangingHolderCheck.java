package io.ticketing.app.operations.analysis.findings;

import io.ticketing.app.operations.analysis.attribution.Demand;
import io.ticketing.app.operations.analysis.client.Client;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.usage.KeyProfile;
import io.ticketing.app.operations.analysis.usage.TypicalHold;
import io.ticketing.app.operations.settings.names.KeyUse;
import io.ticketing.app.operations.state.InheritedHolders;
import io.ticketing.protocol.Key;
import java.util.Comparator;
import java.util.List;

/** Finds the one hold to which the waiting is charged, when it lasts far longer than usual. */
final class HangingHolderCheck implements Check {
    private static final long MIN_HANG_NANOS = 10 * SECOND;
    private static final int LONG_HOLD_FACTOR = 3;

    /** A single burst of attempts, such as from the instances of a scheduler, is shorter than this. */
    private static final long MIN_DEMAND_NANOS = 3 * SECOND;

    /** Without a usual hold time, the time that others lose is the only evidence, so there must be more of it. */
    private static final long DEMAND_WITHOUT_USUAL_NANOS = 20 * SECOND;

    /** While a few clients wait and none fails, a rare long piece of work gets this much time before a release is offered. */
    private static final long PATIENCE_NANOS = 30 * SECOND;

    private static final long GROWTH_STEP_NANOS = 15 * SECOND;
    private static final int CROWD = 25;

    @Override
    public FindingKind kind() {
        return FindingKind.HANGING_HOLDER;
    }

    /** Examines the holders that do not wait first, because one that waits may itself be a victim. */
    @Override
    public void examine(CheckRound now) {
        for (Client client : now.blockers().stream()
                .sorted(Comparator.comparing(each -> waitsForOthers(each, now)))
                .toList()) {
            boolean stands = now.isActive(kind(), client);
            List<BlockedGrant> overdue = now.blockedBy(client).stream()
                    .filter(HangingHolderCheck::isOverdue)
                    .toList();
            List<BlockedGrant> harmful = overdue.stream()
                    .filter(grant ->
                            isHarmful(grant, now) || (stands && !grant.demand().isHarmless()))
                    .toList();
            List<BlockedGrant> grants = harmful.isEmpty() ? overdue : harmful;
            if (!grants.isEmpty() && isInDemand(grants, stands, now)) {
                report(client, grants, harmful.isEmpty() ? Severity.NOTICE : Severity.WARNING, now);
            }
        }
    }

    private static boolean waitsForOthers(Client client, CheckRound now) {
        return client.openWaits() > 0
                && now.observations().tracker().queues().of(new Subject.OfAddress(client.host())).stream()
                        .filter(wait -> wait.client().equals(client))
                        .flatMap(wait ->
                                now.account().chargedHoldOf(wait.queued().keys().getFirst()).stream())
                        .anyMatch(hold -> !hold.client().equals(client)
                                && now.nanos() - hold.grantedNanos() >= MIN_HANG_NANOS / 2);
    }

    static boolean isOverdue(BlockedGrant grant) {
        KeyProfile profile = grant.profile();
        if (grant.heldNanos() < MIN_HANG_NANOS || profile.isMeantToStay()) {
            return false;
        }
        if (profile.declared().longestHold().isPresent()) {
            return !grant.isWithinUsualTime();
        }
        // Without a usual time, a full queue is the better explanation of busy replies.
        return !grant.hold().usage().isLeftToExpire()
                && profile.typicalHold()
                        .map(usual -> usual.isExceeded(LONG_HOLD_FACTOR, grant.heldNanos()))
                        .orElse(grant.demand().failures() == grant.demand().timeouts());
    }

    /** A first long hold with a few patient waiters may be a leader or a migration. */
    private static boolean isHarmful(BlockedGrant grant, CheckRound now) {
        if (grant.profile().isHoldKnown()) {
            return !grant.isWithinUsualTime();
        }
        return grant.profile()
                .declared()
                .use()
                .map(use -> use == KeyUse.MUTEX)
                .orElseGet(() ->
                        grant.demand().timeouts() > 1 || grant.state().waiters() >= CROWD || keepsGrowing(grant, now));
    }

    private static boolean keepsGrowing(BlockedGrant grant, CheckRound now) {
        return grant.state().waiters() > Demand.FEW
                && now.observations().tracker().queues().of(new Subject.OfKey(grant.key())).stream()
                                .mapToLong(wait ->
                                        (wait.sinceNanos() - grant.demand().firstNanos()) / GROWTH_STEP_NANOS)
                                .distinct()
                                .count()
                        > 2;
    }

    private static boolean isInDemand(List<BlockedGrant> grants, boolean stands, CheckRound now) {
        long demandNanos =
                grants.stream().mapToLong(BlockedGrant::lastWantedNanos).max().orElseThrow() - wantedSinceNanos(grants);
        return grants.getFirst().profile().isHoldKnown()
                ? demandNanos >= MIN_DEMAND_NANOS
                        && (stands || grants.stream().anyMatch(grant -> grant.isWantedNow(now)))
                : demandNanos >= DEMAND_WITHOUT_USUAL_NANOS;
    }

    private static long wantedSinceNanos(List<BlockedGrant> grants) {
        return grants.stream()
                .mapToLong(grant -> grant.demand().firstNanos())
                .min()
                .orElseThrow();
    }

    /** Forked workers look like one client. If one of them has closed its connection, the finding is about that one. */
    private void report(Client client, List<BlockedGrant> grants, Severity severity, CheckRound now) {
        BlockedGrant first =
                grants.stream().filter(BlockedGrant::isHolderGone).findFirst().orElse(grants.getFirst());
        List<Key> keys = BlockedGrant.keysOf(grants);
        long heldNanos = grants.getFirst().heldNanos();
        long leaseLeftNanos = first.holder().leaseEndsNanos() - now.nanos();
        Symptom symptom = new Symptom(kind(), client, severity, wantedSinceNanos(grants))
                .withSubject(now.subjectOf(keys))
                .clients(List.of(client))
                .withIntensity((double) heldNanos)
                .addSentence(
                        keys.size() == 1 ? "hanging.one" : "hanging.many",
                        client.snapshot(),
                        now.keysOrPatterns(keys),
                        FindingMessage.span(heldNanos),
                        keys.size())
                .count("keys", keys.size())
                .seconds("heldSeconds", heldNanos)
                .seconds("leaseLeftSeconds", leaseLeftNanos)
                .chart(() -> now.demandChart(keys));
        compareWithUsual(symptom, first);
        boolean waitsItself = !client.isConcurrent() && client.openWaits() > 0;
        if (first.isHolderGone()) {
            symptom.addSentence("hanging.closed", first.key());
        } else if (waitsItself) {
            symptom.addSentence("hanging.waits");
        }
        List<BlockedGrant> releasable =
                grants.stream().filter(HangingHolderCheck::isReleasable).toList();
        if (severity == Severity.NOTICE
                || !releasable.contains(first)
                || (waitsItself && !first.isHolderGone() && waitsForOthers(client, now))) {
            symptom.withAdvice(
                    new NextStep.ShowTimeline(first.key()),
                    severity == Severity.NOTICE ? "hanging.advice.unsure" : "hanging.advice.ask",
                    FindingMessage.span(leaseLeftNanos));
        } else {
            NextStep.Release release = NextStep.Release.ofHolderOf(
                    first.state(),
                    BlockedGrant.statesOf(releasable),
                    InheritedHolders.inheritedUntilNanos(now.state()),
                    false);
            symptom.withAdvice(release, "hanging.advice", FindingMessage.span(leaseLeftNanos));
            if (!release.probable().isEmpty()) {
                symptom.addSentence("hanging.several", first.key());
            }
        }
        now.reportHolds(symptom, grants);
    }

    private static boolean isReleasable(BlockedGrant grant) {
        boolean mayLead = !grant.profile().isHoldKnown()
                && grant.profile().use().isEmpty()
                && grant.state().waiters() < CROWD;
        return !grant.hold().usage().mayBeMarker(grant.profile().declared())
                && (grant.isHolderGone()
                        || (!mayLead && (!grant.demand().isHarmless() || grant.heldNanos() >= PATIENCE_NANOS)));
    }

    private static void compareWithUsual(Symptom symptom, BlockedGrant grant) {
        KeyProfile profile = grant.profile();
        profile.typicalHold().ifPresent(usual -> symptom.seconds("usualHoldSeconds", usual.medianNanos()));
        if (profile.declared().longestHold().isPresent()) {
            symptom.addSentence("hanging.declared", FindingMessage.span(profile.declaredHoldNanos()));
        } else if (profile.isHoldKnown()) {
            TypicalHold usual = profile.typicalHold().orElseThrow();
            symptom.addSentence(
                    grant.isWithinUsualTime() ? "hanging.rare" : "hanging.usual",
                    FindingMessage.span(usual.medianNanos()),
                    FindingMessage.span(usual.longestHarmlessNanos()));
        } else {
            symptom.addSentence("hanging.unusual");
        }
    }
}
