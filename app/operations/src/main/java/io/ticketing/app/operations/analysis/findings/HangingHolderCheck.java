package io.ticketing.app.operations.analysis.findings;

import io.ticketing.app.operations.analysis.attribution.Demand;
import io.ticketing.app.operations.analysis.client.Client;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.usage.KeyProfile;
import io.ticketing.app.operations.analysis.usage.TypicalHold;
import io.ticketing.app.operations.settings.names.KeyUse;
import io.ticketing.app.operations.state.InheritedHolders;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.protocol.Key;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;

/** Finds the one hold to which the waiting is charged, when it lasts far longer than usual. */
final class HangingHolderCheck implements Check {
    private static final long MIN_HANG_NANOS = 10 * SECOND;
    private static final int LONG_HOLD_FACTOR = 3;

    /** A single burst of attempts, such as from the instances of a scheduler, is shorter than this. */
    private static final long MIN_DEMAND_NANOS = 3 * SECOND;

    /** Without a usual hold time, the time that others lose is the only evidence, so there must be more of it. */
    private static final long DEMAND_WITHOUT_USUAL_NANOS = 20 * SECOND;

    /** An earlier hold that was as long may have been a hang too, so it excuses only this much waiting. */
    private static final long EXCUSED_NANOS = 60 * SECOND;

    private static final long GROWTH_STEP_NANOS = 15 * SECOND;

    @Override
    public FindingKind kind() {
        return FindingKind.HANGING_HOLDER;
    }

    /** Examines the holders that do not wait first, because one that waits may itself be a victim. */
    @Override
    public void examine(CheckRound now) {
        List<Client> victims = now.blockers().stream()
                .filter(each -> waitsForOthers(each, now))
                .toList();
        SequencedSet<Client> inOrder = new LinkedHashSet<>(now.blockers());
        victims.forEach(inOrder::addLast);
        for (Client client : inOrder) {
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
        return now.blockedBy(client).stream().anyMatch(grant -> isOverdue(grant) && now.isVictim(grant));
    }

    static boolean isOverdue(BlockedGrant grant) {
        KeyProfile profile = grant.profile();
        if (grant.heldNanos() < MIN_HANG_NANOS || profile.isMeantToStay()) {
            return false;
        }
        if (profile.declared().longestHold().isPresent()) {
            return !grant.isWithinUsualTime();
        }
        boolean mayBeLeftOnPurpose = profile.declared().isEmpty()
                && grant.hold().usage().pilesUp()
                && !grant.demand().isStuck();
        // Without a usual time, a full queue is the better explanation of busy replies.
        return !grant.hold().usage().isLeftToExpire()
                && !mayBeLeftOnPurpose
                && profile.typicalHold()
                        .map(usual -> usual.isExceeded(LONG_HOLD_FACTOR, grant.heldNanos()))
                        .orElse(grant.demand().failures() == grant.demand().timeouts());
    }

    /** A first long hold with a few patient waiters may be a leader or a migration. */
    private static boolean isHarmful(BlockedGrant grant, CheckRound now) {
        if (grant.profile().isHoldKnown()) {
            return !grant.isWithinUsualTime()
                    || (grant.state().waiters() > 0
                            && !now.isWithin(EXCUSED_NANOS, grant.demand().firstNanos()));
        }
        return grant.profile()
                .declared()
                .use()
                .map(use -> use == KeyUse.MUTEX)
                .orElseGet(() -> grant.demand().timeouts() > 1 || grant.isCrowded() || keepsGrowing(grant, now));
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
        boolean isClear = grants.getFirst().profile().isHoldKnown()
                || grants.getFirst().demand().timeouts() > Demand.FEW;
        return isClear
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

        if (first.isHolderGone()) {
            symptom.addSentence("hanging.closed", first.key());
        } else if (now.isVictim(first)) {
            symptom.addSentence("hanging.waits");
        } else if (first.holder().presence() == ObservedHolder.Presence.NOT_SEEN) {
            symptom.addSentence("hanging.unseen");
        }
        List<BlockedGrant> releasable = grants.stream()
                .filter(grant -> grant.isReleasable() && !grant.isGivenUp(now) && !now.isVictim(grant))
                .toList();
        if (severity == Severity.NOTICE || !releasable.contains(first)) {
            symptom.withAdvice(
                    new NextStep.ShowTimeline(first.key()),
                    severity == Severity.NOTICE
                            ? "hanging.advice.unsure"
                            : first.mayLead() ? "hanging.advice.leader" : "hanging.advice.ask",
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

    private static void compareWithUsual(Symptom symptom, BlockedGrant grant) {
        KeyProfile profile = grant.profile();
        profile.typicalHold()
                .filter(_ -> profile.isHoldKnown())
                .ifPresent(usual -> symptom.seconds("usualHoldSeconds", usual.medianNanos()));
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
