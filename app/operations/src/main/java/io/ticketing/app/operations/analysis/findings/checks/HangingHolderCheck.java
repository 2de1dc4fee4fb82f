package io.ticketing.app.operations.analysis.findings.checks;

import io.ticketing.app.operations.analysis.client.Client;
import io.ticketing.app.operations.analysis.client.ClientSnapshot;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.FindingMessage;
import io.ticketing.app.operations.analysis.findings.NextStep;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.usage.KeyProfile;
import io.ticketing.app.operations.analysis.usage.TypicalHold;
import io.ticketing.app.operations.platform.log.Gate;
import io.ticketing.app.operations.settings.names.KeyUse;
import io.ticketing.app.operations.state.clients.ClientLocks;
import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Finds the holds to which waiting is charged and that last far longer than usual. One pattern's are one finding. */
final class HangingHolderCheck implements Check {
    /** A single burst of attempts, such as from the instances of a scheduler, is shorter than this. */
    private static final long MIN_DEMAND_NANOS = 3 * SECOND;

    /** Without a usual hold time, the time that others lose is the only evidence, so there must be more of it. */
    private static final long DEMAND_WITHOUT_USUAL_NANOS = 20 * SECOND;

    /** The overdue holds of one client, oldest first. */
    private record Hang(List<BlockedGrant> grants, Severity severity) {}

    /** Examines the roots first, because a hold that waits for one of them is its victim and no finding of its own. */
    @Override
    public void examine(CheckRound now) {
        Map<Object, List<Hang>> together = new LinkedHashMap<>();
        for (Client client : now.blockers()) {
            hangOf(client, grant -> !now.isVictim(grant), now).ifPresent(hang -> {
                Object identity = hang.severity() == Severity.NOTICE ? client : patternOf(hang);
                together.computeIfAbsent(identity, _ -> new ArrayList<>()).add(hang);
            });
        }
        together.forEach((identity, hangs) -> report(identity, hangs, now));
        for (Client client : now.blockers()) {
            if (!together.containsKey(client)) {
                hangOf(client, now::isVictim, now).ifPresent(hang -> report(client, List.of(hang), now));
            }
        }
    }

    private static KeyPattern patternOf(Hang hang) {
        return hang.grants().getFirst().hold().pattern().pattern();
    }

    private Optional<Hang> hangOf(Client client, Predicate<BlockedGrant> examined, CheckRound now) {
        List<BlockedGrant> overdue = now.blockedBy(client).stream()
                .filter(grant -> new Gate("hanging holder", grant.key())
                        .passes(grant.hold().isOverdueAt(now.nanos()), "the hold is not overdue"))
                .filter(examined)
                .toList();
        List<BlockedGrant> harmful =
                overdue.stream().filter(grant -> isHarmful(grant, now)).toList();
        List<BlockedGrant> grants = harmful.isEmpty() ? overdue : harmful;
        return !grants.isEmpty()
                        && new Gate("hanging holder", grants.getFirst().key())
                                .passes(isInDemand(grants, now), "others have not kept asking for the key")
                ? Optional.of(new Hang(grants, harmful.isEmpty() ? Severity.NOTICE : Severity.WARNING))
                : Optional.empty();
    }

    /** A first long hold whose waiters could all be standbys may be a leader's, or a migration. */
    private static boolean isHarmful(BlockedGrant grant, CheckRound now) {
        KeyProfile profile = grant.profile();
        if (profile.isHoldKnown()) {
            return !grant.isTolerated()
                    && (!grant.isWithinUsualTime() || now.account().hasIncident(grant.key(), now.nanos()));
        }
        return profile.declared()
                .use()
                .map(use -> use == KeyUse.MUTEX)
                .orElseGet(() -> (grant.demand().timeouts() > 1
                                && (grant.isHolderGone() || !grant.hold().role().hasStandbys()))
                        || grant.hold().isCrowded()
                        || now.account().hasIncident(grant.key(), now.nanos()));
    }

    private static boolean isInDemand(List<BlockedGrant> grants, CheckRound now) {
        long demandNanos =
                grants.stream().mapToLong(BlockedGrant::lastWantedNanos).max().orElseThrow() - wantedSinceNanos(grants);
        return grants.getFirst().profile().isHoldKnown()
                ? demandNanos >= MIN_DEMAND_NANOS && grants.stream().anyMatch(grant -> grant.isStillWanted(now))
                : demandNanos >= DEMAND_WITHOUT_USUAL_NANOS;
    }

    private static long wantedSinceNanos(List<BlockedGrant> grants) {
        return grants.stream()
                .mapToLong(grant -> grant.demand().firstNanos())
                .min()
                .orElseThrow();
    }

