package io.ticketing.app.operations.analysis.findings;

import io.ticketing.app.operations.analysis.account.ChargedHold;
import io.ticketing.app.operations.analysis.ledger.Ledger;
import io.ticketing.app.operations.analysis.locks.KeysByClient;
import io.ticketing.app.operations.platform.BoundedMap;
import java.util.HashMap;
import java.util.Map;

/**
 * Tells what a finding has cost since it was last reported. Its holds and ledgers come and go, so the totals of one moment
 * would stand still whenever one of them has gone.
 */
final class RunningCosts {
    private final Map<ChargedHold, Impact> ofHolds = new BoundedMap<>(KeysByClient.MAX_LISTED, true);
    private Map<Ledger, Impact> ofLedgers = Map.of();

    /** A new hold adds all its cost. A new ledger adds nothing yet, because it may overlap one that has gone. */
    Impact addedBy(Symptom symptom) {
        Impact added = addedBy(symptom.holds());
        Map<Ledger, Impact> next = new HashMap<>();
        for (Ledger ledger : symptom.ledgers()) {
            Impact total = Impact.of(ledger.total());
            Impact before = ofLedgers.getOrDefault(ledger, total);
            added = added.plus(total.beyond(before));
            next.put(ledger, total.max(before));
        }
        ofLedgers = next;
        return added.minus(addedBy(symptom.foreignHolds()));
    }

    private Impact addedBy(Map<ChargedHold, Impact> holds) {
        Impact added = Impact.NONE;
        for (Map.Entry<ChargedHold, Impact> hold : holds.entrySet()) {
            added = added.plus(hold.getValue().beyond(ofHolds.getOrDefault(hold.getKey(), Impact.NONE)));
            ofHolds.merge(hold.getKey(), hold.getValue(), Impact::max);
        }
        return added;
    }

    void clear() {
        ofHolds.clear();
        ofLedgers = Map.of();
    }
}
