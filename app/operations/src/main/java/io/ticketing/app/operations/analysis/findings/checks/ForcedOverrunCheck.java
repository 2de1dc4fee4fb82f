package io.ticketing.app.operations.analysis.findings.checks;

import io.ticketing.app.operations.analysis.account.PatternAccounts;
import io.ticketing.app.operations.analysis.client.Client;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.FindingMessage;
import io.ticketing.app.operations.analysis.findings.NextStep;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.findings.Variant;
import io.ticketing.app.operations.analysis.locks.LockListener;
import io.ticketing.app.operations.analysis.locks.ReleaseAfterForce;
import io.ticketing.app.operations.platform.BoundedMap;
import io.ticketing.app.operations.state.ExplainedRelease;
import io.ticketing.app.operations.state.clients.ClientId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Finds holders that went on working after a force release. A longer lease would not have helped, so no lease is judged by them. */
final class ForcedOverrunCheck implements Check, LockListener {

    private static final int MAX_PATTERNS = 500;

    private final PatternAccounts patterns;
    private final Map<Symptom.AfterForce, Overruns> byPattern = new BoundedMap<>(MAX_PATTERNS, false);

    private static final class Overruns {
        final Set<Client> clients = BoundedMap.newSet(Finding.MAX_CLIENTS, false);

        /** The release that the finding tells of: the first with a second holder, or else the first. */
        ReleaseAfterForce told;

        long count;
        long overlaps;
        long longestNanos;
        long lastNanos;

        Overruns(ReleaseAfterForce first) {
            told = first;
        }

        void add(ReleaseAfterForce release) {
            told = overlaps == 0 && release.wasTakenOver() ? release : told;
            clients.add(release.client());
            count++;
            overlaps += release.wasTakenOver() ? 1 : 0;
            longestNanos = Math.max(longestNanos, release.untilNanos() - release.forcedNanos());
            lastNanos = release.releasedNanos();
        }
    }

    ForcedOverrunCheck(PatternAccounts patterns) {
        this.patterns = patterns;
    }

    @Override
    public void releasedAfterForce(ReleaseAfterForce release) {
        var identity = new Symptom.AfterForce(patterns.of(release.key()).pattern());
        byPattern.computeIfAbsent(identity, _ -> new Overruns(release)).add(release);
    }

    @Override
    public void examine(CheckRound now) {
        byPattern.values().removeIf(overruns -> now.nanos() - overruns.lastNanos > LeaseOverrunCheck.QUIET_NANOS);
        byPattern.forEach((identity, overruns) -> now.report(describe(identity, overruns, now)));
    }

    private Symptom describe(Symptom.AfterForce identity, Overruns overruns, CheckRound now) {
        ReleaseAfterForce told = overruns.told;
        Object forcedAt = FindingMessage.time(told.forcedNanos());
        Severity severity = overruns.overlaps > 0 ? Severity.CRITICAL : Severity.WARNING;
        Symptom symptom = new Symptom(FindingKind.LEASE_OVERRUN, identity, severity, told.forcedNanos())
                .withSubject(patterns.of(told.key()).subject())
                .allKeysOf(identity.pattern())
                .keys(List.of(told.key()))
                .clients(overruns.clients)
                .withIntensity((double) overruns.count)
                .addSentence(
                        Variant.FORCED_OVERRUN.sentence(),
                        told.client().snapshot(),
                        told.key(),
                        FindingMessage.span(told.untilNanos() - told.forcedNanos()),
                        forcedAt)
                .addSentence(told.wasTakenOver() ? "overrun.forced.overlap" : "overrun.forced.alone")
                .count("lateReleases", overruns.count)
                .count("overlaps", overruns.overlaps)
                .seconds("longestOverrunSeconds", overruns.longestNanos)
                .withAdvice(
                        new NextStep.ShowTimeline(told.key()),
                        "overrun.advice.forced",
                        forcedAt,
                        FindingMessage.time(overruns.lastNanos));
        if (!told.isOnOwnConnection()) {
            symptom.addSentence("overrun.forced.unsure");
        }
        addOperator(symptom, told, now);
        return overruns.count == 1
                ? symptom
                : symptom.addSentence("overrun.forced.more", overruns.count, overruns.overlaps);
    }

    private static void addOperator(Symptom symptom, ReleaseAfterForce told, CheckRound now) {
        Optional<ExplainedRelease> explained =
                now.tracker().releases().byOther(List.of(told.key()), told.fencingToken(), told.forcedBy());
        if (explained.isPresent()) {
            String reason = explained.get().quotableReason();
            String sentence = reason.isEmpty() ? "overrun.forced.by" : "overrun.forced.why";
            symptom.addSentence(sentence, explained.get().who(), reason);
        } else if (!told.forcedBy().isEmpty()) {
            symptom.addSentence("overrun.forced.by", new Subject.OfAddress(ClientId.hostOf(told.forcedBy())));
        }
    }
}
