package io.ticketing.server.relay;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.ticketing.protocol.KeySet;
import io.ticketing.server.relay.RelayedReply.Outcome;
import io.ticketing.wire.WireReader;
import io.ticketing.wire.v04.ReplyDecoder;
import io.ticketing.wire.v04.ReplyEncoder;
import io.ticketing.wire.v04.RequestDecoder;
import io.ticketing.wire.v04.reply.Answer;
import io.ticketing.wire.v04.reply.Busy;
import io.ticketing.wire.v04.reply.ErrorCode;
import io.ticketing.wire.v04.reply.ErrorReply;
import io.ticketing.wire.v04.reply.Granted;
import io.ticketing.wire.v04.reply.Indeterminate;
import io.ticketing.wire.v04.reply.LeaderChanged;
import io.ticketing.wire.v04.reply.Moved;
import io.ticketing.wire.v04.reply.NotCurrent;
import io.ticketing.wire.v04.reply.Released;
import io.ticketing.wire.v04.reply.Reply;
import io.ticketing.wire.v04.reply.SetGranted;
import io.ticketing.wire.v04.reply.SetReleased;
import io.ticketing.wire.v04.reply.TimedOut;
import io.ticketing.wire.v04.request.Acquire;
import io.ticketing.wire.v04.request.Malformed;
import io.ticketing.wire.v04.request.Release;
import io.ticketing.wire.v04.request.Request;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Translates wire 0.4, where a reply names its request by the request id. It replaces no frames. */
final class Translator04 implements WireTranslator {
    private final WireReader requestReader = new RequestDecoder();
    private final WireReader replyReader = new ReplyDecoder();
    private final RelayContext context;
    private final RelayedConnection connection;
    private final OpenRequests<Long> open;

    Translator04(RelayContext context, RelayedConnection connection) {
        this.context = context;
        this.connection = connection;
        this.open = new OpenRequests<>(context);
    }

    @Override
    public WireReader requestReader() {
        return requestReader;
    }

    @Override
    public WireReader replyReader() {
        return replyReader;
    }

    @Override
    public @Nullable RelayedRequest request(Object message, long nowNanos) {
        long id = context.budget().nextId();
        return switch ((Request) message) {
            case Acquire(long requestId, int waitSeconds, int leaseSeconds, KeySet keys) ->
                new RelayedRequest.Acquire(id, keys, ownerOf(requestId), waitSeconds, leaseSeconds, nowNanos);
            case Release(long _, long token, KeySet keys) -> new RelayedRequest.Release(id, keys, token, nowNanos);
            case Malformed _ -> null;
        };
    }

    @Override
    public boolean remember(Object message, RelayedRequest request) {
        return open.add(((Request) message).requestId(), request);
    }

    @Override
    public ByteBuf refusal(Object message, Outcome outcome) {
        long requestId = ((Acquire) message).requestId();
        ByteBuf frame = Unpooled.buffer();
        ReplyEncoder.encode(outcome == Outcome.BUSY ? new Busy(requestId) : new TimedOut(requestId), frame);
        return frame;
    }

    private long ownerOf(long requestId) {
        return (connection.id() << Integer.SIZE) | Integer.toUnsignedLong((int) requestId);
    }

    @Override
    public @Nullable RelayedReply reply(Object message, long nowNanos) {
        return switch ((Reply) message) {
            case LeaderChanged(int slot) ->
                new RelayedReply.LeaderChange(context.nodes().nodeAt(slot), nowNanos);
            case Answer answer -> {
                RelayedRequest request = open.remove(answer.requestId());
                yield request == null ? null : replyTo(request, answer, nowNanos);
            }
        };
    }

    private @Nullable RelayedReply replyTo(RelayedRequest request, Answer answer, long nowNanos) {
        return switch (answer) {
            case Granted(long _, long token) -> new RelayedReply.Answer(request, Outcome.GRANTED, token, nowNanos);
            case SetGranted(long _, long token) -> new RelayedReply.Answer(request, Outcome.GRANTED, token, nowNanos);
            case TimedOut _ -> answer(request, Outcome.TIMED_OUT, nowNanos);
            case Busy _ -> answer(request, Outcome.BUSY, nowNanos);
            case Released _, SetReleased _ -> answer(request, Outcome.RELEASED, nowNanos);
            case NotCurrent _ -> answer(request, Outcome.NOT_CURRENT, nowNanos);
            case Indeterminate _ -> answer(request, Outcome.INDETERMINATE, nowNanos);
            case Moved(long _, int slot) ->
                new RelayedReply.Redirect(Optional.of(request), context.nodes().nodeAt(slot), nowNanos);
            case ErrorReply(long _, ErrorCode code) ->
                switch (code) {
                    case GROUP_MISMATCH -> answer(request, Outcome.OTHER_KEY_SET, nowNanos);
                    case NO_LEADER, NOT_ACTIVE -> new RelayedReply.Unavailable(Optional.of(request), nowNanos);
                    case BAD_KEY, BAD_LEASE, BAD_KEY_SET, BAD_TOKEN -> null;
                };
        };
    }

    private static RelayedReply answer(RelayedRequest request, Outcome outcome, long nowNanos) {
        long token = request instanceof RelayedRequest.Release release ? release.fencingToken() : 0;
        return new RelayedReply.Answer(request, outcome, token, nowNanos);
    }

    @Override
    public @Nullable ByteBuf replacement(Object message) {
        return null;
    }

    @Override
    public boolean hasUnanswered() {
        return !open.isEmpty();
    }

    @Override
    public void close() {
        open.clear();
    }
}
