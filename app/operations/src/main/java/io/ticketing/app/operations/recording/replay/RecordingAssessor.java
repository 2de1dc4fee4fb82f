package io.ticketing.app.operations.recording.replay;

import io.ticketing.app.operations.analysis.Analysis;
import io.ticketing.app.operations.analysis.AnalysisRequest;
import io.ticketing.app.operations.analysis.Assessment;
import io.ticketing.app.operations.analysis.InsightQuery;
import io.ticketing.app.operations.analysis.alarms.Threshold;
import io.ticketing.app.operations.analysis.findings.Diagnosis;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.series.TimeWindow;
import io.ticketing.app.operations.recording.Recording;
import io.ticketing.app.operations.settings.names.DeclaredKeys;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.ObjLongConsumer;
import java.util.stream.Collectors;

/**
 * Detects the problems in a recording on the caller's thread, as the console does when it replays the recording.
 * Instants use the recording's clock. The methods throw {@link java.io.UncheckedIOException} if the file has no nodes, has
 * only events or can no longer be read.
 */
public final class RecordingAssessor {
    private static final long SECOND_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long MINUTE_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final int MAX_ENDED = 5_000;

    private final StoreSeeker seeker;
    private final Analysis analysis;

    /** The findings that have ended, by their number. */
    private final Map<Long, Finding> ended = new HashMap<>();

    private long collectedNanos = Long.MIN_VALUE;
    private final Set<Long> leftOut = new HashSet<>();

    private RecordingAssessor(Recording recording, DeclaredKeys declared, List<Threshold> thresholds) {
        recording.requireKeys();
        seeker = new StoreSeeker(recording, TimeWindow.HOUR.nanos());
        InsightQuery query = InsightQuery.DEFAULT.withDeclared(declared);
        analysis = Analysis.withoutTimelines(new AnalysisRequest(query, thresholds), recording::wallMillis);
        var _ = seeker.store().listen((state, changes) -> analysis.accept(state, changes, seeker.nowNanos()));
    }

    /**
     * Returns the problems that were active at an instant of the recording, and those that had ended in the hour
     * before.
     */
    public static Assessment at(Recording recording, long nanos, DeclaredKeys declared, List<Threshold> thresholds) {
        RecordingAssessor assessor = new RecordingAssessor(recording, declared, thresholds);
        assessor.seeker.goTo(nanos);
        return assessor.assessAtRest(nanos);
    }

    /** The last run of the checks may be seconds old, so they run once more, as in a paused replay. */
    private Assessment assessAtRest(long nanos) {
        analysis.refreshAtRest(nanos);
        return analysis.assess(nanos);
    }

    /**
     * Returns the problems that were active at the end of the recording, and the 5,000 most important problems that had
     * ended at any time before. The observed period in the result covers the whole recording.
     */
    public static Assessment whole(Recording recording, DeclaredKeys declared, List<Threshold> thresholds) {
        return new RecordingAssessor(recording, declared, thresholds).playWhole(recording);
    }

    /** Plays the whole recording, and shows the analysis to a reader after each second in which something was recorded. */
    public static void follow(
            Recording recording, DeclaredKeys declared, List<Threshold> thresholds, ObjLongConsumer<Analysis> reader) {
        RecordingAssessor assessor = new RecordingAssessor(recording, declared, thresholds);
        StoreSeeker seeker = assessor.seeker;
        seeker.goTo(recording.startNanos());
        while (seeker.nowNanos() < recording.endNanos()) {
            long nanos = Math.min(recording.endNanos(), Math.max(seeker.nowNanos() + SECOND_NANOS, seeker.nextNanos()));
            var _ = seeker.playTowards(nanos, Integer.MAX_VALUE);
            reader.accept(assessor.analysis, nanos);
        }
    }

    private Assessment playWhole(Recording recording) {
        WholeScope scope = new WholeScope();
        seeker.goTo(recording.startNanos());
        var _ = seeker.store().listen((_, _) -> scope.add(analysis.scope()));
        while (true) {
            long nanos = Math.min(recording.endNanos(), seeker.nowNanos() + MINUTE_NANOS / 2);
            var _ = seeker.playTowards(nanos, Integer.MAX_VALUE);
            if (nanos == recording.endNanos()) {
                Assessment now = assessAtRest(nanos);
                Diagnosis last = now.diagnosis();
                collect(last, Long.MAX_VALUE);
                scope.add(last.scope());
                return new Assessment(
                        new Diagnosis(last.active(), newestFirst(), last.leftOut() + leftOut.size(), scope.whole()),
                        now.patterns(),
                        now.clients(),
                        now.missing(),
                        now.at());
            }
            // Leave out the problems that ended in the last minute. They may yet be withdrawn if their cause is
            // detected later.
            collect(analysis.diagnosisWithAlarms(nanos), nanos - MINUTE_NANOS);
        }
    }

    private void collect(Diagnosis diagnosis, long untilNanos) {
        dropWithdrawn(diagnosis);
        for (Finding finding : diagnosis.ended()) {
            long endNanos = finding.untilNanos().orElseThrow();
            // Once the problem that explains an old alarm is more than an hour old, the alarm reappears as unexplained.
            // Ignore the alarm then.
            boolean isOldAlarm = finding.kind() == FindingKind.THRESHOLD && endNanos <= collectedNanos;
            if (endNanos <= untilNanos && !isOldAlarm && !leftOut.contains(finding.number())) {
                ended.put(finding.number(), finding);
            }
        }
        collectedNanos = untilNanos;
        ended.values().stream()
                .sorted(Finding.BY_IMPORTANCE)
                .skip(MAX_ENDED)
                .forEach(finding -> leftOut.add(finding.number()));
        ended.keySet().removeIf(leftOut::contains);
    }

    private List<Finding> newestFirst() {
        return ended.values().stream()
                .sorted(Comparator.comparingLong(
                        finding -> -finding.untilNanos().orElseThrow()))
                .toList();
    }

    /** A finding that had ended may since have recurred, or have turned out to be the first sign of another. */
    private void dropWithdrawn(Diagnosis diagnosis) {
        diagnosis.active().forEach(finding -> ended.remove(finding.number()));
        if (diagnosis.ended().size() < Diagnosis.MAX_ENDED / 2) {
            Set<Long> listed = diagnosis.ended().stream().map(Finding::number).collect(Collectors.toSet());
            ended.values()
                    .removeIf(finding -> !listed.contains(finding.number())
                            && finding.untilNanos().orElseThrow() > seeker.nowNanos() - 10 * MINUTE_NANOS);
        }
    }
}
