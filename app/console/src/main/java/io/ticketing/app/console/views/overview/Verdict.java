package io.ticketing.app.console.views.overview;

import io.ticketing.app.console.views.cluster.drills.InjectedFaults;
import io.ticketing.app.console.views.findings.FailureBanner;
import io.ticketing.app.operations.analysis.findings.Diagnosis;
import io.ticketing.app.operations.analysis.findings.DiagnosisScope;
import io.ticketing.app.operations.analysis.findings.FindingFormatter;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.state.Judges;
import io.ticketing.app.operations.state.Link;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * The overall assessment of the server, in the current language. This record is immutable.
 *
 * @param headline one short sentence
 * @param scope sentences on what was examined and what could not be
 * @param fault sentences on the faults that this console causes in the server; empty if there are none
 */
public record Verdict(VerdictLevel level, String headline, String scope, String fault) {
    private static final long MIN_OBSERVATION_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final Texts texts = Texts.forPackageOf(Verdict.class);

    /** The level of the server's overall assessment, which determines its icon and color. */
    public enum VerdictLevel {
        CRITICAL,
        WARNING,
        /** Warnings or critical findings go on, and the operator has muted all of them. */
        MUTED,
        /** The console cannot determine the server's condition. */
        UNKNOWN,
        /** Everything is being observed, and nothing needs action. */
        CALM
    }

    public static Verdict of(OverviewSnapshot snapshot) {
        return of(snapshot, scope -> withJudge(snapshot.formatter().scope(scope), snapshot));
    }

    /** Returns the assessment for the screen, whose text changes only once a minute while nothing happens. */
    static Verdict coarse(OverviewSnapshot snapshot) {
        return of(snapshot, scope -> withJudge(snapshot.formatter().coarseScope(scope), snapshot));
    }

    /**
     * Returns the assessment with a scope that is empty unless something could not be examined. It does not repeat a
     * headline about loading, because the status bar shows the progress.
     */
    static Verdict brief(OverviewSnapshot snapshot) {
        FindingFormatter formatter = snapshot.formatter();
        return of(
                snapshot, isAboutLoading(tone(snapshot), snapshot) ? formatter::besideLoading : formatter::blindSpots);
    }

    /** Returns the brief assessment with the progress of loading, because a wall display has no status bar. */
    static Verdict onWall(OverviewSnapshot snapshot) {
        return of(snapshot, snapshot.formatter()::blindSpots);
    }

    private static String withJudge(String scope, OverviewSnapshot snapshot) {
        Diagnosis diagnosis = snapshot.diagnosis();
        String judge = diagnosis
                .judged()
                .map(judged -> texts.text("judge.monitor", Texts.localized(Judges.name(judged.judge()))))
                .orElseGet(() -> texts.text("judge.own"));
        return diagnosis.examined().isLive() ? String.join(" ", scope, judge) : scope;
    }

    private static boolean isAboutLoading(VerdictLevel level, OverviewSnapshot snapshot) {
        return level == VerdictLevel.UNKNOWN
                && snapshot.awaitsFindings()
                && snapshot.diagnosis().examined().loading().isPresent();
    }

    private static Verdict of(OverviewSnapshot snapshot, Function<DiagnosisScope, String> formatScope) {
        VerdictLevel level = tone(snapshot);
        return new Verdict(
                level, sentence(snapshot).text().plain(), scope(snapshot, formatScope), fault(snapshot.faults()));
    }

    static VerdictLevel tone(OverviewSnapshot snapshot) {
        Diagnosis diagnosis = snapshot.diagnosis();
        if (count(snapshot, Severity.CRITICAL) > 0) {
            return VerdictLevel.CRITICAL;
        }
        if (count(snapshot, Severity.WARNING) > 0
                || !snapshot.unansweredIncidents().isEmpty()
                || snapshot.faults().any()
                || ownTrouble(snapshot).isPresent()) {
            return VerdictLevel.WARNING;
        }
        if (diagnosis.needsAttention() || !snapshot.list().open().isEmpty()) {
            return snapshot.seesKeys() ? VerdictLevel.MUTED : VerdictLevel.UNKNOWN;
        }
        DiagnosisScope scope = diagnosis.examined();
        boolean hasLooked = scope.toNanos() - scope.fromNanos() >= MIN_OBSERVATION_NANOS;
        return snapshot.seesKeys() && hasLooked && !scope.isLoadingHistory() && !scope.hasFailed()
                ? VerdictLevel.CALM
                : VerdictLevel.UNKNOWN;
    }