    /** Forked workers look like one client. If one of them has closed its connection, the finding is about that one. */
    private static BlockedGrant firstOf(List<BlockedGrant> grants) {
        return grants.stream().filter(BlockedGrant::isHolderGone).findFirst().orElse(grants.getFirst());
    }

    private void report(Object identity, List<Hang> hangs, CheckRound now) {
        List<BlockedGrant> grants =
                hangs.stream().flatMap(hang -> hang.grants().stream()).toList();
        List<Client> clients = BlockedGrant.clientsOf(grants);
        List<ClientSnapshot> hosts = FindingMessage.hosts(clients);
        BlockedGrant first = firstOf(hangs.getFirst().grants());
        List<Key> keys = BlockedGrant.keysOf(grants);
        BlockedGrant oldest = Collections.max(grants, Comparator.comparingLong(BlockedGrant::heldNanos));
        Symptom symptom = new Symptom(
                        FindingKind.HANGING_HOLDER, identity, hangs.getFirst().severity(), wantedSinceNanos(grants))
                .withSubject(now.subjectOf(keys))
                .clients(clients)
                .withIntensity((double) oldest.heldNanos())
                .addSentence(
                        keys.size() == 1 ? "hanging.one" : "hanging.many",
                        hosts,
                        now.keysOrPatterns(keys),
                        new FindingMessage.Age(oldest.heldNanos()),
                        keys.size(),
                        hosts.size())
                .count("keys", keys.size())
                .held(oldest)
                .seconds("leaseLeftSeconds", first.leaseLeftNanos());
        compareWithUsual(symptom, first);
        if (first.isHolderGone()) {
            symptom.addSentence("hanging.closed", first.key());
        } else if (now.tree().doesHolderWait(first.key())) {
            symptom.addSentence("hanging.waits");
        } else if (first.holder().presence() == ObservedHolder.Presence.NOT_SEEN) {
            symptom.addSentence("hanging.unseen");
        }
        advise(symptom, hangs, first, now);
        now.reportHolds(
                symptom.notingHands(grants.stream().map(BlockedGrant::holder).toList(), now.nanos()), grants);
    }

    private static void advise(Symptom symptom, List<Hang> hangs, BlockedGrant first, CheckRound now) {
        Object leaseLeft = FindingMessage.span(first.leaseLeftNanos());
        NextStep timeline = new NextStep.ShowTimeline(first.key());
        if (!symptom.isWarning()) {
            symptom.withAdvice(timeline, "hanging.advice.unsure", leaseLeft);
            return;
        }
        List<NextStep.Release> releases = hangs.stream()
                .flatMap(hang -> releaseOf(hang.grants(), now).stream())
                .toList();
        if (releases.isEmpty()) {
            String advice = switch (first.hold().role()) {
                case FIRST_LEADER, UNKNOWN -> "hanging.advice.leader";
                case LEADER, WORKER -> "hanging.advice.ask";
            };
            symptom.withAdvice(timeline, advice, leaseLeft);
            return;
        }
        NextStep.Release all = NextStep.Release.ofAll(releases);
        if (hangs.size() > 1) {
            symptom.withAdvice(all, "hanging.advice.several", leaseLeft);
            return;
        }
        boolean isPartial = all.keys().size() + all.probable().size()
                < hangs.getFirst().grants().size();
        symptom.withAdvice(all, isPartial ? "hanging.advice.some" : "hanging.advice", leaseLeft);
        if (!all.probable().isEmpty()) {
            symptom.addSentence(first.isHolderGone() ? "hanging.several.closed" : "hanging.several", first.key());
        }
    }

    /** A worker that hangs says nothing about its forked siblings, whose long holds may be work. */
    private static Optional<NextStep.Release> releaseOf(List<BlockedGrant> ofClient, CheckRound now) {
        BlockedGrant first = firstOf(ofClient);
        List<BlockedGrant> releasable = ofClient.stream()
                .filter(grant -> grant.isReleasable()
                        && !grant.isGivenUp(now)
                        && (grant.isHolderGone() || !now.tree().mayHolderWait(grant.hold())))
                .toList();
        if (!releasable.contains(first)) {
            return Optional.empty();
        }
        List<ReportedKey> keys = BlockedGrant.statesOf(releasable);
        if (first.isHolderGone()) {
            return Optional.of(NextStep.Release.ofClosed(keys, false));
        }
        List<ReportedKey> sure = ClientLocks.of(first.holder(), keys.stream()).sure();
        List<ReportedKey> others =
                keys.stream().filter(Predicate.not(Set.copyOf(sure)::contains)).toList();
        return Optional.of(new NextStep.Release(sure, others, false));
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
