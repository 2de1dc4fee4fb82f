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

    private final MixedStory story = new MixedStory();
    private final Map<Miss, String> misses = new EnumMap<>(Miss.class);

    private Judge() {}

    static Outcome play(long seed) {
        return new Judge().judge(seed);
    }

    private Outcome judge(long seed) {
        Run run = World.play(story, seed, Sampling.LIVE);
        List<FindingsAtSecond> looks = Checkup.of(run).looks();
        looks.forEach(this::checkCalm);
        looks.forEach(this::checkAdvice);
        BitSet harm = lastingHarm();
        List<FindingsAtSecond> harmed =
                looks.stream().filter(look -> harm.get(secondOf(look))).toList();
        List<FindingsAtSecond> green =
                harmed.stream().filter(look -> firstWarning(look).isEmpty()).toList();
        List<FindingsAtSecond> wrong =
                harmed.stream().filter(this::hasWrongCause).toList();
        boolean isRight = 2 * (green.size() + wrong.size()) < harmed.size();
        noteDuringHarm(
                story.hasDeathWithoutEvidence() ? Miss.GREEN_WITHOUT_EVIDENCE : Miss.GREEN_DURING_HARM,
                green,
                harmed.size());
        if (!isRight) {
            noteDuringHarm(Miss.WRONG_CAUSE, wrong, harmed.size());
        }
        return new Outcome(seed, run.notes(), story.disturbance, !harmed.isEmpty(), isRight, misses);
    }

    private BitSet lastingHarm() {
        BitSet all = new BitSet();
        for (Application each : story.applications) {
            BitSet harm = LastingHarm.of(each.use, each.log, each.patienceSeconds(), story.seconds);
            if (harm.isEmpty() || (story.victims.contains(each) && harm.nextSetBit(0) > story.calmUntilSeconds)) {
                all.or(harm);
            } else {
                misses.put(Miss.HARM_WITHOUT_DISTURBANCE, "at " + harm.nextSetBit(0) + " s: " + each.describe());
            }
        }
        return all;
    }

    private boolean hasWrongCause(FindingsAtSecond look) {
        return firstWarning(look)
                .filter(first -> !story.disturbance.orElseThrow().isExplainedBy(first))
                .isPresent();
    }

    /** Skips warnings about bystanders, so that a false alarm cannot cover for a missing one. */
    private Optional<Finding> firstWarning(FindingsAtSecond look) {
        return warnings(look).stream().filter(this::concernsVictims).findFirst();
    }

    private boolean concernsVictims(Finding finding) {
        return (finding.keys().isEmpty() && finding.pattern().isEmpty())
                || story.victims.stream()
                        .anyMatch(victim -> victim.log.keys().stream().anyMatch(finding::concerns));
    }

    private void noteDuringHarm(Miss miss, List<FindingsAtSecond> looks, int harmedSeconds) {
        if (!looks.isEmpty()) {
            FindingsAtSecond first = looks.getFirst();
            int second = secondOf(first);
            List<Request> recent = story.victims.stream()
                    .flatMap(victim -> victim.log.requests().stream())
                    .filter(request -> request.began < second && request.ended > second - 60)
                    .toList();
            misses.put(
                    miss,
                    String.format(
                            Locale.ROOT,
                            "for %d of %d s (in the minute before, %d of %d requests failed, mean wait %.1f s), first %s",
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
                                    .filter(this::concernsVictims)
                                    .limit(3)
                                    .toList())));
        }
    }

    private void checkCalm(FindingsAtSecond look) {
        if (secondOf(look) < story.calmUntilSeconds) {
            Miss miss = story.disturbance.isEmpty() ? Miss.WARNING_IN_HEALTHY_RUN : Miss.WARNING_BEFORE_DISTURBANCE;
            warnings(look).forEach(finding -> note(miss, look, finding.subject(), finding));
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
