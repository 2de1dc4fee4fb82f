package io.ticketing.app.operations.analysis.findings;

import io.ticketing.app.operations.analysis.account.ChargedHold;
import io.ticketing.app.operations.analysis.account.HoldCost;
import io.ticketing.app.operations.analysis.client.Client;
import io.ticketing.app.operations.analysis.ledger.Item;
import io.ticketing.app.operations.analysis.ledger.Tally;
import io.ticketing.app.operations.analysis.locks.LockTracker;
import io.ticketing.app.operations.analysis.locks.Wait;
import io.ticketing.app.operations.analysis.locks.WaiterGroup;
import io.ticketing.app.operations.state.clients.OwnerSeries;
import io.ticketing.protocol.Key;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongBinaryOperator;

/**
 * What a finding has cost clients. The first three numbers are of one moment, and the others are totals.
 *
 * @param clients the clients that wait or were turned away recently; each waiter whose request was not seen is one
 * @param indirect those among them that want only keys whose holders are blocked in turn
 * @param waiting the requests that wait
 * @param polledNanos the time that clients have spent between tries without waiting
 */
record Impact(
        int clients, int indirect, int waiting, long waitedNanos, long polledNanos, long failures, long refusedTries) {
    static final Impact NONE = new Impact(0, 0, 0, 0, 0, 0, 0);

    /** A client that was turned away counts as blocked for this long. */
    static final long RECENT_NANOS = 90 * Check.SECOND;

    /** Returns the totals of a period. */
    static Impact of(Tally sums) {
        return new Impact(0, 0, 0, sums.get(Item.WAITED_NANOS), 0, sums.failures(), 0);
    }

    static Impact of(HoldCost cost) {
        return new Impact(0, 0, 0, cost.waitedNanos(), cost.polledNanos(), cost.failures(), cost.refusedTries());
    }

    /** Returns the totals that {@link #addAsLatestTo} has added to a finding's evidence. */
    static Impact ofLatest(Map<String, Number> evidence) {
        return new Impact(
                0,
                0,
                0,
                (long) (evidence.getOrDefault("latestWaitedSeconds", 0).doubleValue() * Check.SECOND),
                0,
                evidence.getOrDefault("latestFailures", 0).intValue(),
                evidence.getOrDefault("latestRefusedTries", 0).intValue());
    }

    /** Returns who is blocked at this moment by some keys, and by the keys behind them. */
    static Impact momentAt(List<Key> roots, List<Key> behind, CheckRound now) {
        Set<Client> counted = new HashSet<>();
        Impact direct = momentAt(roots, counted, now);
        Impact others = momentAt(behind, counted, now);
        return NONE.withMoment(direct.clients + others.clients, others.clients, direct.waiting + others.waiting);
    }

    private static Impact momentAt(List<Key> keys, Set<Client> counted, CheckRound now) {
        LockTracker tracker = now.observations().tracker();
        int clients = -counted.size();
        int waiting = 0;
        Set<String> hosts = new HashSet<>();
        for (Key key : keys) {
            for (Wait wait : now.tree().waitsAt(key)) {
                counted.add(wait.client());
                hosts.add(wait.client().host());
                waiting++;
            }
            for (WaiterGroup unseen : tracker.openWaits().unseen(key, now.nanos())) {
                // A newer one is a known client, on which the events and the key's state do not agree yet.
                clients +=
                        unseen.sinceNanos() <= tracker.coverage().unbrokenSinceNanos(now.nanos()) ? unseen.count() : 0;
                waiting += unseen.count();
            }
            // Without a series of owners, a client that asks again on its other connection looks like a new one.
            now.account().chargedHoldOf(key).map(ChargedHold::demand).stream()
                    .flatMap(demand -> demand.turnedAwaySince(
                            (demand.hasQueued() ? now.nanos() : demand.lastNanos()) - RECENT_NANOS))
                    .filter(client -> hosts.add(client.host())
                            || OwnerSeries.isInSeries(client.snapshot().owner()))
                    .forEachOrdered(counted::add);
        }
        return NONE.withMoment(clients + counted.size(), 0, waiting);
    }

    private Impact withMoment(int allClients, int indirectClients, int requests) {
        return new Impact(allClients, indirectClients, requests, waitedNanos, polledNanos, failures, refusedTries);
    }

    /** Returns these totals with the numbers of the other's moment. */
    Impact withMomentOf(Impact other) {
        return withMoment(other.clients, other.indirect, other.waiting);
    }

    /** Adds the totals, and keeps the worse moment. */
    Impact plus(Impact other) {
        return combine(other, Long::sum);
    }

    /** Returns by how much each of these totals exceeds the other's. */
    Impact beyond(Impact other) {
        return combine(other, (own, theirs) -> Math.max(0, own - theirs));
    }

    /** Subtracts the totals, which may leave a correction below zero. */
    Impact minus(Impact other) {
        return combine(other, (own, theirs) -> own - theirs);
    }

    /** Keeps the higher totals and the worse moment. */
    Impact max(Impact other) {
        return combine(other, Math::max);
    }

    private Impact combine(Impact other, LongBinaryOperator total) {
        return new Impact(
                Math.max(clients, other.clients),
                other.clients > clients ? other.indirect : indirect,
                Math.max(waiting, other.waiting),
                total.applyAsLong(waitedNanos, other.waitedNanos),
                total.applyAsLong(polledNanos, other.polledNanos),
                total.applyAsLong(failures, other.failures),
                total.applyAsLong(refusedTries, other.refusedTries));
    }

    long lostNanos() {
        return waitedNanos + polledNanos;
    }

    /** Returns a sentence for each kind of cost that there was. */
    List<FindingMessage> sentences() {
        List<FindingMessage> sentences = new ArrayList<>();
        if (clients > 0 && waitedNanos > 0) {
            String name = indirect > 0 ? "impact.indirect" : waiting > clients ? "impact.requests" : "impact.clients";
            sentences.add(FindingMessage.of(name, clients, indirect, waiting));
            // Comparing the clients with the waiting requests would make this sentence come and go with each attempt.
            if (failures + refusedTries > 0) {
                sentences.add(FindingMessage.of("impact.recent", FindingMessage.span(RECENT_NANOS)));
            }
        }
        if (waitedNanos > 0) {
            sentences.add(FindingMessage.of(
                    failures > 0 ? "impact.both" : "impact.waited", FindingMessage.span(waitedNanos), failures));
        } else if (failures > 0) {
            sentences.add(FindingMessage.of("impact.failed", failures));
        }
        if (refusedTries > 0) {
            sentences.add(FindingMessage.of("impact.tries", refusedTries));
        }
        return sentences;
    }

    /** Adds the totals that {@link #sentences} tells, which leave out earlier occurrences. */
    void addAsLatestTo(Map<String, Number> evidence) {
        if (!equals(NONE)) {
            evidence.put("latestWaitedSeconds", Symptom.seconds(waitedNanos));
            evidence.put("latestFailures", failures);
            evidence.put("latestRefusedTries", refusedTries);
        }
    }

    void addTo(Map<String, Number> evidence) {
        if (clients > 0) {
            evidence.put("blockedClients", (long) clients);
            evidence.put("waiting", (long) waiting);
        }
        if (!equals(NONE)) {
            evidence.put("lostSeconds", Symptom.seconds(lostNanos()));
            evidence.put("failures", failures);
        }
    }
}
