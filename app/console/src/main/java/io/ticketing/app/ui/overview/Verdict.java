package io.ticketing.app.ui.overview;

import io.ticketing.app.diagnosis.Diagnosis;
import io.ticketing.app.diagnosis.FindingKind;
import io.ticketing.app.diagnosis.Scope;
import io.ticketing.app.diagnosis.Severity;
import io.ticketing.app.state.Link;
import io.ticketing.app.ui.drill.OwnFaults;
import io.ticketing.app.words.Texts;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The overall assessment of the server, in the current language. This record is immutable.
 *
 * @param headline a few words
 * @param scope sentences on what was examined and what could not be
 * @param fault sentences on the faults that this console causes in the server; empty if there are none
 */
public record Verdict(Tone tone, String headline, String scope, String fault) {
    private static final long SHORTEST_LOOK_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final Texts texts = Texts.beside(Verdict.class);

    /** The level of a verdict, which determines its icon and color. */
    public enum Tone {
        CRITICAL,
        WARNING,
        /** The console cannot determine the server's condition. */
        UNKNOWN,
        /** Everything is being observed, and nothing needs action. */
        CALM
    }

    public static Verdict of(Situation situation) {
        Tone tone = tone(situation);
        return new Verdict(tone, headline(tone, situation), scope(situation), fault(situation.faults()));
    }

    private static Tone tone(Situation situation) {
        Diagnosis diagnosis = situation.diagnosis();
        if (count(diagnosis, Severity.CRITICAL) > 0) {
            return Tone.CRITICAL;
        }
        if (diagnosis.needsAttention() || situation.faults().any()) {
            return Tone.WARNING;
        }
        Scope scope = diagnosis.scope();
        boolean hasLooked = scope.heardNanos() - scope.fromNanos() >= SHORTEST_LOOK_NANOS;
        return situation.seesKeys() && hasLooked && !scope.isLoadingHistory() ? Tone.CALM : Tone.UNKNOWN;
    }

    private static String headline(Tone tone, Situation situation) {
        Diagnosis diagnosis = situation.diagnosis();
        if (diagnosis.needsAttention()) {
            return Stream.of(Severity.values())
                    .filter(severity -> count(diagnosis, severity) > 0)
                    .map(severity -> texts.text("count." + severity.id(), count(diagnosis, severity)))
                    .collect(Collectors.joining(", "));
        }
        if (situation.faults().any()) {
            return texts.text(situation.faults().isDrillRunning() ? "verdict.drill" : "verdict.fault");
        }
        if (tone == Tone.UNKNOWN) {
            if (situation.state().link() instanceof Link.None) {
                return texts.text("verdict.unconnected");
            }
            if (!situation.seesKeys()) {
                return texts.text("verdict.unknown");
            }
            return texts.text(diagnosis.scope().isLoadingHistory() ? "verdict.loading" : "verdict.begun");
        }
        if (!diagnosis.standing().isEmpty()) {
            return texts.text("verdict.notices", diagnosis.standing().size());
        }
        return texts.text(diagnosis.ended().isEmpty() ? "verdict.calm" : "verdict.calm.again");
    }

    private static long count(Diagnosis diagnosis, Severity severity) {
        return diagnosis.standing().stream()
                .filter(finding -> finding.severity() == severity)
                .count();
    }

    private static String scope(Situation situation) {
        Diagnosis diagnosis = situation.diagnosis();
        List<String> sentences = new ArrayList<>();
        if (situation.state().link() instanceof Link.None) {
            return texts.text("scope.connect");
        }
        if (diagnosis.scope().sight() != Scope.Sight.NO_SERVER) {
            sentences.add(situation.words().scope(diagnosis.scope()));
        }
        if (diagnosis.standing().stream().noneMatch(finding -> finding.kind() == FindingKind.UNREACHABLE)) {
            if (situation.state().link() instanceof Link.Lost lost) {
                sentences.add(Texts.said(lost.reason()));
            } else if (situation.state().link() instanceof Link.Refused refused) {
                sentences.add(Texts.said(refused.problem()));
            }
        }
        if (diagnosis.leftOut() > 0) {
            sentences.add(texts.text("scope.unlisted", diagnosis.leftOut()));
        }
        return String.join(" ", sentences);
    }

    private static String fault(OwnFaults faults) {
        if (faults.isDrillRunning()) {
            return texts.text("fault.drill");
        }
        return faults.any() ? texts.text("fault.lab", String.join(", ", faults.named())) : "";
    }
}
