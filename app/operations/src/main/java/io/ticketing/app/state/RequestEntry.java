package io.ticketing.app.state;

import io.ticketing.protocol.Key;
import io.ticketing.protocol.WireVersion;
import java.util.ArrayList;
import java.util.List;

/**
 * One request of the operator and what became of it. Immutable.
 *
 * @param id rising, of this console
 * @param owner of an acquire; unsigned
 * @param fencingToken of a release; of an acquire the token that it got, 0 before; unsigned
 * @param startedNanos local monotonic instant
 * @param endedNanos 0 while it runs
 * @param reason of a force release, as the operator gave it
 * @param status where it stands
 * @param shown what the server's state and events have told of it, which may be ahead of the reply
 * @param frames the exact bytes, in order
 */
public record RequestEntry(
        long id,
        Kind kind,
        Key key,
        int waitSeconds,
        int leaseSeconds,
        long owner,
        long fencingToken,
        long startedNanos,
        long endedNanos,
        String reason,
        RequestStatus status,
        RequestStatus shown,
        List<Frame> frames) {
    private static final RequestStatus RUNNING = new RequestStatus.Running();

    /** What was asked. */
    public enum Kind {
        ACQUIRE,
        RELEASE,
        FORCE_RELEASE,
        /** Of several locks at once. The entry's key is the first of them, and its status is a batch. */
        FORCE_RELEASE_BATCH
    }

    /**
     * Bytes that went out or came in.
     *
     * @param wire which the connection spoke
     * @param bytes nobody changes them
     */
    @SuppressWarnings("ArrayRecordComponent")
    public record Frame(boolean sent, WireVersion wire, byte[] bytes) {}

    /** An acquire that begins at this instant. */
    public static RequestEntry acquire(
            long id, Key key, int waitSeconds, int leaseSeconds, long owner, long startedNanos) {
        return new RequestEntry(
                id,
                Kind.ACQUIRE,
                key,
                waitSeconds,
                leaseSeconds,
                owner,
                0,
                startedNanos,
                0,
                "",
                RUNNING,
                RUNNING,
                List.of());
    }

    /** A release, or a force release with its reason, that begins at this instant. */
    public static RequestEntry release(
            long id, Kind kind, Key key, long fencingToken, String reason, long startedNanos) {
        return new RequestEntry(
                id, kind, key, 0, 0, 0, fencingToken, startedNanos, 0, reason, RUNNING, RUNNING, List.of());
    }

    /** Whether it still waits for its outcome. */
    public boolean isRunning() {
        return status instanceof RequestStatus.Batch batch
                ? batch.releases().getLast().isRunning()
                : status instanceof RequestStatus.Running;
    }

    /** The requests to the server that this entry stands for: the releases of a batch, or else the entry itself. */
    public List<RequestEntry> parts() {
        return status instanceof RequestStatus.Batch batch ? batch.releases() : List.of(this);
    }

    /** Whether this entry has released the token by force, or is about to. It takes constant time, also for a batch. */
    public boolean forces(long token) {
        if (status instanceof RequestStatus.Batch batch) {
            Integer place = batch.placeByToken().get(token);
            return place != null && batch.releases().get(place).forces(token);
        }
        return kind == Kind.FORCE_RELEASE
                && fencingToken == token
                && (isRunning() || status instanceof RequestStatus.Released);
    }

    /** Whether it asked for a lock, rather than gave one back. */
    public boolean isAcquire() {
        return kind == Kind.ACQUIRE;
    }

    /** With its outcome; a second one changes nothing. A batch takes outcomes until all its releases have ended. */
    public RequestEntry ended(RequestStatus end, long nowNanos) {
        return isRunning() ? with(end.given(shown), shown, nowNanos, frames) : this;
    }

    /** With what the server has shown of it by now. */
    RequestEntry withShown(RequestStatus next) {
        return next.equals(shown) ? this : with(status.given(next), next, endedNanos, frames);
    }

    /** With another status, whatever the server showed. */
    RequestEntry withStatus(RequestStatus next) {
        return with(next, shown, endedNanos, frames);
    }

    RequestEntry withFrame(Frame frame) {
        List<Frame> more = new ArrayList<>(frames);
        more.add(frame);
        return with(status, shown, endedNanos, List.copyOf(more));
    }

    private RequestEntry with(
            RequestStatus nextStatus, RequestStatus nextShown, long nextEndedNanos, List<Frame> nextFrames) {
        long token = nextStatus instanceof RequestStatus.Granted granted ? granted.fencingToken() : fencingToken;
        return new RequestEntry(
                id,
                kind,
                key,
                waitSeconds,
                leaseSeconds,
                owner,
                token,
                startedNanos,
                nextEndedNanos,
                reason,
                nextStatus,
                nextShown,
                nextFrames);
    }
}
