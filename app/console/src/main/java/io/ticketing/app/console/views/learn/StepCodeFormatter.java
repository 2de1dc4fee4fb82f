package io.ticketing.app.console.views.learn;

import io.ticketing.app.learn.lessons.Step;
import io.ticketing.app.learn.lessons.code.ClientLanguage;
import io.ticketing.app.learn.lessons.run.StepReport;
import io.ticketing.app.learn.simulation.SentRequest;
import io.ticketing.app.learn.simulation.StepEffect;
import io.ticketing.app.learn.simulation.StepOutcome;
import io.ticketing.app.learn.simulation.scene.Content;
import io.ticketing.app.learn.simulation.scene.Party;
import io.ticketing.app.learn.simulation.scene.SceneEvent;
import io.ticketing.app.operations.platform.words.Texts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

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
        List<String> lines = new ArrayList<>();
        if (asked != null) {
            if (!canBeSent(asked, done)) {
                return language.comment(texts.text("code.cannot"));
            }
            lines.add(language.call(asked));
        }
        if (report.step() instanceof Step.Read read) {
            lines.add(language.read(read));
        } else if (report.step() instanceof Step.Write write) {
            lines.add(language.write(write));
        }
        report.transitions().stream()
                .flatMap(transition -> transition.events().stream())
                .forEach(event -> commentOn(event, report).ifPresent(lines::add));
        report.effects().stream()
                .filter(effect -> effect.outcome() == StepOutcome.DROPPED)
                .forEach(effect -> lines.add(comment(effect.actor(), texts.text("code.dropped"))));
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

    /** A program sees only the replies that arrive, so the comments follow the messages and not the server's decisions. */
    private Optional<String> commentOn(SceneEvent event, StepReport report) {
        return switch (event) {
            case SceneEvent.Travel travel -> commentOnMessage(travel, report);
            case SceneEvent.Mark(Party.Client(String name), SceneEvent.Kind kind) -> commentOnMark(name, kind);
            case SceneEvent.Mark _, SceneEvent.TimePasses _ -> Optional.empty();
        };
    }

    private Optional<String> commentOnMark(String client, SceneEvent.Kind kind) {
        if (kind == SceneEvent.Kind.QUEUED) {
            return Optional.of(comment(client, texts.text("code.blocks")));
        }
        return kind == SceneEvent.Kind.LEASE_ENDED
                ? Optional.of(comment(client, texts.text("code.untold")))
                : Optional.empty();
    }

    private Optional<String> commentOnMessage(SceneEvent.Travel travel, StepReport report) {
        boolean arrives = travel.fate() == SceneEvent.Fate.DELIVERED;
        String silence = texts.text(travel.fate() == SceneEvent.Fate.LOST ? "code.dropped" : "code.blocks");
        if (travel.message().to() instanceof Party.Client(String name)) {
            return Optional.of(
                    comment(name, arrives ? replyText(travel.message().content(), report) : silence));
        }
        return !arrives && travel.message().from() instanceof Party.Client(String name)
                ? Optional.of(comment(name, silence))
                : Optional.empty();
    }

    private String replyText(Content reply, StepReport report) {
        return switch (reply) {
            case Content.Granted granted -> language.granted(granted.token());
            case Content.Value(long value) -> language.valueIs(value);
            case Content.Rejected _ -> texts.text("code.refused");
            case Content.Moved _ -> texts.text("code.retries");
            case Content.Plain plain -> plainReplyText(plain, report);
            case Content.Acquire _, Content.Release _, Content.Read _, Content.Write _ -> throw notAReply(reply);
        };
    }

    private String plainReplyText(Content.Plain reply, StepReport report) {
        return switch (reply) {
            case TIMED_OUT_AT_ONCE, TIMED_OUT -> language.timedOut();
            case BUSY -> codeOrText(language.busy(), "code.retries");
            case RELEASED -> codeOrText(language.released(!noticesExpiry(report)), "code.returns");
            case NOT_CURRENT -> language.released(false);
            case ACCEPTED -> texts.text("code.returns");
            case NO_LEADER -> texts.text("code.leaderless");
            case INDETERMINATE -> texts.text("code.unknown");
            case APPEND, APPENDED, REQUEST_VOTE, VOTE -> throw notAReply(reply);
        };
    }

    private static IllegalArgumentException notAReply(Content content) {
        return new IllegalArgumentException("A client never receives " + content + ".");
    }

    /**
     * Returns whether the client notices that its lease expired. The Java library times the lease itself, and reports
     * the lock as lost even if the server still accepts the release.
     */
    private boolean noticesExpiry(StepReport report) {
        return language == ClientLanguage.JAVA
                && report.asked() instanceof SentRequest.Release release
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
