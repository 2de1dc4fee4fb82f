package io.ticketing.app.console.views.overview;

import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingMessage;
import io.ticketing.app.operations.analysis.findings.NextStep;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ReportedKey;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides when the headline, the cards and the charts are updated. Their ages and counts change every second, which is
 * restless to read and costly to draw, so they follow in steps of five seconds. Anything that could change what the
 * user should do is shown at once.
 */
final class FindingPace {
    /** This equals the time between two points of a chart, so that cards and charts are drawn in the same frame. */
    private static final long STEP_NANOS = TimeUnit.SECONDS.toNanos(5);

    private @Nullable OverviewSnapshot examined;
    private List<Object> shown = List.of();
    private boolean isExact;

    /**
     * Returns whether the view must be updated from this snapshot, and assumes that it then is.
     *
     * @param isPaused whether the displayed time stands still, in which case the view must match it exactly
     */
    @SuppressWarnings("ReferenceEquality") // The snapshot is large, and is the same object while unchanged.
    boolean isDue(OverviewSnapshot snapshot, boolean isPaused) {
        if (snapshot == examined && (isExact || !isPaused)) {
            return false;
        }
        List<Object> outline = outline(snapshot);
        boolean isDue = isPaused || !outline.equals(shown);
        // While time runs, even an update that is due may leave the charts as they are.
        isExact = isPaused;
        examined = snapshot;
        shown = outline;
        return isDue;
    }

    /** Returns the values whose change must be shown. */
    private static List<Object> outline(OverviewSnapshot snapshot) {
        return List.of(
                Math.floorDiv(snapshot.insight().statisticsNanos(), STEP_NANOS),
                Locale.getDefault(),
                snapshot.state().target(),
                snapshot.state().link(),
                snapshot.seesKeys(),
                snapshot.faults(),
                snapshot.diagnosis().scope().isLoadingHistory(),
                Verdict.tone(snapshot),
                snapshot.insight().activity().markers(),
                snapshot.activeFindings().stream()
                        .map(snapshot.acknowledgements()::of)
                        .toList(),
                snapshot.activeFindings().stream().map(FindingPace::outline).toList(),
                snapshot.diagnosis().ended().size(),
                snapshot.diagnosis().ended().stream()
                        .limit(1)
                        .map(FindingPace::outline)
                        .toList());
    }

    private static List<Object> outline(Finding finding) {
        return List.of(
                finding.number(),
                finding.kind(),
                finding.subject(),
                finding.severity(),
                finding.isActive(),
                Stream.concat(finding.summary().stream(), Stream.of(finding.advice()))
                        .map(FindingMessage::name)
                        .toList(),
                finding.nextStep()
                                instanceof
                                NextStep.Release(List<ReportedKey> keys, List<ReportedKey> probable, boolean _)
                        ? Stream.concat(keys.stream(), probable.stream())
                                .map(FindingPace::grantOf)
                                .toList()
                        : finding.nextStep());
    }

    private static List<Object> grantOf(ReportedKey key) {
        ObservedHolder holder = key.holder();
        return List.of(key.key(), holder == null ? 0 : holder.fencingToken());
    }
}
