package io.ticketing.app.console.views.overview;

import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.incidents.IncidentList;
import io.ticketing.app.operations.analysis.incidents.WatchedTime;
import io.ticketing.app.operations.state.ExplainedRelease;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** One row of the overview's tables of the past. Times are from the local monotonic clock. Instances are immutable. */
sealed interface Past {
    /** A finding and a release are dated by different clocks, and the keys of one action are released one after the other. */
    long SLACK_NANOS = TimeUnit.SECONDS.toNanos(15);

    /** Identifies the row in later lists. */
    Object id();

    long sinceNanos();

    /** An incident that is no longer open. */
    record OfIncident(IncidentList.Row row) implements Past {
        @Override
        public Object id() {
            return row.incident().id();
        }

        @Override
        public long sinceNanos() {
            return row.incident().sinceNanos();
        }
    }

    /** An ended finding, with the force releases of its keys. */
    record OfFinding(Finding finding, List<ExplainedRelease> releases) implements Past {
        @Override
        public Object id() {
            return List.of(finding.kind(), finding.subject(), finding.number());
        }

        @Override
        public long sinceNanos() {
            return finding.sinceNanos();
        }
    }

    /** The force releases of one action that belongs to no incident or finding, the oldest first. */
    record OfReleases(List<ExplainedRelease> releases) implements Past {
        @Override
        public Object id() {
            return List.of(releases.getFirst().key(), releases.getFirst().fencingToken());
        }

        @Override
        public long sinceNanos() {
            return releases.getFirst().atNanos();
        }
    }

    /** A time of which it is unknown whether it had incidents. */
    record Unwatched(WatchedTime.Period period) implements Past {
        @Override
        public Object id() {
            return Math.floorDiv(period.sinceNanos(), TimeUnit.MINUTES.toNanos(1));
        }

        @Override
        public long sinceNanos() {
            return period.sinceNanos();
        }
    }

    /** Returns the incidents that are not open, and the gaps between them, the newest first. */
    static List<Past> incidents(IncidentList list, List<WatchedTime.Period> gaps) {
        return Stream.<Past>concat(
                        list.incidents().stream()
                                .filter(row -> !row.incident().state().isOpen())
                                .map(OfIncident::new),
                        gaps.stream().map(Unwatched::new))
                .sorted(Comparator.comparingLong(Past::sinceNanos).reversed())
                .toList();
    }

    /** Returns the ended findings and the force releases, the newest first. Notices come last, so that they hide nothing. */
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
                .sorted(Comparator.comparing(Past::isMereNotice)
                        .thenComparing(
                                Comparator.comparingLong(Past::sinceNanos).reversed()))
                .toList();
    }

    private static boolean isDuring(Finding finding, long nanos) {
        return finding.firstNanos() <= nanos && nanos <= finding.untilNanos().orElseThrow() + SLACK_NANOS;
    }

    private static List<ExplainedRelease> actionOf(ExplainedRelease release, List<List<ExplainedRelease>> actions) {
        if (actions.isEmpty() || !continues(actions.getLast().getLast(), release)) {
            actions.add(new ArrayList<>());
        }
        return actions.getLast();
    }

    private static boolean continues(ExplainedRelease last, ExplainedRelease next) {
        return next.atNanos() - last.atNanos() <= SLACK_NANOS && last.isAlike(next);
    }

    private static boolean isMereNotice(Past past) {
        return past instanceof OfFinding(Finding finding, List<ExplainedRelease> releases)
                && finding.severity() == Severity.NOTICE
                && releases.isEmpty();
    }
}
