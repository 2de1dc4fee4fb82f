package io.ticketing.app.operations.action.audit;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.ticketing.app.operations.platform.words.StoredProblems;
import io.ticketing.problem.Problem;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A line of the audit file, which records either a request that is about to be sent or its outcome. 64-bit numbers are
 * stored as strings, because JSON readers would round them. Fields that do not apply are empty. A line never contains
 * secrets.
 *
 * @param id identifies the request; all lines of one request have the same id
 * @param stage whether the line records the request or an outcome
 * @param time the time on this machine, in ISO 8601 and UTC
 * @param operator the name of the operating system user
 * @param profile the name under which the operator knows the server
 * @param node the address to which the request is about to be sent or, in an outcome, was last sent; the tunnel follows if there is one
 * @param action acquire, release or force release
 * @param key the key that the operator acted on
 * @param otherKeys the other keys of the same key set
 * @param tokenSeen the unsigned fencing token in the request
 * @param holder the address of the client whose lock a force release takes, if it is known
 * @param tokenAfter the unsigned fencing token of the key's next holder, if known
 * @param reason the reason that the operator gave
 * @param outcome a short label, such as "released" or "unknown"
 * @param detail further information about the outcome, in English
 * @param problem the detail as a message code with arguments, so that it can be translated; null if there is no detail,
 *     and in the lines that version 0.1.0 wrote
 * @param acquire the terms of an acquire from a console, by which it recognises the lock after a restart; otherwise null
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
        String holder,
        String tokenAfter,
        String reason,
        String outcome,
        String detail,
        @Nullable Problem problem,
        @Nullable Terms acquire) {
    /**
     * What a console has asked for in an acquire. The owner is unsigned.
     *
     * @param serverId the id of the server process that the console observed at the time, or empty
     */
    public record Terms(
            String owner,
            int waitSeconds,
            int leaseSeconds,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) String serverId) {
        public Terms {
            serverId = orEmpty(serverId);
        }
    }

    /** Whether a line records a request that is about to be sent, or its outcome. */
    public enum Stage {
        INTENT,
        OUTCOME
    }

    /** Replaces the fields that are missing in the file with empty values. */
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
        holder = orEmpty(holder);
        tokenAfter = orEmpty(tokenAfter);
        reason = orEmpty(reason);
        outcome = orEmpty(outcome);
        detail = orEmpty(detail);
    }

    /** Returns the detail in a form that can be shown in any language. */
    public Problem detailAsProblem() {
        return problem != null ? problem : StoredProblems.DECODER.fromSentence(detail);
    }

    /** Returns whether this line records the end of the lock that its request was granted. */
    boolean endsLock() {
        return problem != null && problem.code().startsWith("lock.");
    }

    /** Returns whether this line records that the operator has lost the lock against their will. */
    public boolean isLoss() {
        return problem != null && problem.code().startsWith("lock.lost.") && !isUnreceivedGrant();
    }

    /** Returns whether this line records a grant that the operator never had. Scripts rely on the code's prefix. */
    public boolean isUnreceivedGrant() {
        return problem != null && problem.code().equals("lock.lost.unreceived");
    }

    private static String orEmpty(String text) {
        return Objects.requireNonNullElse(text, "");
    }

    /** Returns the line that records this request's outcome. */
    AuditLine ended(String at, String lastNode, AuditOutcome end) {
        return new AuditLine(
                id,
                Stage.OUTCOME,
                at,
                operator,
                profile,
                lastNode,
                action,
                key,
                otherKeys,
                tokenSeen,
                holder,
                end.tokenAfter(),
                reason,
                end.label(),
                end.detail().map(Problem::toString).orElse(""),
                end.detail().orElse(null),
                acquire);
    }
}
