package io.ticketing.app.audit;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.ticketing.app.words.StoredProblems;
import io.ticketing.problem.Problem;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A line of the audit file: that something is about to be asked, or what became of it. Numbers of 64 bits are texts, as
 * JSON readers round them. What does not apply is empty. Holds no secret.
 *
 * @param id the same for all lines of one request
 * @param stage whether it is about to be sent, or has an outcome
 * @param time by this machine's clock, ISO 8601 in UTC
 * @param operator the user of this machine
 * @param profile what the server is called here
 * @param node the address that the request goes to
 * @param action acquire, release or force release
 * @param key the one that the operator acted on
 * @param otherKeys those of the same set
 * @param tokenSeen the fencing token that the request carries; unsigned
 * @param tokenAfter the fencing token of whoever holds the key afterwards, as far as known; unsigned
 * @param reason as the operator gave it
 * @param outcome one word or two, also "unknown"
 * @param detail what else is known of the outcome, in English
 * @param problem the same as a code with parts; null if there is no detail, and in the lines that version 0.1.0 wrote
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record AuditLine(
        String id,
        Stage stage,
        String time,
        String operator,
        String profile,
        String node,
        String action,
        String key,
        List<String> otherKeys,
        String tokenSeen,
        String tokenAfter,
        String reason,
        String outcome,
        String detail,
        @Nullable Problem problem) {
    /** What a line tells. */
    public enum Stage {
        INTENT,
        OUTCOME
    }

    /** What the file leaves out is empty. */
    public AuditLine {
        id = orEmpty(id);
        stage = Objects.requireNonNullElse(stage, Stage.INTENT);
        time = orEmpty(time);
        operator = orEmpty(operator);
        profile = orEmpty(profile);
        node = orEmpty(node);
        action = orEmpty(action);
        key = orEmpty(key);
        otherKeys = List.copyOf(Objects.requireNonNullElse(otherKeys, List.of()));
        tokenSeen = orEmpty(tokenSeen);
        tokenAfter = orEmpty(tokenAfter);
        reason = orEmpty(reason);
        outcome = orEmpty(outcome);
        detail = orEmpty(detail);
    }

    /** Returns the detail in a form that can be shown in any language. */
    public Problem detailAsProblem() {
        return problem != null ? problem : StoredProblems.DECODER.fromSentence(detail);
    }

    private static String orEmpty(String text) {
        return Objects.requireNonNullElse(text, "");
    }

    /** The line that tells what became of this one. */
    AuditLine ended(String at, AuditOutcome end) {
        return new AuditLine(
                id,
                Stage.OUTCOME,
                at,
                operator,
                profile,
                node,
                action,
                key,
                otherKeys,
                tokenSeen,
                end.tokenAfter(),
                reason,
                end.word(),
                end.detail().map(Problem::toString).orElse(""),
                end.detail().orElse(null));
    }
}
