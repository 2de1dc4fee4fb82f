package io.ticketing.app.operations.analysis.findings;

import io.ticketing.app.operations.analysis.client.Client;
import io.ticketing.app.operations.analysis.statistics.pattern.TypicalHold;
import io.ticketing.app.operations.state.InheritedHolders;
import io.ticketing.app.operations.state.clients.ClientId;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Finds a client that has held a key far longer than usual while other clients want the key. */
final class HangingHolderCheck implements Check {
    private static final long MIN_HANG_NANOS = 10 * SECOND;
    private static final int LONG_HOLD_FACTOR = 3;

    /**
     * How long other clients must keep requesting the key before its holder is reported. A single burst of attempts,
     * such as from the instances of a scheduler, is too short to count.
     */
    private static final long MIN_DEMAND_NANOS = 3 * SECOND;

    /**
     * How long other clients must keep requesting the key if its typical hold time is unknown. The time that they lose
     * is then the only evidence that the holder hangs.
     */
    private static final long DEMAND_WITHOUT_TYPICAL_HOLD_NANOS = 20 * SECOND;

    @Override
    public FindingKind kind() {
        return FindingKind.HANGING_HOLDER;
    }

    /**
     * Examines the holders that are not waiting first, because a holder that waits for another key may itself be a
     * victim.
     */
    @Override
    public void examine(CheckRound now) {
        for (Client client : now.blockers().stream()
                .sorted(Comparator.comparing(each -> each.openWaits() > 0))
                .toList()) {
            List<BlockedGrant> overdue = now.blockedBy(client).stream()
                    .filter(grant -> isOverdue(grant, now))
                    .toList();
            if (!overdue.isEmpty()) {
                examine(client, overdue, now);
            }
        }
    }

    private static boolean isOverdue(BlockedGrant grant, CheckRound now) {
        long heldNanos = now.heldNanos(grant);
        return heldNanos >= MIN_HANG_NANOS
                && now.typicalHold(grant.key())
                        .map(usual -> usual.isExceeded(LONG_HOLD_FACTOR, heldNanos))
                        // If requests for the key got B (busy) replies recently, a full queue is the better
                        // explanation.
                        .orElseGet(() -> grant.blockage() == null
                                || grant.blockage().lastBusyNanos() < now.nanos() - MIN_HANG_NANOS);
    }

    private void examine(Client client, List<BlockedGrant> overdue, CheckRound now) {
        BlockedClients clients = BlockedClients.of(overdue, now);
        BlockedGrant oldest = overdue.getFirst();
        Optional<TypicalHold> usual = now.typicalHold(oldest.key());
        long demandNanos = clients.lastWantedNanos() - clients.sinceNanos();
        if (demandNanos < (usual.isPresent() ? MIN_DEMAND_NANOS : DEMAND_WITHOUT_TYPICAL_HOLD_NANOS)
                || !clients.areStillBlocked(now.isActive(kind(), client) || usual.isEmpty(), now)) {
            return;
        }
        // Some long holds are intended: standby instances poll their leader's key for days, and the acquire command
        // holds a key on purpose.
        boolean isDeliberate = client.wasDisconnectSeen() && DeadHolderCheck.isCommand(client, List.of(oldest.state()));
        boolean isTrouble =
                usual.isPresent() || (!isDeliberate && overdue.stream().anyMatch(BlockedGrant::wasWaitedFor));
        List<Key> keys = CheckRound.keysOf(overdue);
        long heldNanos = now.heldNanos(oldest);
        long leaseLeftNanos = oldest.holder().leaseEndsNanos() - now.nanos();
        NextStep.Release release =
                releaseOf(CheckRound.release(overdue).keys(), InheritedHolders.inheritedUntilNanos(now.state()));
        Symptom symptom = new Symptom(
                        kind(), client, isTrouble ? Severity.WARNING : Severity.NOTICE, clients.sinceNanos())
                .withSubject(now.subjectOf(keys))
                .keys(keys)
                .clients(List.of(client))
                .addSentence(
                        keys.size() == 1 ? "hanging.one" : "hanging.many",
                        client.snapshot(),
                        now.keysOrPatterns(keys),
                        FindingMessage.span(heldNanos),
                        keys.size())
                .count("keys", keys.size())
                .seconds("heldSeconds", heldNanos)
                .seconds("leaseLeftSeconds", leaseLeftNanos)
                .withAdvice(
                        release,
                        isTrouble ? "hanging.advice" : "hanging.advice.unsure",
                        FindingMessage.span(leaseLeftNanos))
                .chart(() -> now.demandChart(keys));
        usual.ifPresentOrElse(
                hold -> symptom.addSentence("hanging.usual", FindingMessage.span(hold.medianNanos()))
                        .seconds("usualHoldSeconds", hold.medianNanos()),
                () -> symptom.addSentence("hanging.unusual"));
        clients.describe(symptom);
        if (oldest.holder().presence() == ObservedHolder.Presence.GONE) {
            symptom.addSentence("hanging.closed");
        } else if (client.openWaits() > 0 && !client.isConcurrent()) {
            symptom.addSentence("hanging.waits");
        }
        if (!release.probable().isEmpty()) {
            symptom.addSentence("hanging.several");
        }
        now.reportCause(symptom);
    }

    /** Selects the locks of one connection: a closed one if there is any, and otherwise that of the first lock. */
    static NextStep.Release releaseOf(List<ReportedKey> overdue, long inheritedUntilNanos) {
        NextStep.Release ofClosed = DeadHolderCheck.releaseOf(overdue, Set.of());
        if (!ofClosed.keys().isEmpty()) {
            return ofClosed;
        }
        Function<ReportedKey, ClientId> clientOf =
                key -> ClientId.of(Objects.requireNonNull(key.holder()), inheritedUntilNanos);
        ClientId first = clientOf.apply(overdue.getFirst());
        return NextStep.Release.split(overdue, key -> first.isSurely(clientOf.apply(key)));
    }
}
