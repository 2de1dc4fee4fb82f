package io.ticketing.app.operations.analysis.alarms;

import io.ticketing.app.operations.analysis.account.Account;
import io.ticketing.app.operations.analysis.ledger.Item;
import io.ticketing.app.operations.analysis.ledger.Meter;
import io.ticketing.app.operations.analysis.ledger.Tally;
import io.ticketing.app.operations.analysis.nodes.NodeAbsences;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.NodeState;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** Measures the value that one threshold limits, by asking the account. This class is not thread-safe. */
final class ThresholdGauge {
    private static final AlarmSubject SERVER = new AlarmSubject.OfServer();

    private final Threshold threshold;
    private final Account account;
    private final NodeAbsences absences;
    private final long sinceNanos;

    /** Whether the waits and expiries that are normal for a key's use are left out. */
    private final boolean respectsUses;

    /** The highest values above the limit since the last measurement, so that a brief excess is not missed. */
    private Map<AlarmSubject, Double> peaks = new HashMap<>();

    private long measurements;

    /** Creates a gauge that ignores what happened before {@code sinceNanos}. */
    ThresholdGauge(Threshold threshold, boolean respectsUses, Account account, NodeAbsences absences, long sinceNanos) {
        this.threshold = threshold;
        this.respectsUses = respectsUses;
        this.account = account;
        this.absences = absences;
        this.sinceNanos = sinceNanos;
        if (threshold.windowNanos() > 0) {
            // The meter counts from when it is first asked for.
            var _ = meter();
        }
    }

    private Meter meter() {
        return account.meter(threshold.windowNanos(), sinceNanos);
    }

    void noteQueue(ReportedKey state) {
        if (threshold instanceof Threshold.Waiters(int limit)) {
            note(state.key(), state.waiters(), limit);
        }
    }

    void noteWait(Key key, long waitedNanos) {
        if (threshold instanceof Threshold.WaitTime(long limitNanos)) {
            note(key, waitedNanos, Math.max(limitNanos, declaredHoldNanos(key)));
        }
    }

    /** Returns the keys, nodes or server that have exceeded the threshold since the last call, with their values. */
    Map<AlarmSubject, Double> measure(ConsoleState state, long nowNanos) {
        measurements++;
        Collection<ReportedKey> contended = account.tracker().keys().contended().values();
        switch (threshold) {
            case Threshold.Waiters _ -> contended.forEach(this::noteQueue);
            case Threshold.WaitTime _ ->
                contended.forEach(key -> noteWait(key.key(), nowNanos - key.oldestWaiterSinceNanos()));
            case Threshold.Share share -> {
                Tally sums = meter().read(nowNanos);
                if (sums.requests() >= Threshold.Share.MIN_ANSWERS) {
                    note(SERVER, 100.0 * share.refusal().countIn(sums) / sums.requests(), share.percent());
                }
            }
            case Threshold.Rate(RefusalKind refusal, double perSecond, long windowNanos) ->
                note(SERVER, refusal.countIn(meter().read(nowNanos)) * 1e9 / windowNanos, perSecond);
            case Threshold.Expiries(int limit, long _) -> note(SERVER, (double) expiries(limit, nowNanos), limit);
            case Threshold.LeaderChanges(int limit, long _) ->
                note(SERVER, (double) leaderChanges(state, nowNanos), limit);
            case Threshold.NodeDown _ ->
                state.nodes()
                        .all()
                        .forEach(node -> absences.absentSince(node)
                                .ifPresent(since -> note(subjectOf(node), (double) (nowNanos - since), (double)
                                        NodeAbsences.GRACE_NANOS)));
        }
        Map<AlarmSubject, Double> passed = peaks;
        peaks = new HashMap<>();
        return passed;
    }

    /** The patterns are asked too, so that a use which becomes known also applies to the earlier expiries. */
    private long expiries(long limit, long nowNanos) {
        Tally sums = meter().read(nowNanos);
        if (!respectsUses) {
            return sums.get(Item.EXPIRIES);
        }
        if (unintended(sums) <= limit) {
            return unintended(sums);
        }
        long ofPatterns = account.patterns().all().stream()
                .filter(pattern -> !pattern.usage().isMeantToExpire(pattern.declared()))
                .mapToLong(pattern -> unintended(pattern.ledger()
                        .since(nowNanos - threshold.windowNanos(), nowNanos)
                        .withHands()))
                .sum();
        return Math.min(unintended(sums), ofPatterns);
    }

    private static long unintended(Tally sums) {
        return sums.get(Item.EXPIRIES) - sums.get(Item.INTENDED_EXPIRIES);
    }

    private long leaderChanges(ConsoleState state, long nowNanos) {
        return state.nodes().leadership().changes().stream()
                .filter(change -> !change.isFirst()
                        && change.atNanos() - sinceNanos >= 0
                        && nowNanos - change.atNanos() < threshold.windowNanos())
                .count();
    }

    static AlarmSubject subjectOf(NodeState node) {
        return new AlarmSubject.OfNode(node.endpoint().client());
    }

    /** Returns whether a wait whose start is unknown may exceed the threshold. */
    boolean mayWaitTooLong(AlarmSubject about, ConsoleState state) {
        return threshold instanceof Threshold.WaitTime
                && stateOf(about).anyMatch(key -> state.undated().includes(key) && !isExempt(key.key()));
    }

    /**
     * Returns since when the threshold has been exceeded, if the state of the key or node shows that. This gives the
     * right start time to an alarm whose cause began before measuring did.
     */
    OptionalLong exceededSince(AlarmSubject about, ConsoleState state) {
        return switch (threshold) {
            case Threshold.Waiters _ ->
                stateOf(about)
                        .filter(_ -> measurements == 1)
                        .mapToLong(ReportedKey::changedNanos)
                        .findAny();
            case Threshold.WaitTime(long limit) ->
                stateOf(about)
                        .mapToLong(key -> key.oldestWaiterSinceNanos() + Math.max(limit, declaredHoldNanos(key.key())))
                        .findAny();
            case Threshold.NodeDown _ ->
                state.nodes().all().stream()
                        .filter(node -> subjectOf(node).equals(about))
                        .flatMapToLong(node -> absences.absentSince(node).stream())
                        .map(since -> since + NodeAbsences.GRACE_NANOS)
                        .findAny();
            case Threshold.Share _, Threshold.Rate _, Threshold.Expiries _, Threshold.LeaderChanges _ ->
                OptionalLong.empty();
        };
    }

    private Stream<ReportedKey> stateOf(AlarmSubject about) {
        return about instanceof AlarmSubject.OfKey(Key key)
                ? Stream.ofNullable(account.tracker().keys().contended().get(key))
                : Stream.empty();
    }

    private long declaredHoldNanos(Key key) {
        return respectsUses ? account.patterns().declared().of(key).longestHoldNanos() : 0;
    }

    private boolean isExempt(Key key) {
        return respectsUses && account.isWaitingNormal(key);
    }

    private void note(Key key, long figure, long limit) {
        if (figure > limit && !isExempt(key)) {
            note(new AlarmSubject.OfKey(key), (double) figure, (double) limit);
        }
    }

    private void note(AlarmSubject subject, double figure, double limit) {
        if (figure > limit) {
            peaks.merge(subject, figure, Math::max);
        }
    }
}
