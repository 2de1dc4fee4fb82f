package io.ticketing.app.operations.analysis.alarms;

import io.ticketing.app.operations.analysis.series.SlidingWindow;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Measures the value that one threshold limits. This class is not thread-safe. */
final class ThresholdGauge {
    private static final int SLOTS = 60;
    private static final AlarmSubject SERVER = new AlarmSubject.OfServer();

    private final Threshold threshold;
    private final Exemptions exemptions;
    private final ExpiryCounter expired;
    private final SlidingWindow<AtomicLong> hits;
    private final SlidingWindow<AtomicLong> answers;

    /**
     * The peak values above the limit since the last measurement. They ensure that a brief excess between measurements
     * is detected.
     */
    private Map<AlarmSubject, Double> peaks = new HashMap<>();

    private long measurements;

    ThresholdGauge(Threshold threshold, Exemptions exemptions) {
        this.threshold = threshold;
        this.exemptions = exemptions;
        this.expired = new ExpiryCounter(threshold.windowNanos(), SLOTS, exemptions);
        this.hits = new SlidingWindow<>(threshold.windowNanos(), SLOTS, AtomicLong::new);
        this.answers = new SlidingWindow<>(threshold.windowNanos(), SLOTS, AtomicLong::new);
    }

    /** Records the contended keys that changed, the new events, and the times of leader changes. */
    void accept(ThresholdInputs watched, List<ReportedKey> keys, List<ReportedEvent> events, List<Long> leaderChanges) {
        switch (threshold) {
            case Threshold.Waiters(int limit) -> keys.forEach(key -> note(key.key(), key.waiters(), limit));
            case Threshold.WaitTime(long limit) ->
                events.forEach(event -> event.keys().forEach(key -> note(key, watched.waitedNanos(event), limit)));
            case Threshold.Share share -> {
                count(answers, events, RefusalKind::isAnswer);
                count(hits, events, share.refusal()::is);
            }
            case Threshold.Rate rate -> count(hits, events, rate.refusal()::is);
            case Threshold.Expiries _ -> events.forEach(expired::accept);
            case Threshold.LeaderChanges _ ->
                leaderChanges.forEach(nanos -> hits.at(nanos).incrementAndGet());
            case Threshold.NodeDown _ -> {}
        }
    }

    /**
     * Returns the keys, nodes or server that exceed the threshold now or have exceeded it since the last call, with
     * their values.
     */
    Map<AlarmSubject, Double> measure(ThresholdInputs watched, long nowNanos) {
        measurements++;
        double count = sum(hits, nowNanos);
        switch (threshold) {
            case Threshold.Waiters(int limit) -> watched.forEachContended(key -> note(key.key(), key.waiters(), limit));
            case Threshold.WaitTime(long limit) ->
                watched.forEachContended(key -> note(key.key(), nowNanos - key.oldestWaiterSinceNanos(), limit));
            case Threshold.Share share -> {
                double all = sum(answers, nowNanos);
                note(SERVER, all < Threshold.Share.MIN_ANSWERS ? 0 : 100 * count / all, share.percent());
            }
            case Threshold.Rate rate -> note(SERVER, count * 1e9 / rate.windowNanos(), rate.perSecond());
            case Threshold.Expiries expiries -> note(SERVER, (double) expired.count(nowNanos), expiries.limit());
            case Threshold.LeaderChanges changes -> note(SERVER, count, changes.limit());
            case Threshold.NodeDown _ ->
                watched.absentNodes()
                        .forEach((node, since) ->
                                note(node, (double) (nowNanos - since), (double) Threshold.NodeDown.GRACE_NANOS));
        }
        Map<AlarmSubject, Double> passed = peaks;
        peaks = new HashMap<>();
        passed.entrySet()
                .removeIf(peak -> peak.getKey() instanceof AlarmSubject.OfKey(Key key)
                        && isExempt(key, peak.getValue(), watched));
        return passed;
    }

    private boolean isExempt(Key key, double figure, ThresholdInputs watched) {
        return threshold instanceof Threshold.WaitTime
                ? hasStandbys(key, watched) || figure <= exemptions.declaredHoldNanos(key)
                : exemptions.areStandbys(key, (int) figure);
    }

    private boolean hasStandbys(Key key, ThresholdInputs watched) {
        return exemptions.areStandbys(
                key, watched.contended(key).map(ReportedKey::waiters).orElse(0));
    }

    /** Returns whether a wait whose start is unknown may exceed the threshold. */
    boolean mayWaitTooLong(AlarmSubject about, ThresholdInputs watched) {
        return threshold instanceof Threshold.WaitTime
                && about instanceof AlarmSubject.OfKey(Key key)
                && watched.mayWaitLonger(key)
                && !hasStandbys(key, watched);
    }

    /**
     * Returns since when the threshold has been exceeded, if the state of the key or node shows that. This gives the
     * right start time to an alarm whose cause began before measuring did.
     */
    OptionalLong exceededSince(AlarmSubject about, ThresholdInputs watched) {
        Stream<ReportedKey> found =
                about instanceof AlarmSubject.OfKey(Key key) ? watched.contended(key).stream() : Stream.empty();
        return switch (threshold) {
            case Threshold.Waiters _ ->
                found.filter(_ -> measurements == 1)
                        .mapToLong(ReportedKey::changedNanos)
                        .findAny();
            case Threshold.WaitTime(long limit) ->
                found.mapToLong(key ->
                                key.oldestWaiterSinceNanos() + Math.max(limit, exemptions.declaredHoldNanos(key.key())))
                        .findAny();
            case Threshold.NodeDown _ ->
                Stream.ofNullable(watched.absentNodes().get(about))
                        .mapToLong(since -> since + Threshold.NodeDown.GRACE_NANOS)
                        .findAny();
            case Threshold.Share _, Threshold.Rate _, Threshold.Expiries _, Threshold.LeaderChanges _ ->
                OptionalLong.empty();
        };
    }

    private void note(Key key, long figure, long limit) {
        note(new AlarmSubject.OfKey(key), (double) figure, (double) limit);
    }

    private void note(AlarmSubject subject, double figure, double limit) {
        if (figure > limit) {
            peaks.merge(subject, figure, Math::max);
        }
    }

    private static void count(
            SlidingWindow<AtomicLong> in, List<ReportedEvent> events, Predicate<ReportedEvent> which) {
        events.stream().filter(which).forEach(event -> in.at(event.atNanos()).incrementAndGet());
    }

    private static double sum(SlidingWindow<AtomicLong> window, long nowNanos) {
        return window.upTo(nowNanos).stream()
                .mapToDouble(AtomicLong::doubleValue)
                .sum();
    }
}