    /** A linked incident that has been mended must not hide trouble that needs action. */
    static HeadlineSentence sentence(OverviewSnapshot snapshot) {
        List<Trouble> unanswered = snapshot.troubles().stream()
                .filter(trouble -> trouble.severity() != Severity.NOTICE && !snapshot.isMuted(trouble.finding()))
                .filter(trouble -> trouble.finding().kind() != FindingKind.OWN_LOCK
                        || ownTrouble(snapshot).isEmpty())
                .sorted(Comparator.comparing(trouble -> trouble.urgency(snapshot) == Trouble.Urgency.QUIET_INCIDENT))
                .toList();
        return snapshot.hasStopped() || unanswered.isEmpty()
                ? HeadlineSentence.of(withoutTrouble(tone(snapshot), snapshot))
                : HeadlineSentence.of(unanswered, snapshot);
    }

    private static String withoutTrouble(VerdictLevel level, OverviewSnapshot snapshot) {
        Diagnosis diagnosis = snapshot.diagnosis();
        if (snapshot.hasStopped()) {
            return texts.text("verdict.stopped");
        }
        if (level == VerdictLevel.MUTED) {
            return texts.text(
                    "verdict.muted",
                    snapshot.listed().size() - snapshot.unanswered().size());
        }
        Optional<String> own = ownTrouble(snapshot);
        if (own.isPresent()) {
            return own.get();
        }
        if (snapshot.faults().any()) {
            return texts.text(snapshot.faults().isDrillRunning() ? "verdict.drill" : "verdict.fault");
        }
        if (level == VerdictLevel.UNKNOWN) {
            if (snapshot.state().link() instanceof Link.None) {
                return texts.text("verdict.unconnected");
            }
            if (isAboutLoading(level, snapshot)) {
                return texts.text(diagnosis.examined().isLoadingHistory() ? "verdict.loading" : "verdict.behind");
            }
            if (!snapshot.seesKeys()) {
                return texts.text("verdict.unknown");
            }
            if (diagnosis.examined().hasFailed()) {
                return texts.text("verdict.impaired");
            }
            return texts.text("verdict.begun");
        }
        if (!snapshot.listed().isEmpty()) {
            return texts.text("verdict.notices", snapshot.listed().size());
        }
        // The list below may reach back further than the diagnosis, and "so far" would contradict it.
        if (!diagnosis.ended().isEmpty()
                || !snapshot.list().incidents().isEmpty()
                || !snapshot.list().warnings().isEmpty()) {
            return texts.text("verdict.calm.again");
        }
        long minutes = diagnosis.examined().minutes();
        return minutes > 1
                ? texts.text("verdict.calm", Formats.duration(Duration.ofMinutes(minutes)))
                : texts.text("verdict.calm.young");
    }

    /** The headline must not be green while the operator is in the way of others, or does not know of a lost lock yet. */
    private static Optional<String> ownTrouble(OverviewSnapshot snapshot) {
        if (snapshot.lookup().isForOthers() || snapshot.state().target().isEmpty()) {
            return Optional.empty();
        }
        if (snapshot.state().requests().stream()
                .anyMatch(entry -> entry.hasUnreadLossAt(snapshot.now().nowNanos()))) {
            return Optional.of(texts.text("verdict.own.lost"));
        }
        boolean blocks = snapshot.diagnosis().active().stream()
                .anyMatch(finding -> finding.kind() == FindingKind.OWN_LOCK
                        && finding.severity().isAtLeast(Severity.WARNING));
        return blocks ? Optional.of(texts.text("verdict.own.blocks")) : Optional.empty();
    }

    private static long count(OverviewSnapshot snapshot, Severity severity) {
        return snapshot.unanswered().stream()
                .filter(finding -> finding.severity() == severity)
                .count();
    }

    private static String scope(OverviewSnapshot snapshot, Function<DiagnosisScope, String> formatScope) {
        Diagnosis diagnosis = snapshot.diagnosis();
        List<String> sentences = new ArrayList<>();
        if (snapshot.state().link() instanceof Link.None) {
            return texts.text("scope.connect");
        }
        if (diagnosis.examined().observationState() != DiagnosisScope.ObservationState.NO_SERVER) {
            sentences.add(formatScope.apply(diagnosis.examined()));
        }
        if (diagnosis.active().stream().noneMatch(finding -> finding.kind() == FindingKind.UNREACHABLE)) {
            if (snapshot.state().link() instanceof Link.Lost lost) {
                sentences.add(Texts.localized(lost.reason()));
            } else if (snapshot.state().link() instanceof Link.Refused refused) {
                sentences.add(Texts.localized(refused.problem()));
            }
        }
        FailureBanner.missingStatistics(snapshot.insight()).ifPresent(sentences::add);
        if (diagnosis.leftOut() > 0) {
            sentences.add(texts.text("scope.unlisted", diagnosis.leftOut()));
        }
        return String.join(" ", sentences).strip();
    }

    private static String fault(InjectedFaults faults) {
        if (faults.isDrillRunning()) {
            return texts.text("fault.drill");
        }
        return faults.any() ? texts.text("fault.lab", String.join(", ", faults.named())) : "";
    }
}
