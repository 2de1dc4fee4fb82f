package io.ticketing.app.operations.analysis.findings.generator;

import io.ticketing.app.operations.analysis.findings.Finding;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * Whether the diagnosis of one simulated run was correct. It is correct if there is no warning before the incident, the
 * simulated problem reaches the top of the diagnosis in time, and no other kind of problem replaces it there. A node
 * that a failover killed permanently may be reported at any later time.
 *
 * @param foundAfterSeconds the time from the start of the incident until the correct problem was first in the list
 * @param fault a description of the mistake; empty if the diagnosis was correct
 */
record Verdict(Story story, long seed, OptionalDouble foundAfterSeconds, Optional<String> fault) {
    static Verdict of(Run run, Checkup checkup) {
        Story story = run.story();
        long troubleNanos = run.troubleNanos().orElse(Long.MAX_VALUE);
        OptionalDouble found = OptionalDouble.empty();
        for (Checkup.FindingsAtSecond second : checkup.looks()) {
            List<Finding> findings = second.warnings().stream()
                    .filter(finding -> !isAboutTheLostNode(finding, run, second))
                    .toList();
            if (findings.isEmpty()) {
                continue;
            }
            String first = findings.getFirst().kind().id();
            boolean isInTrouble = second.atNanos() >= troubleNanos;
            if (isInTrouble && story.kinds().contains(first)) {
                found = OptionalDouble.of(
                        found.orElse((double) (second.atNanos() - troubleNanos) / VirtualTime.SECOND));
            } else if (second.atNanos() < run.calmUntilNanos()
                    || found.isPresent()
                    || !story.allowedEarlierKinds().contains(first)) {
                return failed(run, second.describe(findings));
            }
        }
        return story.isHealthy() || found.isPresent()
                ? new Verdict(story, run.seed(), found, Optional.empty())
                : failed(
                        run,
                        "not found; "
                                + checkup.looks()
                                        .getLast()
                                        .describe(checkup.looks().getLast().warnings()));
    }

    private static boolean isAboutTheLostNode(Finding finding, Run run, Checkup.FindingsAtSecond second) {
        return finding.kind().id().equals("node-down")
                && second.atNanos() >= run.nodeLostNanos().orElse(Long.MAX_VALUE);
    }

    private static Verdict failed(Run run, String what) {
        String fault = run.story().name() + ", seed " + run.seed() + " (" + run.notes() + "): " + what;
        return new Verdict(run.story(), run.seed(), OptionalDouble.empty(), Optional.of(fault));
    }

    boolean isRight() {
        return fault.isEmpty();
    }
}
