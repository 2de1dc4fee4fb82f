package io.ticketing.app.operations.analysis.findings.engine;

import io.ticketing.app.operations.analysis.alarms.Alarm;
import io.ticketing.app.operations.analysis.alarms.AlarmSubject;
import io.ticketing.app.operations.analysis.alarms.AlarmsSnapshot;
import io.ticketing.app.operations.analysis.alarms.Threshold;
import io.ticketing.app.operations.analysis.findings.Diagnosis;
import io.ticketing.app.operations.analysis.findings.EvidenceChart;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.FindingMessage;
import io.ticketing.app.operations.analysis.findings.NextStep;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.findings.Variant;
import io.ticketing.app.operations.analysis.findings.checks.Check;
import io.ticketing.app.operations.analysis.findings.checks.Symptom;
import io.ticketing.app.operations.analysis.series.TimeWindow;
import io.ticketing.app.operations.analysis.statistics.activity.Activity;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.protocol.Key;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Adds the alarms of exceeded thresholds to the list of findings, unless a listed problem of at least the same
 * severity explains them. A threshold that the user chose produces a warning. The default thresholds produce only
 * notices, because they may not suit the application.
 */
public final class ThresholdFindings {
    /**
     * The tolerance for matching an alarm to its cause. An alarm is measured over a window, so it may begin or end
     * slightly apart from the cause.
     */
    private static final long SLACK_NANOS = 15 * Check.SECOND;

    private ThresholdFindings() {}

