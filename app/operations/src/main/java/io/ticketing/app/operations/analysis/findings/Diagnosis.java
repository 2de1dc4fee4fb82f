package io.ticketing.app.operations.analysis.findings;

import io.ticketing.app.operations.analysis.client.ClientSnapshot;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.observer.proto.Judge;
import io.ticketing.protocol.Key;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The findings detected on a server at one instant and in the preceding hour. Instances are immutable.
 *
 * @param active the active findings, most important first. While no keys and events arrive, findings about keys are as
 *     they were last seen
 * @param ended the findings that ended in the last hour, newest first; at most 500
 * @param leftOut the number of active findings beyond the 100 that are listed
 * @param scope the period that this program has observed, and whether that is still going on
 * @param judged present if the findings are those of the monitor that judges the server, and not the reader's own
 */
public record Diagnosis(
        List<Finding> active, List<Finding> ended, int leftOut, DiagnosisScope scope, Optional<Judged> judged) {
    /** The highest number of ended findings that are listed. */
    public static final int MAX_ENDED = 500;

    /** The diagnosis before anything has been observed. */
    public static final Diagnosis NONE = new Diagnosis(List.of(), List.of(), 0, DiagnosisScope.NONE);

    /** The diagnosis of an analysis that has stopped. It keeps no finding, because any may have become false. */
    public static final Diagnosis STOPPED =
            NONE.withScope(DiagnosisScope.NONE.with(DiagnosisScope.ObservationState.STOPPED, Optional.empty()));

    /**
     * Where a monitor's findings come from.
     *
     * @param atNanos when the monitor wrote them
     * @param scope what it has examined; empty if it has stopped judging, or the keys are not arriving
     * @param isWhole whether nothing is missing, and no finding was dropped because the keys have changed since
     */
    public record Judged(Judge judge, long atNanos, Optional<DiagnosisScope> scope, boolean isWhole) {}

    public Diagnosis(List<Finding> active, List<Finding> ended, int leftOut, DiagnosisScope scope) {
        this(active, ended, leftOut, scope, Optional.empty());
    }

    /** Returns the period for which the lack of a finding means something. A monitor may know more than the reader's {@link #scope}. */
    public DiagnosisScope examined() {
        return judged.flatMap(Judged::scope).orElse(scope);
    }

    /** Returns a copy of this diagnosis that is marked as no longer receiving data from the server. */
    public Diagnosis interrupted() {
        return withScope(scope.with(DiagnosisScope.ObservationState.INTERRUPTED, Optional.empty()));
    }

    public Diagnosis withScope(DiagnosisScope next) {
        return new Diagnosis(active, ended, leftOut, next, judged);
    }

    /** Returns whether both come from the same run of the checks, and have the same scope. This costs less than {@link #equals}. */
    @SuppressWarnings("ReferenceEquality")
    public boolean isSameAs(Diagnosis other) {
        return active == other.active
                && ended == other.ended
                && scope.equals(other.scope)
                && judged.equals(other.judged);
    }

    /** Returns the active findings, followed by the ended ones. */
    public Stream<Finding> activeAndEnded() {
        return Stream.concat(active.stream(), ended.stream());
    }

    /**
     * Returns the most important active finding about a key or a pattern, or the one that blames a host. A warning that
     * names a key comes before any finding about its whole pattern.
     */
    public Optional<Finding> about(Subject subject) {
        Stream<Finding> all = active.stream().filter(finding -> finding.isAbout(subject));
        return subject instanceof Subject.OfKey(Key key)
                ? all.min(Comparator.comparing((Finding finding) -> finding.severity() == Severity.NOTICE)
                        .thenComparing(finding -> !finding.keys().contains(key)))
                : all.findFirst();
    }

    /**
     * Returns the finding about a key, unless it blames other clients than this holder. A healthy client that takes its
     * turn between those of a slow one has no finding.
     */
    public Optional<Finding> aboutHolder(ClientSnapshot holder, Key key) {
        return about(new Subject.OfKey(key))
                .filter(finding -> !finding.kind().blamesItsClients()
                        || finding.clients().size() == Finding.MAX_CLIENTS
                        || finding.clients().stream()
                                .anyMatch(blamed -> blamed.number() == holder.number()
                                        || blamed.host().equals(holder.host())));
    }

    /** Returns the usual hold time with which an active finding compares the hold of its first key, if that is this key. */
    public OptionalLong usualHoldNanos(Key key) {
        return active.stream()
                .filter(finding -> finding.kind() == FindingKind.HANGING_HOLDER
                        && finding.keys().stream().limit(1).anyMatch(key::equals))
                .flatMap(finding -> Stream.ofNullable(finding.evidence().get("usualHoldSeconds")))
                .mapToLong(seconds -> Math.round(seconds.doubleValue() * TimeUnit.SECONDS.toNanos(1)))
                .findFirst();
    }

    /** Returns whether any current problem has the severity warning or critical. */
    public boolean needsAttention() {
        return active.stream().anyMatch(finding -> finding.severity().isAtLeast(Severity.WARNING));
    }
}
