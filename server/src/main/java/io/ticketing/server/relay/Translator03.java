package io.ticketing.server.relay;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.ticketing.observer.proto.ConnectionRefusal;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.server.relay.RelayedReply.Outcome;
import io.ticketing.wire.WireReader;
import io.ticketing.wire.v03.ReplyDecoder;
import io.ticketing.wire.v03.ReplyEncoder;
import io.ticketing.wire.v03.RequestDecoder;
import io.ticketing.wire.v03.reply.Busy;
import io.ticketing.wire.v03.reply.ErrorReply;
import io.ticketing.wire.v03.reply.Granted;
import io.ticketing.wire.v03.reply.KeepAlive;
import io.ticketing.wire.v03.reply.LeaderChanged;
import io.ticketing.wire.v03.reply.Moved;
import io.ticketing.wire.v03.reply.NotCurrent;
import io.ticketing.wire.v03.reply.Released;
import io.ticketing.wire.v03.reply.Reply;
import io.ticketing.wire.v03.reply.Skipped;
import io.ticketing.wire.v03.reply.TimedOut;
import io.ticketing.wire.v03.request.Acquire;
import io.ticketing.wire.v03.request.Malformed;
import io.ticketing.wire.v03.request.Release;
import io.ticketing.wire.v03.request.Request;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Translates wire 0.3, where a reply names its request by the key and the owner or the token. */
final class Translator03 implements WireTranslator {
    private final WireReader requestReader = new RequestDecoder();
    private final WireReader replyReader = new ReplyDecoder();
    private final RelayContext context;
    private final RelayedConnection connection;
    private final int route;
    private final OpenRequests<Name> acquires;
    private final OpenRequests<Name> releases;

    private record Name(long ownerOrToken, Key key) {}

    Translator03(RelayContext context, RelayedConnection connection, int route) {
        this.context = context;
        this.connection = connection;
        this.route = route;
        this.acquires = new OpenRequests<>(context);
        this.releases = new OpenRequests<>(context);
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
            case Acquire(int waitSeconds, int leaseSeconds, long owner, Key key) ->
                new RelayedRequest.Acquire(id, KeySet.of(key), owner, waitSeconds, leaseSeconds, nowNanos);
            case Release(long token, Key key) -> new RelayedRequest.Release(id, KeySet.of(key), token, nowNanos);
            case Malformed _ -> null;
        };
    }

    @Override
    public boolean remember(Object message, RelayedRequest request) {
        return switch ((Request) message) {
            case Acquire acquire -> acquires.add(new Name(acquire.owner(), acquire.key()), request);
            case Release(long token, Key key) -> releases.add(new Name(token, key), request);
            case Malformed _ -> false;
        };
    }

    @Override
    public ByteBuf refusal(Object message, Outcome outcome) {
        Acquire acquire = (Acquire) message;
        return encode(
                outcome == Outcome.BUSY
                        ? new Busy(acquire.owner(), acquire.key())
                        : new TimedOut(acquire.owner(), acquire.key()));
    }

    @Override
    public @Nullable RelayedReply reply(Object message, long nowNanos) {
        return switch ((Reply) message) {
            case Granted(long token, long owner, Key key) ->
                answer(acquires.remove(new Name(owner, key)), Outcome.GRANTED, token, nowNanos);
            case TimedOut(long owner, Key key) ->
                answer(
                        acquires.remove(new Name(owner, key), (oldest, newest) -> waitEnd(newest) < waitEnd(oldest)),
                        Outcome.TIMED_OUT,
                        0,
                        nowNanos);
            case Busy(long owner, Key key) ->
                answer(acquires.remove(new Name(owner, key), (_, _) -> true), Outcome.BUSY, 0, nowNanos);
            case Released(long token, Key key) ->
                answer(releases.remove(new Name(token, key)), Outcome.RELEASED, token, nowNanos);
            case NotCurrent(long token, Key key) ->
                answer(releases.remove(new Name(token, key)), Outcome.NOT_CURRENT, token, nowNanos);
            case Moved(String leader) ->
                new RelayedReply.Redirect(
                        Optional.empty(), context.nodes().redirected(route, leader, nowNanos), nowNanos);
            case LeaderChanged(String leader) ->
                new RelayedReply.LeaderChange(context.nodes().announced(leader, nowNanos), nowNanos);
            case ErrorReply(String reason)
            when reason.equals(ErrorReply.AUTH_FAILED) -> {
                context.reportRefusal(route, connection.client(), ConnectionRefusal.CONNECTION_REFUSAL_TOKEN);
                yield null;
            }
            case ErrorReply(String reason) ->
                reason.equals(ErrorReply.NO_LEADER) || reason.equals(ErrorReply.NOT_ACTIVE)
                        ? new RelayedReply.Unavailable(Optional.empty(), nowNanos)
                        : null;
            case KeepAlive _, Skipped _ -> null;
        };
    }

    private static long waitEnd(RelayedRequest acquire) {
        return acquire.atNanos() + TimeUnit.SECONDS.toNanos(((RelayedRequest.Acquire) acquire).waitSeconds());
    }

    private @Nullable RelayedReply answer(
            @Nullable RelayedRequest request, Outcome outcome, long token, long nowNanos) {
        if (request == null) {
            return null;
        }
        context.nodes().served(route, request.atNanos());
        return new RelayedReply.Answer(request, outcome, token, nowNanos);
    }

    @Override
    public @Nullable ByteBuf replacement(Object message) {
        if (message instanceof Moved(String leader)) {
            return frame(context.nodes().routeOrGuess(leader), Moved::new);
        }
        if (message instanceof LeaderChanged(String leader)) {
            return frame(context.nodes().routeOf(leader), LeaderChanged::new);
        }
        return null;
    }

    private @Nullable ByteBuf frame(OptionalInt leaderRoute, Function<String, Reply> reply) {
        if (leaderRoute.isEmpty()) {
            return null;
        }
        String address = context.nodes()
                .route(leaderRoute.getAsInt())
                .advertisedTo(connection)
                .toString();
        return encode(reply.apply(address));
    }

    private static ByteBuf encode(Reply reply) {
        ByteBuf frame = Unpooled.buffer();
        ReplyEncoder.encode(reply, frame);
        return frame;
    }

    @Override
    public boolean hasUnanswered() {
        return !acquires.isEmpty() || !releases.isEmpty();
    }

    @Override
    public void close() {
        acquires.clear();
        releases.clear();
    }
}
