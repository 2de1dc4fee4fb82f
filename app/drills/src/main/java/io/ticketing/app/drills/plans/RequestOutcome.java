package io.ticketing.app.drills.plans;

import io.ticketing.app.operations.platform.yaml.YamlFields;
import io.ticketing.app.operations.state.LockEnd;
import io.ticketing.app.operations.state.NodeReply;
import io.ticketing.app.operations.state.RequestEntry;
import io.ticketing.app.operations.state.RequestStatus;
import java.util.ArrayList;
import java.util.List;

/** The words with which a plan says what became of a request. One request has several, such as "granted, survived, held". */
public enum RequestOutcome {
    PLACE_KEPT,
    PLACE_LOST,
    WAITING,
    GRANTED,
    TIMED_OUT,
    BUSY,
    CANCELLED,
    NOT_CURRENT,
    REDIRECTED,
    NO_LEADER,
    REFUSED,
    UNKNOWN,
    /** The key was granted, but the reply was lost and the lock has ended. */
    UNRECEIVED,
    /** A new leader has shown the lock with its token. */
    SURVIVED,
    HELD,
    /** The release has succeeded or, for an acquire, its lock has been released. */
    RELEASED,
    EXPIRED,
    /** The lock has ended neither by its holder's release nor with its lease. */
    LOST,
    /** The player could not send the request, for example because the lock to release was never granted. */
    NOT_SENT;

    /** Returns the word as a plan spells it. */
    public String word() {
        return YamlFields.wordOf(this);
    }

    /** Returns what has become of the request by now, in its order. Failovers before {@code sinceNanos} do not count. */
    public static List<RequestOutcome> of(RequestEntry entry, long sinceNanos, long nowNanos) {
        List<RequestOutcome> words = new ArrayList<>();
        if (entry.attempts().stream().anyMatch(attempt -> attempt.queued().isPresent())) {
            // Cancelling closes the connection, which is no loss.
            long untilNanos = entry.status() instanceof RequestStatus.Cancelled ? entry.endedNanos() : Long.MAX_VALUE;
            boolean isLost = entry.attempts().stream()
                    .flatMapToLong(attempt -> attempt.placeLostNanos().stream())
                    .anyMatch(at -> at >= sinceNanos && at < untilNanos);
            words.add(isLost ? PLACE_LOST : PLACE_KEPT);
        }
        words.add(answerTo(entry));
        entry.grantedLock().ifPresent(lock -> {
            if (lock.survivals().stream().anyMatch(survival -> survival.atNanos() >= sinceNanos)) {
                words.add(SURVIVED);
            }
            words.add(entry.lossAt(nowNanos)
                    .map(end -> end.cause() == LockEnd.Cause.EXPIRED ? EXPIRED : LOST)
                    .orElse(entry.isHeld() ? HELD : RELEASED));
        });
        return List.copyOf(words);
    }

    private static RequestOutcome answerTo(RequestEntry entry) {
        return switch (entry.status()) {
            case RequestStatus.Running _ -> WAITING;
            case RequestStatus.Granted _ -> GRANTED;
            case RequestStatus.Unreceived _ -> UNRECEIVED;
            case RequestStatus.TimedOut _ -> TIMED_OUT;
            case RequestStatus.Busy _ -> BUSY;
            case RequestStatus.Cancelled _ -> CANCELLED;
            case RequestStatus.Released _ -> RELEASED;
            case RequestStatus.NotCurrent _ -> NOT_CURRENT;
            case RequestStatus.Refused _ -> refusalOf(entry);
            case RequestStatus.Unknown _,
                    RequestStatus.NoLongerHeld _,
                    RequestStatus.NotHeld _,
                    RequestStatus.StillHeld _,
                    RequestStatus.Left _,
                    RequestStatus.Batch _ -> UNKNOWN;
        };
    }

    /** A request that is not bound to a node follows redirects, so one of those is never its outcome. */
    private static RequestOutcome refusalOf(RequestEntry entry) {
        List<NodeReply.Kind> said = entry.attempts().stream()
                .flatMap(attempt -> attempt.reply().stream())
                .map(NodeReply::kind)
                .toList();
        if (said.contains(NodeReply.Kind.NO_LEADER)) {
            return NO_LEADER;
        }
        return entry.origin().node().isPresent() && said.contains(NodeReply.Kind.REDIRECTED) ? REDIRECTED : REFUSED;
    }
}
