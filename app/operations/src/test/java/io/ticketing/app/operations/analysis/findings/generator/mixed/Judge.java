package io.ticketing.app.operations.analysis.findings.generator.mixed;

import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.NextStep;
import io.ticketing.app.operations.analysis.findings.generator.Checkup;
import io.ticketing.app.operations.analysis.findings.generator.Checkup.FindingsAtSecond;
import io.ticketing.app.operations.analysis.findings.generator.Run;
import io.ticketing.app.operations.analysis.findings.generator.Sampling;
import io.ticketing.app.operations.analysis.findings.generator.VirtualTime;
import io.ticketing.app.operations.analysis.findings.generator.World;
import io.ticketing.observer.ReportedKey;
import java.util.BitSet;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Compares the diagnosis of a mixed run, second by second, with what its clients experienced. */
final class Judge {
    /** A failover makes these true, but they say nothing about an application. */
    private static final Set<FindingKind> ABOUT_NODES =
            Set.of(FindingKind.NODE_DOWN, FindingKind.NO_LEADER, FindingKind.UNREACHABLE);

    private final MixedStory story;
    private final Map<Miss, String> misses = new EnumMap<>(Miss.class);

    private Judge(long seed) {
        story = new MixedStory(seed);
    }

    static Outcome play(long seed) {
        return new Judge(seed).judge(seed);
    }

    private Outcome judge(long seed) {
        Run run = World.play(story, seed, Sampling.LIVE);
        List<FindingsAtSecond> looks = Checkup.of(run).looks();
        looks.forEach(this::checkCalm);
        looks.forEach(this::checkAdvice);
        story.applications.stream()
                .filter(each -> story.troubles.stream()
                        .noneMatch(trouble -> trouble.victims().contains(each)))
                .forEach(bystander -> lastingHarm(bystander, story.seconds));
        List<Outcome.Result> results =
                story.troubles.stream().map(trouble -> judge(trouble, looks)).toList();
        return new Outcome(seed, run.notes(), story.plan, results, misses);
    }

    private Outcome.Result judge(Trouble trouble, List<FindingsAtSecond> looks) {
        BitSet harm = new BitSet();
        trouble.victims().forEach(victim -> harm.or(lastingHarm(victim, trouble.onsetSeconds())));
        List<FindingsAtSecond> harmed =
                looks.stream().filter(look -> harm.get(secondOf(look))).toList();
        List<FindingsAtSecond> green = harmed.stream()
                .filter(look -> firstWarning(trouble, look).isEmpty())
                .toList();
        List<FindingsAtSecond> wrong =
                harmed.stream().filter(look -> hasWrongCause(trouble, look)).toList();
        boolean isRight = 2 * (green.size() + wrong.size()) < harmed.size();
        boolean hasEvidence = !story.hasDeathWithoutEvidence(trouble);
        noteDuringHarm(
                hasEvidence ? Miss.GREEN_DURING_HARM : Miss.GREEN_WITHOUT_EVIDENCE, trouble, green, harmed.size());
        if (!isRight) {
            noteDuringHarm(Miss.WRONG_CAUSE, trouble, wrong, harmed.size());
        }
        return new Outcome.Result(trouble.disturbance(), !harmed.isEmpty(), hasEvidence && !green.isEmpty(), isRight);
    }

    /** Returns the seconds of lasting harm, and notes a miss if any comes while the application should be healthy. */
    private BitSet lastingHarm(Application application, int healthyUntil) {
        BitSet harm = LastingHarm.of(
                application.use, application.log, application.patienceSeconds(), story.outage, story.seconds);
        if (harm.previousSetBit(healthyUntil) >= 0) {
            misses.put(Miss.HARM_WITHOUT_DISTURBANCE, "at " + harm.nextSetBit(0) + " s: " + application.describe());
        }
        return harm;
    }

    private boolean hasWrongCause(Trouble trouble, FindingsAtSecond look) {
        return firstWarning(trouble, look)
                .filter(first -> !trouble.isExplainedBy(first))
                .isPresent();
    }

    /** Skips warnings about other applications, so that neither a false alarm nor another trouble covers for a missing one. */
    private Optional<Finding> firstWarning(Trouble trouble, FindingsAtSecond look) {
        return warnings(look).stream()
                .filter(finding -> isAbout(trouble, finding))
                .findFirst();
    }

