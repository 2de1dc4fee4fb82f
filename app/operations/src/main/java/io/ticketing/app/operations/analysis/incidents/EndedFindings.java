package io.ticketing.app.operations.analysis.incidents;

import io.ticketing.app.operations.analysis.findings.Finding;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Lists each ended finding once, whether the reader has seen it or the journal tells of it. This class is thread-safe. */
final class EndedFindings {
    private EndedFindings() {}

    /** Returns the findings, the newest first. Of two that tell of the same, the earlier one stays unless the other knows more. */
    static List<Finding> eachOnce(Stream<Finding> ended) {
        Map<String, List<Finding>> bySubject = new HashMap<>();
        ended.forEachOrdered(finding -> {
            List<Finding> kept = bySubject.computeIfAbsent(finding.subject(), _ -> new ArrayList<>());
            if (kept.stream().allMatch(known -> !known.isSameEpisodeAs(finding) || knowsMore(finding, known))) {
                kept.removeIf(known -> known.isSameEpisodeAs(finding));
                kept.add(finding);
            }
        });
        return bySubject.values().stream()
                .flatMap(List::stream)
                .sorted(Comparator.comparingLong(Finding::sinceNanos).reversed().thenComparing(Finding::subject))
                .toList();
    }

    /** The history of a busy server reaches back only minutes. */
    private static boolean knowsMore(Finding next, Finding known) {
        return !known.severity().isAtLeast(next.severity())
                || next.firstNanos() < known.firstNanos() - IncidentRecord.SLACK_NANOS;
    }
}
