package io.ticketing.app.operations.recording.replay;

import io.ticketing.app.operations.analysis.Analysis;
import io.ticketing.app.operations.analysis.AnalysisRequest;
import io.ticketing.app.operations.analysis.InsightQuery;
import io.ticketing.app.operations.analysis.alarms.Threshold;
import io.ticketing.app.operations.analysis.findings.Diagnosis;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.engine.ThresholdFindings;
import io.ticketing.app.operations.analysis.statistics.activity.Activity;
import io.ticketing.app.operations.platform.SerialExecutor;
import io.ticketing.app.operations.recording.Recording;
import io.ticketing.app.operations.settings.names.DeclaredKeys;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the problems of a whole recording in the background. Call its methods from one thread only, except
 * for {@link #all} and {@link #isSearching}.
 */
final class RecordedFindings implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RecordedFindings.class);

    private static final long STEP_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final int MAX_STEPS = 10_000;
    private static final int MAX_MARKS = 1_000;

    private final ExecutorService thread = new SerialExecutor("replay-findings");
    private final Recording recording;
    private volatile @Nullable Rules rules;
    private volatile @Nullable Rules searched;
    private volatile List<FindingMark> all = List.of();

    private record Rules(DeclaredKeys declared, List<Threshold> thresholds) {}

    RecordedFindings(Recording recording) {
        this.recording = recording;
    }

    /** Starts a search, unless the last one had the same table of names and thresholds. */
    void follow(DeclaredKeys declared, List<Threshold> thresholds) {
        Rules next = new Rules(declared, thresholds);
        if (!next.equals(rules)) {
            rules = next;
            thread.execute(() -> search(next));
        }
    }

    private void search(Rules wanted) {
        try {
            all = recording.hasOnlyEvents() ? List.of() : marks(wanted);
        } catch (UncheckedIOException unreadable) {
            LOG.debug("The recording was closed or has changed, which the replay reports itself.", unreadable);
        } finally {
            searched = wanted;
        }
    }

    private List<FindingMark> marks(Rules wanted) {
        StoreSeeker seeker = new StoreSeeker(recording, 0);
        Analysis analysis = new Analysis(
                new AnalysisRequest(InsightQuery.DEFAULT.withDeclared(wanted.declared()), wanted.thresholds()),
                recording::wallMillis);
        var _ = seeker.store().listen((state, changes) -> analysis.accept(state, changes, seeker.nowNanos()));
        seeker.goTo(recording.startNanos());
        List<FindingMark> marks = new ArrayList<>();
        Map<Long, FindingMark> open = new HashMap<>();
        // The step grows for a recording of days, which would otherwise take long even where nothing happens.
        long stepNanos = Math.max(STEP_NANOS, (recording.endNanos() - recording.startNanos()) / MAX_STEPS);
        while (seeker.nowNanos() < recording.endNanos()) {
            if (!wanted.equals(rules)) {
                return all;
            }
            long nanos = Math.min(recording.endNanos(), seeker.nowNanos() + stepNanos);
            var _ = seeker.playTowards(nanos, Integer.MAX_VALUE);
            Map<Long, FindingMark> active = new HashMap<>();
            Diagnosis now = ThresholdFindings.add(analysis.diagnosis(nanos), analysis.alarms(), Activity.NONE);
            for (Finding finding : now.active()) {
                active.put(finding.number(), continued(open.remove(finding.number()), finding, nanos));
            }
            open.values().forEach(mark -> marks.add(ended(mark, now)));
            open = active;
            keepMostSevere(marks);
        }
        marks.addAll(open.values());
        return marks.stream()
                .sorted(Comparator.comparingLong(FindingMark::atNanos))
                .toList();
    }

    private static FindingMark continued(@Nullable FindingMark before, Finding now, long nanos) {
        return before != null && before.finding().severity().isAtLeast(now.severity())
                ? new FindingMark(before.finding(), before.atNanos(), nanos, now)
                : new FindingMark(now, nanos, nanos, now);
    }

    private static FindingMark ended(FindingMark mark, Diagnosis now) {
        Finding last = now.ended().stream()
                .filter(finding -> finding.number() == mark.last().number())
                .findFirst()
                .orElse(mark.last());
        return new FindingMark(mark.finding(), mark.atNanos(), mark.untilNanos(), last);
    }

    private static void keepMostSevere(List<FindingMark> marks) {
        if (marks.size() > MAX_MARKS) {
            marks.sort(Comparator.comparing(FindingMark::finding, Finding.BY_HARM));
            marks.subList(MAX_MARKS, marks.size()).clear();
        }
    }

    /** Returns the result of the last search that has finished, oldest first. */
    List<FindingMark> all() {
        return all;
    }

    boolean isSearching() {
        Rules done = searched;
        return done == null || !done.equals(rules);
    }

    @Override
    public void close() {
        rules = null;
        thread.shutdown();
    }
}
