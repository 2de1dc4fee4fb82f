package io.ticketing.app.operations.state;

import io.netty.buffer.Unpooled;
import io.ticketing.app.operations.state.clients.OwnerSeries;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.WireVersion;
import io.ticketing.wire.WireReader;
import io.ticketing.wire.v04.ReplyDecoder;
import io.ticketing.wire.v04.RequestDecoder;
import io.ticketing.wire.v04.reply.Granted;
import io.ticketing.wire.v04.request.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * One of the operator's requests and its outcome. This record is immutable.
 *
 * @param id an increasing number that is unique within this console
 * @param owner the unsigned owner id that is sent with an acquire
 * @param isOwnerUnique whether no other program uses that owner, so that it identifies this request
 * @param fencingToken the unsigned token to release, or the token that an acquire was granted (0 until then)
 * @param startedNanos the local monotonic instant at which the request started
 * @param endedNanos the instant at which the request ended, or 0 while it runs
 * @param reason the reason that the operator gave for a force release
 * @param status the request's current status
 * @param observedStatus the status according to the observed keys and events, which may arrive before the reply
 * @param frames the exact bytes that were sent and received, in order
 */
public record RequestEntry(
        long id,
        Kind kind,
        Key key,
        int waitSeconds,
        int leaseSeconds,
        long owner,
        boolean isOwnerUnique,
        long fencingToken,
        long startedNanos,
        long endedNanos,
        String reason,
        RequestStatus status,
        RequestStatus observedStatus,
        List<Frame> frames) {
    private static final RequestStatus RUNNING = new RequestStatus.Running();

    public enum Kind {
        ACQUIRE,
        RELEASE,
        FORCE_RELEASE,
        /**
         * A force release of several locks. The entry's key is the first of them, and its status is a
         * {@link RequestStatus.Batch}.
         */
        FORCE_RELEASE_BATCH
    }

    /**
     * A protocol message that was sent or received.
     *
     * @param wire the protocol version of the connection
     * @param bytes the message's bytes, which must not be modified
     */
    @SuppressWarnings("ArrayRecordComponent")
    public record Frame(boolean sent, WireVersion wire, byte[] bytes) {
        /** Returns the request id, if this is a request of wire 0.4. */
        Optional<Long> requestId() {
            return sent && wire == WireVersion.V0_4
                    ? decoded(new RequestDecoder(), Request.class).map(Request::requestId)
                    : Optional.empty();
        }

        private Optional<Long> grantedToken() {
            if (sent) {
                return Optional.empty();
            }
            return switch (wire) {
                case V0_3 ->
                    decoded(new io.ticketing.wire.v03.ReplyDecoder(), io.ticketing.wire.v03.reply.Granted.class)
                            .map(io.ticketing.wire.v03.reply.Granted::fencingToken);
                case V0_4 -> decoded(new ReplyDecoder(), Granted.class).map(Granted::fencingToken);
            };
        }

        private <M> Optional<M> decoded(WireReader reader, Class<M> type) {
            List<Object> messages = new ArrayList<>(1);
            reader.readNext(Unpooled.wrappedBuffer(bytes), messages);
            return messages.stream().filter(type::isInstance).map(type::cast).findFirst();
        }
    }

    /** Returns the entry for an acquire that has just started. */
    public static RequestEntry acquire(
            long id, Key key, int waitSeconds, int leaseSeconds, long owner, long startedNanos) {
        return new RequestEntry(
                id,
                Kind.ACQUIRE,
                key,
                waitSeconds,
                leaseSeconds,
                owner,
                OwnerSeries.isInSeries(owner),
                0,
                startedNanos,
                0,
                "",
                RUNNING,
                RUNNING,
                List.of());
    }

    /** Returns the entry for a release or force release that has just started. */
    public static RequestEntry release(
            long id, Kind kind, Key key, long fencingToken, String reason, long startedNanos) {
        return new RequestEntry(
                id, kind, key, 0, 0, 0, false, fencingToken, startedNanos, 0, reason, RUNNING, RUNNING, List.of());
    }

    /** Returns this acquire with its owner marked as typed. The operator may have copied it from another client. */
    public RequestEntry withTypedOwner() {
        return new RequestEntry(
                id,
                kind,
                key,
                waitSeconds,
                leaseSeconds,
                owner,
                false,
                fencingToken,
                startedNanos,
                endedNanos,
                reason,
                status,
                observedStatus,
                frames);
    }

    /** Returns the id under which the request was last sent, if that was on wire 0.4. */
    Optional<Long> wireRequestId() {
        return frames.reversed().stream().filter(Frame::sent).findFirst().flatMap(Frame::requestId);
    }

    /** Returns whether the request is still waiting for its outcome. */
    public boolean isRunning() {
        return status instanceof RequestStatus.Batch batch
                ? batch.releases().getLast().isRunning()
                : status instanceof RequestStatus.Running;
    }

    /**
     * Returns the requests to the server that this entry represents: the releases of a batch, or else the entry itself.
     */
    public List<RequestEntry> singleRequests() {
        return status instanceof RequestStatus.Batch batch ? batch.releases() : List.of(this);
    }

    /**
     * Returns whether this entry has force-released the token or is about to. It takes constant time, even for a batch.
     */
    public boolean forces(long token) {
        if (status instanceof RequestStatus.Batch batch) {
            Integer place = batch.indexByToken().get(token);
            return place != null && batch.releases().get(place).forces(token);
        }
        return kind == Kind.FORCE_RELEASE
                && fencingToken == token
                && (isRunning() || status instanceof RequestStatus.Released);
    }

    public boolean isAcquire() {
        return kind == Kind.ACQUIRE;
    }

    /** Returns whether this is an acquire that may be in a queue, and can therefore be cancelled. */
    public boolean isWaiting() {
        return isAcquire() && isRunning() && waitSeconds > 0;
    }

    /** Returns whether this is an acquire whose lock the console still holds, as far as it knows. */
    public boolean isHeld() {
        return status instanceof RequestStatus.Granted granted && granted.held();
    }

    /** Returns whether the request still runs, or its lock is still held. */
    public boolean isOpen() {
        return isRunning() || isHeld();
    }

    /** Returns when the wait of an acquire is due to end. */
    public long waitEndNanos() {
        return startedNanos + TimeUnit.SECONDS.toNanos(waitSeconds);
    }

    /** Returns the end of a granted lease, counted from the reply. The server's lease ends a little earlier. */
    public long estimatedLeaseEndNanos() {
        return endedNanos + TimeUnit.SECONDS.toNanos(leaseSeconds);
    }

    /**
     * Returns this entry with its outcome. An entry that has already ended is returned unchanged. A batch accepts
     * outcomes until all its releases have ended.
     */
    public RequestEntry ended(RequestStatus end, long nowNanos) {
        RequestStatus outcome =
                end instanceof RequestStatus.Cancelled ? crossingGrant().orElse(end) : end;
        return isRunning() ? with(outcome.combinedWith(observedStatus), observedStatus, nowNanos, frames) : this;
    }

    /**
     * Returns the grant that arrived during a cancellation. The closing client has tried to release it, so it counts as
     * held only while the server reports its token.
     */
    private Optional<RequestStatus> crossingGrant() {
        return frames.stream()
                .flatMap(frame -> frame.grantedToken().stream())
                .findFirst()
                .map(token -> new RequestStatus.Granted(token, false));
    }

    /** Returns this entry updated with the status that the observed keys and events imply. */
    RequestEntry withObservedStatus(RequestStatus next) {
        return next.equals(observedStatus) ? this : with(status.combinedWith(next), next, endedNanos, frames);
    }

    /** Returns this entry with another status, regardless of what was observed. */
    RequestEntry withStatus(RequestStatus next) {
        return with(next, observedStatus, endedNanos, frames);
    }

    RequestEntry withFrame(Frame frame) {
        List<Frame> more = new ArrayList<>(frames);
        more.add(frame);
        return with(status, observedStatus, endedNanos, List.copyOf(more));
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
                isOwnerUnique,
                token,
                startedNanos,
                nextEndedNanos,
                reason,
                nextStatus,
                nextShown,
                nextFrames);
    }
}
