package io.ticketing.app.ui.learn;

import io.ticketing.app.scenario.Step;
import io.ticketing.app.scenario.run.StepReport;
import io.ticketing.app.scenario.run.WriteResult;
import io.ticketing.app.teaching.ClientLanguage;
import io.ticketing.app.words.Texts;
import io.ticketing.app.world.SentRequest;
import io.ticketing.app.world.StepEffect;
import io.ticketing.app.world.StepOutcome;
import java.util.ArrayList;
import java.util.List;

/**
 * Formats a scenario step as client code: the call that one program makes, followed by comments with the result that
 * each program sees.
 */
final class StepCodeFormatter {
    private final Texts texts = Texts.forPackageOf(StepCodeFormatter.class);
    private final ClientLanguage language;

    StepCodeFormatter(ClientLanguage language) {
        this.language = language;
    }

    /** Returns the code for the last of the given steps. The list must start with the scenario's first step. */
    String of(List<StepReport> done) {
        StepReport report = done.getLast();
        SentRequest asked = report.asked();
        WriteResult written = report.written();
        List<String> lines = new ArrayList<>();
        if (asked != null) {
            if (!canBeSent(asked, done)) {
                return language.comment(texts.text("code.cannot"));
            }
            lines.add(language.call(asked));
        }
        if (written != null) {
            lines.add(language.write(written.step()));
            lines.add(comment(
                    written.step().actor(), texts.text(written.isAccepted() ? "code.returns" : "code.refused")));
        }
        report.effects().forEach(effect -> lines.add(comment(effect.actor(), outcomeText(effect, report))));
        return lines.isEmpty() ? language.comment(texts.text("code.nothing")) : String.join("\n", lines);
    }

    /**
     * Returns whether the client libraries could send this request. The libraries acquire a single key, choose the
     * request's owner number themselves, and release only what they were granted, and only once.
     */
    private static boolean canBeSent(SentRequest asked, List<StepReport> done) {
        if (asked.keys().keys().size() > 1) {
            return false;
        }
        if (!(asked instanceof SentRequest.Release release)) {
            return done.getLast().step() instanceof Step.Acquire acquire
                    && acquire.owner().isEmpty();
        }
        return done.subList(0, done.size() - 1).stream()
                .flatMap(report -> report.effects().stream())
                .filter(effect -> effect.actor().equals(release.actor())
                        && effect.keys().equals(release.keys())
                        && effect.fencingToken() == release.fencingToken())
                .map(StepEffect::outcome)
                .filter(StepOutcome::isReply)
                .toList()
                .equals(List.of(StepOutcome.GRANTED));
    }

    private String outcomeText(StepEffect effect, StepReport report) {
        return switch (effect.outcome()) {
            case QUEUED -> texts.text("code.blocks");
            case GRANTED -> language.granted(effect.fencingToken());
            case TIMED_OUT -> language.timedOut();
            case BUSY -> codeOrText(language.busy(), "code.retries");
            case RELEASED -> codeOrText(language.released(!noticesExpiry(effect, report)), "code.returns");
            case NOT_CURRENT -> language.released(false);
            case EXPIRED -> texts.text("code.untold");
            case DROPPED -> texts.text("code.dropped");
        };
    }

    /**
     * Returns whether the client notices that its lease expired. The Java library times the lease itself, and reports
     * the lock as lost even if the server still accepts the release.
     */
    private boolean noticesExpiry(StepEffect release, StepReport report) {
        return language == ClientLanguage.JAVA
                && report.before().stream()
                        .anyMatch(key -> key.expired() && key.fencingToken() == release.fencingToken());
    }

    private String codeOrText(String code, String name) {
        return code.isEmpty() ? texts.text(name) : code;
    }

    private String comment(String actor, String seen) {
        return language.comment(actor + ": " + seen);
    }
}
