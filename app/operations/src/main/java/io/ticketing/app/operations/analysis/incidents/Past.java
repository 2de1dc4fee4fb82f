package io.ticketing.app.operations.analysis.incidents;

import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.state.ExplainedRelease;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One thing of an {@link IncidentList} that is over. Times are from the local monotonic clock. Instances are immutable. */
public sealed interface Past {
    /** Identifies the row in later lists. */
    Object id();

    /** Returns its cause and its subject. Rows for which these are equal form a {@link PastGroup}. */
    Object likeness();

    long sinceNanos();

    /** Returns when it was over, which decides the period that it belongs to. */
    long untilNanos();

    default long lastedNanos() {
        return Math.max(0, untilNanos() - sinceNanos());
    }

    default long failed() {
        return 0;
    }

    /** Returns the hosts that are to blame, the worst first. */
    default List<String> culprits() {
        return List.of();
    }

    default List<IncidentNote> notes() {
        return List.of();
    }

    /** Returns whether this is a notice, which the journal does not keep, without a force release. */
    default boolean isMereNotice() {
        return false;
    }

    /** An incident that is no longer open. Of several causes, the one that has cost most decides its likeness. */
    record OfIncident(IncidentList.Row row) implements Past {
        @Override
        public Object id() {
            return row.incident().id();
        }

        @Override
        public Object likeness() {
            Optional<Finding> cause = row.incident().cause();
            return List.of(
                    cause.map(Finding::kind).orElse(FindingKind.DEGRADED),
                    cause.flatMap(Finding::variant),
                    row.incident().subject());
        }

        @Override
        public long sinceNanos() {
            return row.incident().sinceNanos();
        }

        @Override
        public long untilNanos() {
            return row.incident().knownNanos();
        }

        @Override
        public long lastedNanos() {
            return Math.max(0, row.incident().lastNanos() - sinceNanos());
        }

        @Override
        public long failed() {
            return row.incident().cost().failed();
        }

        @Override
        public List<String> culprits() {
            return row.incident().blamed();
        }

        @Override
        public List<IncidentNote> notes() {
            return row.notes();
        }
    }

    /** An ended finding, with the force releases of its keys. */
    record OfFinding(Finding finding, List<ExplainedRelease> releases) implements Past {
        /** Another monitor may use the same number again. */
        @Override
        public Object id() {
            return List.of(finding.kind(), finding.subject(), finding.number(), minuteOf(sinceNanos()));
        }

        @Override
        public Object likeness() {
            return List.of(finding.kind(), finding.variant(), finding.subject(), isMereNotice());
        }

        @Override
        public long sinceNanos() {
            return finding.sinceNanos();
        }

        @Override
        public long untilNanos() {
            return finding.untilNanos().orElseThrow();
        }

        @Override
        public long failed() {
            return finding.cost().failed();
        }

        @Override
        public List<String> culprits() {
            return finding.culprits();
        }

        @Override
        public boolean isMereNotice() {
            return finding.severity() == Severity.NOTICE && releases.isEmpty();
        }
    }

    /** The force releases of one action that belongs to no incident or finding, the oldest first. */
    record OfReleases(List<ExplainedRelease> releases) implements Past {
        @Override
        public Object id() {
            return List.of(releases.getFirst().key(), releases.getFirst().fencingToken());
        }

        @Override
        public Object likeness() {
            return releases.stream().map(ExplainedRelease::key).collect(Collectors.toSet());
        }

        @Override
        public long sinceNanos() {
            return releases.getFirst().atNanos();
        }

        @Override
        public long untilNanos() {
            return sinceNanos();
        }
    }

    /** A time of which it is unknown whether it had incidents. */
    record Unwatched(WatchedTime.Period period) implements Past {
        @Override
        public Object id() {
            return minuteOf(period.sinceNanos());
        }

        @Override
        public Object likeness() {
            return Unwatched.class;
        }

        @Override
        public long sinceNanos() {
            return period.sinceNanos();
        }

        @Override
        public long untilNanos() {
            return period.untilNanos();
        }
    }

    private static long minuteOf(long nanos) {
        return Math.floorDiv(nanos, TimeUnit.MINUTES.toNanos(1));
    }

    /** Returns the incidents that are not open, the newest first. */
    static List<Past> incidents(IncidentList list) {
        return list.incidents().stream()
                .filter(row -> !row.incident().state().isOpen())
                .<Past>map(OfIncident::new)
                .toList();
    }

    /** Returns the ended findings and the force releases, the newest first. */
    static List<Past> others(IncidentList list) {
        IdentityHashMap<Finding, List<ExplainedRelease>> ofFinding = new IdentityHashMap<>();
        List<List<ExplainedRelease>> alone = new ArrayList<>();
        for (ExplainedRelease release : list.releases().reversed()) {
            list.warnings().stream()
                    .filter(finding -> isDuring(finding, release.atNanos()) && finding.concerns(release.key()))
                    .min(Comparator.comparing(Finding::severity))
                    .map(finding -> ofFinding.computeIfAbsent(finding, _ -> new ArrayList<>()))
                    .orElseGet(() -> actionOf(release, alone))
                    .add(release);
        }
        return Stream.<Past>concat(
                        list.warnings().stream()
                                .map(finding -> new OfFinding(finding, ofFinding.getOrDefault(finding, List.of()))),
                        alone.stream().map(OfReleases::new))
                .sorted(Comparator.comparingLong(Past::sinceNanos).reversed())
                .toList();
    }

    private static boolean isDuring(Finding finding, long nanos) {
        return finding.firstNanos() <= nanos
                && nanos <= finding.untilNanos().orElseThrow() + IncidentRecord.SLACK_NANOS;
    }

    private static List<ExplainedRelease> actionOf(ExplainedRelease release, List<List<ExplainedRelease>> actions) {
        if (actions.isEmpty() || !continues(actions.getLast().getLast(), release)) {
            actions.add(new ArrayList<>());
        }
        return actions.getLast();
    }

    private static boolean continues(ExplainedRelease last, ExplainedRelease next) {
        return next.atNanos() - last.atNanos() <= IncidentRecord.SLACK_NANOS && last.isAlike(next);
    }
}