    /**
     * Returns the diagnosis with an added problem for each unexplained alarm of the last hour. This method may be
     * called from any thread.
     */
    public static Diagnosis add(Diagnosis diagnosis, AlarmsSnapshot alarms, Activity activity) {
        List<Finding> causes = diagnosis.activeAndEnded().toList();
        long nowNanos = diagnosis.scope().toNanos();
        Function<List<Alarm>, Stream<Finding>> unexplained = all -> all.stream()
                .filter(alarm -> sentence(alarm.threshold()).isPresent())
                .filter(alarm -> causes.stream().noneMatch(cause -> explains(cause, alarm, nowNanos)))
                .collect(Collectors.groupingBy(ThresholdFindings::cause, LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(together -> finding(together, activity));
        List<Alarm> ofLastHour = alarms.ended().stream()
                .filter(alarm -> alarm.end().orElseThrow().nowNanos() >= nowNanos - TimeWindow.HOUR.nanos())
                .toList();
        return new Diagnosis(
                Stream.concat(diagnosis.active().stream(), unexplained.apply(alarms.current()))
                        .sorted(Finding.BY_IMPORTANCE)
                        .toList(),
                Stream.concat(diagnosis.ended().stream(), unexplained.apply(ofLastHour))
                        .sorted(Comparator.comparingLong(
                                finding -> -finding.untilNanos().orElseThrow()))
                        .toList(),
                diagnosis.leftOut(),
                diagnosis.scope(),
                diagnosis.judged());
    }

    /**
     * Returns the value by which alarms are grouped. Keys that exceed the same threshold at the same time are reported
     * as one problem.
     */
    private static Object cause(Alarm alarm) {
        return alarm.about() instanceof AlarmSubject.OfKey
                ? List.of(alarm.threshold(), alarm.end().map(end -> end.nowNanos() / SLACK_NANOS))
                : alarm.number();
    }

    private static Severity severity(Alarm alarm) {
        return alarm.threshold().isDefault() ? Severity.NOTICE : Severity.WARNING;
    }

    private static boolean explains(Finding cause, Alarm alarm, long nowNanos) {
        long fromNanos = cause.firstNanos() - SLACK_NANOS;
        long toNanos = cause.untilNanos().orElse(nowNanos)
                + SLACK_NANOS
                + alarm.threshold().windowNanos();
        long startNanos = alarm.start().nowNanos();
        Optional<Long> endNanos = alarm.end().map(ClockMapping::nowNanos);
        boolean overlaps = fromNanos <= endNanos.orElse(Long.MAX_VALUE)
                && (cause.isActive() || toNanos >= endNanos.orElse(startNanos));
        if (!overlaps || !cause.severity().isAtLeast(severity(alarm))) {
            return false;
        }
        if (cause.kind() == FindingKind.THRESHOLD) {
            return cause.isOf(alarm.threshold());
        }
        // The wait after a crash concerns every key, so it must not hide an alarm that began before it or outlasts it.
        boolean isFromGrace =
                cause.is(Variant.GRACE) && startNanos >= fromNanos && endNanos.orElse(nowNanos) <= toNanos;
        boolean blocksKeys = isFromGrace || (!cause.keys().isEmpty() && cause.kind() != FindingKind.RESTART);
        return switch (alarm.threshold()) {
            case Threshold.Waiters _, Threshold.WaitTime _ ->
                isFromGrace || (alarm.about() instanceof AlarmSubject.OfKey(Key key) && cause.concerns(key));
            case Threshold.Share _, Threshold.Rate _ -> blocksKeys || cause.kind() == FindingKind.CAPACITY;
            case Threshold.Expiries _ ->
                Set.of(
                                FindingKind.LEASE_OVERRUN,
                                FindingKind.DEAD_HOLDER,
                                FindingKind.ORPHANED_GRANT,
                                FindingKind.LEAK,
                                FindingKind.UNRELEASED_LOCKS)
                        .contains(cause.kind());
            case Threshold.LeaderChanges _, Threshold.NodeDown _ -> cause.kind() == FindingKind.NO_LEADER;
        };
    }

    private static Finding finding(List<Alarm> together, Activity activity) {
        Alarm first = together.getFirst();
        Alarm worst = Collections.max(together, Comparator.comparingDouble(Alarm::worst));
        List<Key> keys = together.stream()
                .sorted(Comparator.comparingDouble(Alarm::worst).reversed())
                .flatMap(
                        alarm -> alarm.about() instanceof AlarmSubject.OfKey(Key key) ? Stream.of(key) : Stream.empty())
                .distinct()
                .toList();
        Symptom symptom = new Symptom(
                        FindingKind.THRESHOLD,
                        first.number(),
                        severity(first),
                        first.start().nowNanos())
                .withSubject(keys.isEmpty() ? "" : keys.getFirst())
                .keys(keys)
                .addSentence(
                        sentence(first.threshold()).orElseThrow(),
                        keys,
                        new FindingMessage.Worst(worst),
                        first.threshold().text())
                .rate("worst", worst.worstInSeconds())
                .withAdvice(nextStep(first), "threshold.advice");
        chart(first.threshold(), activity).ifPresent(chart -> symptom.chart(() -> chart));
        long sinceNanos = together.stream()
                .mapToLong(alarm -> alarm.start().nowNanos())
                .min()
                .orElseThrow();
        OptionalLong untilNanos = together.stream()
                .flatMap(alarm -> alarm.end().stream())
                .mapToLong(ClockMapping::nowNanos)
                .max();
        Episode episode = new Episode(-first.number(), sinceNanos, symptom, untilNanos.orElse(sinceNanos));
        if (untilNanos.isEmpty()) {
            return episode.asActive(true);
        }
        episode.pause();
        return episode.asEnded();
    }

    /** An absent node gets no sentence, because the checks of the nodes tell of every absence that is worth a finding. */
    private static Optional<String> sentence(Threshold threshold) {
        return switch (threshold) {
            case Threshold.Waiters _ -> Optional.of("threshold.waiters");
            case Threshold.WaitTime _ -> Optional.of("threshold.wait");
            case Threshold.Share _, Threshold.Rate _ -> Optional.of("threshold.refusals");
            case Threshold.Expiries _ -> Optional.of("threshold.expiries");
            case Threshold.LeaderChanges _ -> Optional.of("threshold.changes");
            case Threshold.NodeDown _ -> Optional.empty();
        };
    }

    private static NextStep nextStep(Alarm alarm) {
        if (alarm.about() instanceof AlarmSubject.OfKey) {
            return new NextStep.ShowKeys();
        }
        return alarm.threshold().needsTheLiveState() ? new NextStep.ShowEvents() : new NextStep.ShowNodes();
    }

    private static Optional<EvidenceChart> chart(Threshold threshold, Activity activity) {
        return switch (threshold) {
            case Threshold.Waiters _ ->
                Optional.of(new EvidenceChart(EvidenceChart.Metric.WAITERS, activity.waiting()));
            case Threshold.WaitTime(long limitNanos) ->
                Optional.of(new EvidenceChart(
                        EvidenceChart.Metric.WAIT_SECONDS,
                        activity.waitSeconds(),
                        OptionalDouble.of(limitNanos / (double) Check.SECOND)));
            case Threshold.Share _, Threshold.Rate _ ->
                Optional.of(new EvidenceChart(EvidenceChart.Metric.REFUSALS, activity.refusals()));
            case Threshold.Expiries _, Threshold.LeaderChanges _, Threshold.NodeDown _ -> Optional.empty();
        };
    }
}
