package io.ticketing.app.operations.analysis.findings.engine;

import io.ticketing.app.operations.analysis.account.ChargedHold;
import io.ticketing.app.operations.analysis.findings.checks.Check;
import io.ticketing.app.operations.analysis.findings.checks.Symptom;
import io.ticketing.app.operations.analysis.ledger.Cost;
import io.ticketing.app.operations.analysis.ledger.Ledger;
import io.ticketing.app.operations.analysis.locks.KeysByClient;
import io.ticketing.app.operations.platform.BoundedMap;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Tells what a finding has cost since it was last asked. Its holds and ledgers come and go, so the totals of one
 * moment would stand still whenever one of them has gone.
 */
final class RunningCosts {
    /** A hold is followed for this long after it was last blamed, because requests go on failing up to its very end. */
    private static final long FOLLOWED_NANOS = 10 * Check.SECOND;

    private final Map<ChargedHold, Cost> counted = new BoundedMap<>(KeysByClient.MAX_LISTED, true);
    private final Map<ChargedHold, Cost> foreign = new BoundedMap<>(KeysByClient.MAX_LISTED, true);
    private final Map<ChargedHold, Long> blamedNanos = new BoundedMap<>(KeysByClient.MAX_LISTED, false);
    private Map<Ledger, Cost> ofLedgers = Map.of();
    private Cost owedToOthers = Cost.NONE;
    private long countedNanos = Long.MIN_VALUE;

    /** A new hold adds all its cost. A new ledger may overlap one that has gone, so it can only raise the total to its own. */
    Cost add(Symptom symptom, Cost total, long nowNanos) {
        symptom.holds().keySet().forEach(hold -> blamedNanos.put(hold, nowNanos));
        Cost sum = total.plus(addedBy(symptom.holds(), counted));
        owedToOthers = owedToOthers.plus(addedBy(symptom.foreignHolds(), foreign));
        if (symptom.costsUntilNanos(nowNanos) <= countedNanos) {
            // What the ledgers book after its last hold counts only if another such hold follows.
            return sum;
        }
        countedNanos = nowNanos;
        for (Map.Entry<Ledger, Cost> before : ofLedgers.entrySet()) {
            sum = sum.plus(Cost.of(before.getKey().total()).beyond(before.getValue()));
        }
        Map<Ledger, Cost> next = new HashMap<>();
        symptom.ledgers()
                .forEach(ledger ->
                        next.put(ledger, Cost.of(ledger.total()).max(ofLedgers.getOrDefault(ledger, Cost.NONE))));
        Cost own = sum.beyond(owedToOthers)
                .max(ofLedgers.keySet().containsAll(next.keySet()) ? Cost.NONE : symptom.cost());
        ofLedgers = next;
        owedToOthers = Cost.NONE;
        return own;
    }

    /** Returns what the holds that have just ended have cost since they were last blamed. */
    Cost addedAtTheirEnds(long nowNanos) {
        Cost added = addedBy(
                blamedNanos.keySet().stream()
                        .filter(ChargedHold::hasEnded)
                        .collect(Collectors.toMap(hold -> hold, ChargedHold::cost)),
                counted);
        blamedNanos.values().removeIf(nanos -> nowNanos - nanos > FOLLOWED_NANOS);
        return added;
    }

    private static Cost addedBy(Map<ChargedHold, Cost> holds, Map<ChargedHold, Cost> known) {
        Cost added = Cost.NONE;
        for (Map.Entry<ChargedHold, Cost> hold : holds.entrySet()) {
            added = added.plus(hold.getValue().beyond(known.getOrDefault(hold.getKey(), Cost.NONE)));
            known.merge(hold.getKey(), hold.getValue(), Cost::max);
        }
        return added;
    }

    /** Stops following the holds that another finding blames now, and returns what they have cost up to here. */
    Cost handOver(Set<ChargedHold> holds) {
        return holds.stream()
                .filter(hold -> blamedNanos.remove(hold) != null)
                .map(hold -> counted.getOrDefault(hold, Cost.NONE))
                .reduce(Cost.NONE, Cost::plus);
    }

    /** Lets go of all that an ended finding no longer needs. */
    void trim() {
        counted.keySet().retainAll(blamedNanos.keySet());
        foreign.clear();
        ofLedgers = Map.of();
    }
}
