package io.ticketing.app.operations.analysis.incidents;

import io.ticketing.app.operations.analysis.account.Account;
import io.ticketing.app.operations.analysis.account.ChargedHold;
import io.ticketing.app.operations.analysis.account.Demand;
import io.ticketing.app.operations.analysis.account.PatternAccount;
import io.ticketing.app.operations.analysis.account.PatternAccounts;
import io.ticketing.app.operations.analysis.account.Rounds;
import io.ticketing.app.operations.analysis.client.Client;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.findings.Measure;
import io.ticketing.app.operations.analysis.ledger.Bar;
import io.ticketing.app.operations.analysis.locks.LockTracker;
import io.ticketing.app.operations.analysis.series.TimeWindow;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.protocol.Key;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds work that no longer happens, at one instant of the local monotonic clock. */
record StoppedWork(Account account, LockTracker tracker, long nowNanos) {
    private static final long MINUTE = TimeWindow.MINUTE.nanos();

    /** Work has stopped when it has been missed for this many rounds, and for at least a minute. */
    private static final int ROUNDS = 10;

    private static final long LONG_RUN_NANOS = 4 * MINUTE;

    /** Returns the work that a running hold has stopped. */
    Optional<Suffering> behind(ChargedHold hold, Predicate<Key> isHolderDead) {
        Demand demand = hold.demand();
        Optional<Rounds> rounds = hold.pattern().rounds().of(hold.key());
        Optional<Long> roundNanos = rounds.flatMap(Rounds::roundNanos);
        // If one holder after another has crashed, the work has stopped since the first of them.
        long abandonedNanos =
                rounds.map(own -> own.abandonedBefore(hold.grantedNanos())).orElse(Long.MAX_VALUE);
        long stoppedNanos = Math.min(abandonedNanos, hold.grantedNanos());
        long missedNanos = Math.min(abandonedNanos, demand.firstNanos());
        if (demand.lastNanos() == Long.MIN_VALUE
                || served(missedNanos) < MINUTE
                || !isStillAsked(demand.lastNanos(), roundNanos.orElse(0L))) {
            return Optional.empty();
        }
        Client holder = hold.client();
        if (hold.usage().hasStandbys() && holder.isDisconnected() && isHolderDead.test(hold.key())) {
            long goneNanos = served(holder.disconnectedNanos());
            return Optional.of(at(hold.key(), new Measure.Leaderless(goneNanos), holder.disconnectedNanos(), holder))
                    .filter(_ -> goneNanos >= MINUTE);
        }
        // A job skips its rounds on purpose during a run that is no longer than an earlier one.
        if (!hold.isOverdueAt(nowNanos) || (!demand.hasQueued() && hold.isUsualAt(nowNanos))) {
            return Optional.empty();
        }
        Rounds ofAll = hold.pattern().rounds().ofAll();
        long workedNanos = served(stoppedNanos);
        // A leader renews its key by the clock, so it cannot have a long run. Whoever queues behind a key that is
        // seldom used has missed a round each minute.
        boolean hasRounds =
                roundNanos.isPresent() || (demand.hasQueued() && hold.profile().isHoldKnown());
        boolean hasStopped = hold.usage().isRenewed()
                || (hasRounds && areRoundsMissed(workedNanos, roundNanos.orElse(MINUTE), demand))
                || ofAll.roundNanos()
                        .filter(nanos ->
                                areRoundsMissed(Math.min(workedNanos, served(ofAll.doneNanos())), nanos, demand))
                        .isPresent();
        return Optional.of(at(hold.key(), new Measure.Stopped(nowNanos - stoppedNanos), missedNanos, holder))
                .filter(_ -> hasStopped);
    }

    /** Returns the work that has stopped because a new host takes a key again and again. */
    Optional<Suffering> displacedIn(PatternAccount pattern) {
        return pattern.rounds()
                .displaced()
                .filter(rounds -> rounds.isDisplacedAt(account.chargedHoldOf(rounds.key())
                        .map(ChargedHold::grantedNanos)
                        .orElse(nowNanos)))
                .filter(rounds -> rounds.hasNewcomerReturned(account.chargedHoldOf(rounds.key())))
                .filter(rounds -> rounds.roundNanos()
                        .filter(nanos -> areRoundsMissed(served(rounds.displacedSinceNanos()), nanos)
                                && isStillAsked(rounds.askedNanos(), nanos))
                        .isPresent())
                .filter(rounds -> account.patterns()
                        .declared()
                        .of(rounds.key())
                        .longestHold()
                        .isEmpty())
                .map(rounds -> at(
                        rounds.key(),
                        new Measure.Stopped(nowNanos - rounds.displacedSinceNanos()),
                        rounds.displacedSinceNanos(),
                        rounds.newcomer().orElseThrow()));
    }

    /** Returns the holds that have outlasted their declared length by a slice, whether or not anybody wants their keys. */
    Stream<Suffering> overlongHolds() {
        PatternAccounts patterns = account.patterns();
        if (!patterns.declared().hasLongestHold()) {
            return Stream.empty();
        }
        return tracker.keys().all().values().stream().mapMulti((state, found) -> {
            ObservedHolder holder = state.holder();
            if (holder != null && nowNanos - holder.grantedNanos() > Bar.SLICE_NANOS && !state.isExpiredAt(nowNanos)) {
                long declaredNanos = patterns.declared().of(state.key()).longestHoldNanos();
                if (declaredNanos > 0 && served(holder.grantedNanos()) > declaredNanos + Bar.SLICE_NANOS) {
                    found.accept(at(
                            state.key(),
                            new Measure.Overlong(nowNanos - holder.grantedNanos(), declaredNanos),
                            holder.grantedNanos() + declaredNanos,
                            tracker.holds().clientOf(holder)));
                }
            }
        });
    }

    /** Nobody waits for a job that is only tried, and it may have a long run now and then, so it gets more time. */
    private static boolean areRoundsMissed(long nanos, long roundNanos, Demand demand) {
        return areRoundsMissed(nanos, roundNanos)
                && (demand.hasQueued() || nanos >= Math.min(LONG_RUN_NANOS, 3 * ROUNDS * roundNanos));
    }

    private static boolean areRoundsMissed(long nanos, long roundNanos) {
        return nanos >= Math.max(MINUTE, ROUNDS * roundNanos);
    }

    private boolean isStillAsked(long askedNanos, long roundNanos) {
        return nowNanos - askedNanos <= Math.max(MINUTE / 2, 2 * roundNanos);
    }

    /** Returns the time since an instant, without the outages of the service. */
    private long served(long sinceNanos) {
        return Math.round((nowNanos - sinceNanos) * tracker.coverage().servedShare(sinceNanos, nowNanos));
    }

    private Suffering at(Key key, Measure measure, long sinceNanos, Client holder) {
        return new Suffering(new Subject.OfKey(key), measure, sinceNanos, nowNanos, holder.host());
    }
}
