package io.ticketing.app.operations.analysis.incidents;

import io.ticketing.app.operations.analysis.account.Account;
import io.ticketing.app.operations.analysis.account.ChargedHold;
import io.ticketing.app.operations.analysis.account.Charges;
import io.ticketing.app.operations.analysis.account.HoldRecord;
import io.ticketing.app.operations.analysis.account.HolderRole;
import io.ticketing.app.operations.analysis.account.PatternAccount;
import io.ticketing.app.operations.analysis.findings.Measure;
import io.ticketing.app.operations.analysis.ledger.Bar;
import io.ticketing.app.operations.analysis.ledger.Failures;
import io.ticketing.app.operations.analysis.ledger.Item;
import io.ticketing.app.operations.analysis.ledger.Tally;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Recognizes harm that is over before anybody could act, at one instant of the local monotonic clock. */
final class HealingHarm {
    /** A person who is woken cannot act sooner than this. */
    static final long REACTION_NANOS = TimeUnit.SECONDS.toNanos(90);

    private static final int FEW_STALLS = 7;
    private static final long STALL_NANOS = TimeUnit.SECONDS.toNanos(20);

    private final Account account;
    private final long nowNanos;

    /** When the youngest overdue hold of each pattern began. */
    private @Nullable Map<PatternAccount, Long> lastOverdueNanos;

    HealingHarm(Account account, long nowNanos) {
        this.account = account;
        this.nowNanos = nowNanos;
    }

    /** Returns whether the harm comes from a few stalls, or from the holds of one crash whose leases are about to end. */
    boolean heals(PatternAccount pattern, Suffering harm, Charges charges) {
        if (!harm.holder().isEmpty()) {
            return harm.key()
                    .flatMap(account::chargedHoldOf)
                    .filter(hold -> hold.grantedNanos() <= harm.sinceNanos()
                            && hold.leaseEndsNanos() <= nowNanos + REACTION_NANOS
                            && !isFollowedByAnother(hold))
                    .isPresent();
        }
        return shareOfCrashAt(harm.sinceNanos(), charges) >= Charges.MOST
                || (harm.measure() instanceof Measure.Failures failed
                        && (isAFewStalls(pattern, charges)
                                || isACrashBesideUsualFailures(pattern, harm, failed.share(), charges)));
    }

    /** A heavy tail now and then brings a few long holds within minutes. */
    private boolean isAFewStalls(PatternAccount pattern, Charges charges) {
        Tally recent = pattern.ledger().since(nowNanos - Bar.WINDOW_NANOS, nowNanos);
        List<HoldRecord> stalls =
                charges.where(hold -> hold.chargeNanos() >= Tally.FAILURE_NANOS).holds();
        return recent.unexpected().failureShare() < Failures.NARROW_SHARE
                && !recent.has(Item.BUSY)
                && !stalls.isEmpty()
                && stalls.size() < FEW_STALLS
                && stalls.stream().allMatch(hold -> hold.heldNanos() < STALL_NANOS);
    }

    /** A pattern's usual failures make the harm of one crash seem to begin earlier, and to have other causes too. */
    private boolean isACrashBesideUsualFailures(
            PatternAccount pattern, Suffering harm, double failedShare, Charges charges) {
        double limit = (harm.key().isPresent() ? Failures.NARROW_SHARE : Failures.PATTERN_SHARE)
                + Failures.twiceUsualShareOf(pattern.ledger());
        LongSummaryStatistics granted = charges.holds().stream()
                .filter(HealingHarm::isLeftBehind)
                .mapToLong(HoldRecord::grantedNanos)
                .summaryStatistics();
        if (granted.getCount() == 0 || granted.getMax() - granted.getMin() > Bar.SLICE_NANOS) {
            return false;
        }
        double ofCrash = shareOfCrashAt(granted.getMin(), charges);
        // The limit counts repeated time-outs once, and the harm's share counts them all.
        Tally.Unexpected recent =
                pattern.ledger().since(harm.sinceNanos(), nowNanos).unexpected();
        double givenUpShare = failedShare * recent.givenUp() / (double) Math.max(1, recent.failures());
        return ofCrash > 0 && givenUpShare * (1 - ofCrash) < limit;
    }

    private static boolean isLeftBehind(HoldRecord hold) {
        return hold.isRunning() ? hold.wasDisconnected() || hold.heldNanos() >= STALL_NANOS : !hold.isReleased();
    }

    private double shareOfCrashAt(long crashNanos, Charges charges) {
        return charges.shareOf(hold -> !hold.isReleased()
                && hold.grantedNanos() <= crashNanos + Bar.SLICE_NANOS
                && hold.grantedNanos() + hold.leaseNanos() <= nowNanos + REACTION_NANOS);
    }

    /** One crash leaves all its locks behind at once, so a later one shows that the trouble goes on. */
    private boolean isFollowedByAnother(ChargedHold first) {
        if (lastOverdueNanos == null) {
            lastOverdueNanos = account.chargedHolds().stream()
                    .filter(hold -> hold.isOverdueAt(nowNanos) && hold.role() == HolderRole.WORKER)
                    .collect(Collectors.toMap(ChargedHold::pattern, ChargedHold::grantedNanos, Math::max));
        }
        return lastOverdueNanos.getOrDefault(first.pattern(), Long.MIN_VALUE) > first.grantedNanos() + Bar.SLICE_NANOS;
    }
}