    /** A finding that names no key is about every trouble, unless it explains only the other one. */
    private boolean isAbout(Trouble trouble, Finding finding) {
        return namesKeys(finding)
                ? trouble.hasVictimIn(finding)
                : trouble.isExplainedBy(finding)
                        || story.troubles.stream().noneMatch(any -> any.isExplainedBy(finding));
    }

    private static boolean namesKeys(Finding finding) {
        return !finding.keys().isEmpty() || finding.pattern().isPresent();
    }

    private void noteDuringHarm(Miss miss, Trouble trouble, List<FindingsAtSecond> looks, int harmedSeconds) {
        if (!looks.isEmpty()) {
            FindingsAtSecond first = looks.getFirst();
            int second = secondOf(first);
            List<Request> recent = trouble.victims().stream()
                    .flatMap(victim -> victim.log.requests().stream())
                    .filter(request -> request.began < second && request.ended > second - 60)
                    .toList();
            misses.merge(
                    miss,
                    String.format(
                            Locale.ROOT,
                            "of %s for %d of %d s (in the minute before, %d of %d requests failed, mean wait %.1f s), first %s",
                            trouble.disturbance(),
                            looks.size(),
                            harmedSeconds,
                            recent.stream()
                                    .filter(request -> request.hasFailed && request.ended <= second)
                                    .count(),
                            recent.size(),
                            recent.stream()
                                    .mapToDouble(request -> Math.min(second, request.ended) - request.began)
                                    .average()
                                    .orElse(0),
                            first.describe(first.findings().stream()
                                    .filter(finding -> isAbout(trouble, finding))
                                    .limit(3)
                                    .toList())),
                    (one, other) -> one + "\n  and " + other);
        }
    }

    private void checkCalm(FindingsAtSecond look) {
        if (secondOf(look) < story.calmUntilSeconds) {
            Miss miss = story.plan.isHealthy() ? Miss.WARNING_IN_HEALTHY_RUN : Miss.WARNING_BEFORE_DISTURBANCE;
            warnings(look).forEach(finding -> note(miss, look, finding.subject(), finding));
        } else if (!misses.containsKey(Miss.WARNING_ABOUT_BYSTANDER)) {
            warnings(look).stream()
                    .filter(finding -> namesKeys(finding)
                            && story.troubles.stream().noneMatch(trouble -> trouble.hasVictimIn(finding)))
                    .forEach(finding -> note(Miss.WARNING_ABOUT_BYSTANDER, look, finding.subject(), finding));
        }
    }

    private void checkAdvice(FindingsAtSecond look) {
        for (Finding finding : look.findings()) {
            if (finding.nextStep() instanceof NextStep.Release release) {
                Stream.concat(release.keys().stream(), release.probable().stream())
                        .forEach(key -> damageOfReleasing(key, secondOf(look))
                                .ifPresent(miss -> note(
                                        miss,
                                        look,
                                        key.key().text() + (release.probable().contains(key) ? " (as probable)" : ""),
                                        finding)));
            }
        }
    }

    private Optional<Miss> damageOfReleasing(ReportedKey key, int second) {
        Application owner = story.applications.stream()
                .filter(each -> each.log.keys().contains(key.key()))
                .findFirst()
                .orElseThrow();
        return Optional.ofNullable(key.holder())
                .map(holder -> owner.log.holdsByToken().get(holder.fencingToken()))
                .filter(hold -> hold.isNeededAt(second))
                .map(_ -> switch (owner.use) {
                    case MARKER -> Miss.REMOVES_MARKER;
                    case LEADER -> Miss.UNSEATS_LEADER;
                    case MUTEX, JOB ->
                        second < story.calmUntilSeconds
                                ? Miss.RELEASES_HEALTHY_HOLDER
                                : Miss.RELEASES_WORKING_HOLDER_IN_TROUBLE;
                });
    }

    private void note(Miss miss, FindingsAtSecond look, String subject, Finding finding) {
        misses.computeIfAbsent(miss, _ -> subject + " " + look.describe(List.of(finding)));
    }

    private static List<Finding> warnings(FindingsAtSecond look) {
        return look.warnings().stream()
                .filter(finding -> !ABOUT_NODES.contains(finding.kind()))
                .toList();
    }

    private static int secondOf(FindingsAtSecond look) {
        return (int) VirtualTime.secondsAt(look.atNanos());
    }
}
