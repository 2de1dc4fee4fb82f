package io.ticketing.app.operations.analysis.usage;

import io.ticketing.app.operations.analysis.client.Client;
import io.ticketing.app.operations.analysis.ledger.Plausible;
import io.ticketing.observer.proto.UsualLease;
import org.jspecify.annotations.Nullable;

/**
 * Weighs the holds that looked like a leader's term of office against those that did not. A deployment cuts several
 * terms short, so a short hold counts fully only if its holder came back for more. This class is not thread-safe.
 */
final class Terms {
    /** A deployment cuts one term after another short, so fewer short holds do not rule out a leader. */
    private static final int HOLDS_OF_A_DEPLOYMENT = 10;

    private long terms;
    private long shortHolds;
    private long returns;
    private @Nullable Client lastHolder;
    private long acquiresOfLastHolder;

    void addTerm() {
        terms++;
    }

    void addShortHold(Client holder) {
        returns = returns();
        shortHolds++;
        lastHolder = holder;
        acquiresOfLastHolder = holder.current().acquires();
    }

    private long returns() {
        return returns + (lastHolder != null && lastHolder.current().acquires() > acquiresOfLastHolder ? 1 : 0);
    }

    private long evidenceAgainst() {
        return Math.max(returns(), shortHolds / HOLDS_OF_A_DEPLOYMENT);
    }

    boolean prevail() {
        return terms > evidenceAgainst();
    }

    boolean areUncontradicted() {
        return evidenceAgainst() == 0;
    }

    void merge(Terms other) {
        terms += other.terms;
        shortHolds += other.shortHolds;
        returns += other.returns();
    }

    void write(UsualLease.Builder lease) {
        lease.setTerms(terms).setShortHolds(shortHolds).setReturns(returns());
    }

    void recall(UsualLease lease) {
        terms = Plausible.count(lease.getTerms());
        shortHolds = Plausible.count(lease.getShortHolds());
        returns = Plausible.count(lease.getReturns());
    }
}
