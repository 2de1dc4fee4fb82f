package io.ticketing.app.operations.analysis.findings.engine;

import io.ticketing.app.operations.analysis.findings.Diagnosis;
import io.ticketing.app.operations.analysis.findings.DiagnosisScope;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.stored.StoredDiagnosis;
import io.ticketing.app.operations.analysis.series.TimeWindow;
import io.ticketing.app.operations.state.Journal;
import io.ticketing.protocol.Key;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Lets a monitor that starts go on from the last diagnosis of the one before it. Otherwise each restart would end the alerts
 * of the findings, and begin them again. Times are from the local monotonic clock. This class is not thread-safe.
 */
public final class Handover {
    /** The earlier findings are kept for at most this long, however slowly the history loads. */
    private static final long KEPT_NANOS = TimeUnit.MINUTES.toNanos(5);

    /** Harm is judged every 5 s, so checks that have only just caught up may not have their finding yet. */
    private static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final DiagnosisEngine engine;

    /** The numbers of the earlier findings that the checks have found again. */
    private final Set<Long> found = new HashSet<>();

    private @Nullable StoredDiagnosis last;
    private List<Finding> earlier = List.of();
    private OptionalLong caughtUpNanos = OptionalLong.empty();

    public Handover(DiagnosisEngine engine) {
        this.engine = engine;
    }

    /** Takes the journal of each update, so that the analysis of a history knows a diagnosis that is old by its end. */
    public void follow(Journal journal, long presentNanos) {
        if (caughtUpNanos.isEmpty()) {
            StoredDiagnosis.of(journal)
                    .filter(stored -> stored.isRecentAt(presentNanos))
                    .ifPresent(stored -> last = stored);
        }
    }

    /**
     * Returns the engine's diagnosis, with the earlier findings that it has not had the time to find again.
     *
     * @param ignoresBuiltIn whether to leave out the earlier findings if they are a built-in monitor's
     * @param reader is given the keys whose present state is needed, and returns empty while no keys arrive
     */
    public Diagnosis diagnosis(
            DiagnosisScope scope,
            boolean isJournalRead,
            boolean ignoresBuiltIn,
            Function<Set<Key>, Optional<StoredDiagnosis.Reader>> reader,
            long presentNanos) {
        if (caughtUpNanos.isEmpty() && scope.isComplete() && isJournalRead) {
            caughtUpNanos = OptionalLong.of(presentNanos);
        }
        StoredDiagnosis stored = last;
        if (stored == null || isOver(stored, scope, presentNanos)) {
            last = null;
            return engine.diagnosis().withScope(scope);
        }
        if (ignoresBuiltIn && stored.entry().getBuiltIn()) {
            return engine.diagnosis().withScope(scope);
        }
        reader.apply(stored.keys()).ifPresent(present -> earlier = stored.findings(present));
        if (scope.isComplete()) {
            earlier.forEach(finding -> lookFor(finding, stored));
        }
        Diagnosis own = engine.diagnosis();
        List<Finding> kept = earlier.stream()
                .filter(finding -> !found.contains(finding.number()))
                .filter(finding -> own.active().stream()
                        .noneMatch(other -> other.isSameTroubleAs(finding)
                                && !finding.severity().isAtLeast(other.severity())))
                .toList();
        Stream<Finding> others =
                own.active().stream().filter(finding -> kept.stream().noneMatch(finding::isSameTroubleAs));
        return new Diagnosis(
                Stream.concat(kept.stream(), others)
                        .sorted(Finding.BY_IMPORTANCE)
                        .toList(),
                own.ended(),
                own.leftOut(),
                scope);
    }

    /** Without a minute of events, the checks that read sums find nothing. */
    private boolean isOver(StoredDiagnosis stored, DiagnosisScope scope, long presentNanos) {
        return presentNanos - stored.atNanos() > KEPT_NANOS
                || (caughtUpNanos.stream().anyMatch(nanos -> presentNanos - nanos >= GRACE_NANOS)
                        && scope.toNanos() - scope.fromNanos() >= TimeWindow.MINUTE.nanos());
    }

    /** A finding that is found again keeps its beginning and its cost, to which the history may not reach back. */
    private void lookFor(Finding finding, StoredDiagnosis stored) {
        Optional<Finding> again = engine.diagnosis().active().stream()
                .filter(own -> own.isSameTroubleAs(finding) && own.severity().isAtLeast(finding.severity()))
                .findFirst();
        // An alarm needs no knowledge of the past.
        boolean isNews = (again.isPresent() || finding.kind() == FindingKind.THRESHOLD) && found.add(finding.number());
        again.filter(own -> isNews && !finding.isPaused() && own.earlier().isEmpty())
                .ifPresent(own -> engine.continueFrom(finding, stored.atNanos(), own.number()));
    }
}
