package io.ticketing.app.operations.analysis.findings.checks;

import io.ticketing.app.operations.analysis.account.ChargedHold;
import io.ticketing.app.operations.analysis.client.Client;
import io.ticketing.app.operations.analysis.findings.FindingMessage;
import io.ticketing.app.operations.analysis.ledger.Cost;
import io.ticketing.app.operations.analysis.locks.LockTracker;
import io.ticketing.app.operations.analysis.locks.Wait;
import io.ticketing.app.operations.analysis.locks.WaiterGroup;
import io.ticketing.app.operations.state.clients.OwnerSeries;
import io.ticketing.protocol.Key;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Who is blocked at one moment.
 *
 * @param clients the clients that wait or were turned away recently; each waiter whose request was not seen is one
 * @param indirect those among them that want only keys whose holders are blocked in turn
 * @param waiting the requests that wait
 */
public record Blocked(int clients, int indirect, int waiting) {
    public static final Blocked NOBODY = new Blocked(0, 0, 0);

    /** A client that was turned away counts as blocked for this long. */
    static final long RECENT_NANOS = 90 * Check.SECOND;

    /** Returns who is blocked by some keys, and by the keys behind them. */
    static Blocked by(List<Key> roots, List<Key> behind, CheckRound now) {
        Set<Client> counted = new HashSet<>();
        Blocked direct = at(roots, counted, now);
        Blocked others = at(behind, counted, now);
        return new Blocked(direct.clients + others.clients, others.clients, direct.waiting + others.waiting);
    }

    private static Blocked at(List<Key> keys, Set<Client> counted, CheckRound now) {
        LockTracker tracker = now.tracker();
        int clients = -counted.size();
        int waiting = 0;
        Set<String> hosts = new HashSet<>();
        for (Key key : keys) {
            for (Wait wait : now.tree().waitsAt(key)) {
                counted.add(wait.client());
                hosts.add(wait.client().host());
                waiting++;
            }
            for (WaiterGroup unseen : tracker.queues().unseen(key, now.nanos())) {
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
        return new Blocked(clients + counted.size(), 0, waiting);
    }

    public Blocked worse(Blocked other) {
        return new Blocked(
                Math.max(clients, other.clients),
                other.clients > clients ? other.indirect : indirect,
                Math.max(waiting, other.waiting));
    }

    public List<FindingMessage> sentences(Cost cost) {
        if (clients == 0 || cost.waitedNanos() == 0) {
            return List.of();
        }
        String name = indirect > 0 ? "impact.indirect" : waiting > clients ? "impact.requests" : "impact.clients";
        FindingMessage count = FindingMessage.of(name, clients, indirect, waiting);
        // Comparing the clients with the waiting requests would make this sentence come and go with each attempt.
        return cost.failed() + cost.refusedTries() == 0
                ? List.of(count)
                : List.of(count, FindingMessage.of("impact.recent", FindingMessage.span(RECENT_NANOS)));
    }
}
