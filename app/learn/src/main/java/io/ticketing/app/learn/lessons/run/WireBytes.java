package io.ticketing.app.learn.lessons.run;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.ticketing.app.learn.simulation.SentRequest;
import io.ticketing.app.learn.simulation.StepEffect;
import io.ticketing.app.operations.state.RequestEntry.Frame;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.WireVersion;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Encodes a scenario's requests and replies in both versions of the client protocol. A message that a version cannot
 * express is left out. See {@code docs/wire.md}.
 */
public final class WireBytes {
    private static final int MAX_WAIT_SECONDS_04 = 255;
    private static final int MAX_LEASE_SECONDS_04 = 250;

    private WireBytes() {}

    /**
     * Returns the encoded request and reply, each if present, first for protocol version 0.3 and then for version 0.4.
     */
    public static List<Frame> frames(Optional<SentRequest> asked, Optional<StepEffect> answered) {
        long requestId = asked.map(SentRequest::requestId).orElse(0L);
        return Stream.of(WireVersion.V0_3, WireVersion.V0_4)
                .flatMap(wire -> Stream.of(
                        asked.flatMap(sent -> request(wire, sent)),
                        answered.flatMap(effect -> reply(wire, effect, requestId))))
                .flatMap(Optional::stream)
                .toList();
    }

    /** Encodes a request as a client sends it. */
    static Optional<Frame> request(WireVersion wire, SentRequest asked) {
        return wire == WireVersion.V0_4 ? request04(asked) : request03(asked);
    }

    /** Encodes a reply as a server sends it. {@code requestId} is 0 if it is unknown. */
    static Optional<Frame> reply(WireVersion wire, StepEffect effect, long requestId) {
        return wire == WireVersion.V0_4 ? reply04(effect, requestId) : reply03(effect);
    }

    private static Optional<Frame> request03(SentRequest asked) {
        if (!asked.keys().isSingle()) {
            return Optional.empty();
        }
        Key key = asked.keys().first();
        return Optional.of(frame(true, WireVersion.V0_3, out -> {
            switch (asked) {
                case SentRequest.Acquire acquire ->
                    io.ticketing.wire.v03.RequestEncoder.encode(
                            new io.ticketing.wire.v03.request.Acquire(
                                    acquire.waitSeconds(), acquire.leaseSeconds(), acquire.owner(), key),
                            out);
                case SentRequest.Release release ->
                    io.ticketing.wire.v03.RequestEncoder.encode(
                            new io.ticketing.wire.v03.request.Release(release.fencingToken(), key), out);
            }
        }));
    }

    private static Optional<Frame> request04(SentRequest asked) {
        return switch (asked) {
            case SentRequest.Acquire acquire -> acquire04(acquire);
            case SentRequest.Release release ->
                Optional.of(frame(
                        true,
                        WireVersion.V0_4,
                        out -> io.ticketing.wire.v04.RequestEncoder.encode(
                                new io.ticketing.wire.v04.request.Release(
                                        release.requestId(), release.fencingToken(), release.keys()),
                                out)));
        };
    }

    private static Optional<Frame> acquire04(SentRequest.Acquire asked) {
        if (asked.waitSeconds() > MAX_WAIT_SECONDS_04 || asked.leaseSeconds() > MAX_LEASE_SECONDS_04) {
            return Optional.empty();
        }
        return Optional.of(frame(
                true,
                WireVersion.V0_4,
                out -> io.ticketing.wire.v04.RequestEncoder.encode(
                        new io.ticketing.wire.v04.request.Acquire(
                                asked.requestId(), asked.waitSeconds(), asked.leaseSeconds(), asked.keys()),
                        out)));
    }

    private static Optional<Frame> reply03(StepEffect effect) {
        if (!effect.outcome().isReply() || !effect.keys().isSingle()) {
            return Optional.empty();
        }
        io.ticketing.wire.v03.reply.Reply reply = toReply03(effect);
        return Optional.ofNullable(reply)
                .map(said ->
                        frame(false, WireVersion.V0_3, out -> io.ticketing.wire.v03.ReplyEncoder.encode(said, out)));
    }

    private static io.ticketing.wire.v03.reply.@Nullable Reply toReply03(StepEffect effect) {
        Key key = effect.keys().first();
        long token = effect.fencingToken();
        return switch (effect.outcome()) {
            case GRANTED -> new io.ticketing.wire.v03.reply.Granted(token, effect.owner(), key);
            case TIMED_OUT -> new io.ticketing.wire.v03.reply.TimedOut(effect.owner(), key);
            case BUSY -> new io.ticketing.wire.v03.reply.Busy(effect.owner(), key);
            case RELEASED -> new io.ticketing.wire.v03.reply.Released(token, key);
            case NOT_CURRENT -> new io.ticketing.wire.v03.reply.NotCurrent(token, key);
            case QUEUED, EXPIRED, DROPPED -> null;
        };
    }

    private static Optional<Frame> reply04(StepEffect effect, long id) {
        io.ticketing.wire.v04.reply.Reply reply = toReply04(effect, id);
        return Optional.ofNullable(reply)
                .map(said ->
                        frame(false, WireVersion.V0_4, out -> io.ticketing.wire.v04.ReplyEncoder.encode(said, out)));
    }

    private static io.ticketing.wire.v04.reply.@Nullable Reply toReply04(StepEffect effect, long id) {
        boolean single = effect.keys().isSingle();
        long token = effect.fencingToken();
        return switch (effect.outcome()) {
            case GRANTED ->
                single
                        ? new io.ticketing.wire.v04.reply.Granted(id, token)
                        : new io.ticketing.wire.v04.reply.SetGranted(id, token);
            case TIMED_OUT -> new io.ticketing.wire.v04.reply.TimedOut(id);
            case BUSY -> new io.ticketing.wire.v04.reply.Busy(id);
            case RELEASED ->
                single ? new io.ticketing.wire.v04.reply.Released(id) : new io.ticketing.wire.v04.reply.SetReleased(id);
            case NOT_CURRENT -> new io.ticketing.wire.v04.reply.NotCurrent(id);
            case QUEUED, EXPIRED, DROPPED -> null;
        };
    }

    private static Frame frame(boolean sent, WireVersion wire, Consumer<ByteBuf> writer) {
        ByteBuf buffer = Unpooled.buffer();
        try {
            writer.accept(buffer);
            return new Frame(sent, wire, ByteBufUtil.getBytes(buffer));
        } finally {
            buffer.release();
        }
    }
}
