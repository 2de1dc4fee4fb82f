package io.ticketing.app.diagnosis;

import io.ticketing.app.insight.client.Client;
import io.ticketing.app.insight.pattern.UsualHold;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.protocol.Key;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Finds a client that has held a key far longer than usual while other clients want the key. */
final class HangingHolderCheck implements Check {
    private static final long SHORTEST_HANG_NANOS = 10 * SECOND;
    private static final int TIMES_A_LONG_HOLD = 3;

    /**
     * How long other clients must want the key. A single round of attempts, such as from the instances of a scheduler,
     * is too short to count.
     */
    private static final long SHORTEST_DEMAND_NANOS = 3 * SECOND;

    /**
     * How long other clients must want the key if its typical hold time is unknown. Their lost time is then the only
     * evidence.
     */
    private static final long DEMAND_WITHOUT_USUAL_HOLD_NANOS = 20 * SECOND;

    @Override
    public FindingKind kind() {
        return FindingKind.HANGING_HOLDER;
    }

    /**
     * Examines the holders that are not waiting first, because a holder that waits for another key may itself be a
     * victim.
     */
    @Override
    public void examine(Examination now) {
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

    private static boolean isOverdue(BlockedGrant grant, Examination now) {
        long heldNanos = now.heldNanos(grant);
        return heldNanos >= SHORTEST_HANG_NANOS
                && now.usualHold(grant.key())
                        .map(usual -> usual.isExceeded(TIMES_A_LONG_HOLD, heldNanos))
                        // If the key had B replies recently, a full queue is the better explanation.
                        .orElseGet(() -> grant.blockage() == null
                                || grant.blockage().lastBusyNanos() < now.nanos() - SHORTEST_HANG_NANOS);
    }

    private void examine(Client client, List<BlockedGrant> overdue, Examination now) {
        Victims victims = Victims.of(overdue, now);
        BlockedGrant oldest = overdue.getFirst();
        Optional<UsualHold> usual = now.usualHold(oldest.key());
        long demandNanos = victims.lastWantedNanos() - victims.sinceNanos();
        if (demandNanos < (usual.isPresent() ? SHORTEST_DEMAND_NANOS : DEMAND_WITHOUT_USUAL_HOLD_NANOS)
                || !victims.areCurrent(now.stands(kind(), client) || usual.isEmpty(), now)) {
            return;
        }
        // Some long holds are intended: standby instances poll their leader's key for days, and the acquire command
        // holds a key on purpose.
        boolean isDeliberate = client.wasDisconnectSeen() && DeadHolderCheck.isCommand(client, List.of(oldest.state()));
        boolean isTrouble =
                usual.isPresent() || (!isDeliberate && overdue.stream().anyMatch(BlockedGrant::wasWaitedFor));
        List<Key> keys = Examination.keysOf(overdue);
        long heldNanos = now.heldNanos(oldest);
        long leaseLeftNanos = oldest.holder().leaseEndsNanos() - now.nanos();
        Symptom symptom = new Symptom(
                        kind(), client, isTrouble ? Severity.WARNING : Severity.NOTICE, victims.sinceNanos())
                .about(now.subjectOf(keys))
                .keys(keys)
                .clients(List.of(client))
                .says(
                        keys.size() == 1 ? "hanging.one" : "hanging.many",
                        client.party(),
                        now.named(keys),
                        Sentence.span(heldNanos),
                        keys.size())
                .count("keys", keys.size())
                .seconds("heldSeconds", heldNanos)
                .seconds("leaseLeftSeconds", leaseLeftNanos)
                .advises(
                        Examination.release(overdue),
                        isTrouble ? "hanging.advice" : "hanging.advice.unsure",
                        Sentence.span(leaseLeftNanos))
                .chart(() -> now.demandChart(keys));
        usual.ifPresentOrElse(
                hold -> symptom.says("hanging.usual", Sentence.span(hold.medianNanos()))
                        .seconds("usualHoldSeconds", hold.medianNanos()),
                () -> symptom.says("hanging.unusual"));
        victims.describe(symptom);
        if (oldest.holder().presence() == ObservedHolder.Presence.GONE) {
            symptom.says("hanging.closed");
        } else if (client.openWaits() > 0 && !client.isConcurrent()) {
            symptom.says("hanging.waits");
        }
        now.reportCause(symptom);
    }
}
