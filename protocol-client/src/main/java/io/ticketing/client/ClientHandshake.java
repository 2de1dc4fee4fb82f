package io.ticketing.client;

import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.util.concurrent.ScheduledFuture;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.IdentityFingerprint;
import io.ticketing.protocol.WireVersion;
import io.ticketing.tls.ClientTls;
import io.ticketing.tls.TlsFailure;
import io.ticketing.wire.ProtocolException;
import io.ticketing.wire.v03.HandshakeLine;
import io.ticketing.wire.v03.HandshakeLineDecoder;
import io.ticketing.wire.v03.ReplyDecoder;
import io.ticketing.wire.v04.Handshake;
import io.ticketing.wire.v04.HandshakeBytes;
import io.ticketing.wire.v04.HandshakeDecoder;
import io.ticketing.wire.v04.ServerHello;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Performs the client's side of the handshake, in either version of the wire protocol. The server sends first, and its
 * first bytes show its version. This handler then replaces itself with the handler for requests and replies: in version
 * 0.3 right after it has sent its answer, and in version 0.4 when the server has accepted the answer. See
 * {@code docs/wire.md}.
 */
final class ClientHandshake extends ChannelInboundHandlerAdapter {
    private static final int MIN_TOKEN_BYTES_04 = 16;

    private final ClientOptions options;
    private final Duration timeout;
    private final SessionEvents events;
    private boolean isAnswered;
    private boolean isSecured;
    private @Nullable ScheduledFuture<?> timer;
    private String greeting = "";
    private String peer = "The server";
    private Optional<NodeName> node = Optional.empty();
    private @Nullable SessionEnd end;

    /**
     * Creates the handler for one connection.
     *
     * @param timeout the time limit for the whole handshake
     */
    ClientHandshake(ClientOptions options, Duration timeout, SessionEvents events) {
        this.options = options;
        this.timeout = timeout;
        this.events = events;
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        peer = ServerName.of(context.channel());
        timer = context.executor().schedule(() -> giveUp(context), timeout.toMillis(), TimeUnit.MILLISECONDS);
    }

    private void giveUp(ChannelHandlerContext context) {
        String seconds = ConnectTimeout.formatSeconds(timeout);
        if (isAnswered) {
            endWith(context, new SessionEnd.Lost(Problem.of("handshake.slow", peer, seconds)));
        } else if (greeting.isEmpty()) {
            endWith(context, new SessionEnd.Lost(silence(seconds)));
        } else {
            endWith(context, notTicketing(Problem.of("greeted.silent", peer, greeting, seconds)));
        }
    }

    private Problem silence(String seconds) {
        if (options.tls() instanceof ClientTls.Off) {
            return Problem.of("silent.client", peer, seconds);
        }
        return isSecured ? Problem.of("silent.tls", peer, seconds) : Problem.of("handshake.tls", peer, seconds);
    }

    private static SessionEnd notTicketing(Problem problem) {
        return rejected(Refusal.Reason.NOT_TICKETING, problem);
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof WireDetector.Greeting first) {
            greeting = first.start();
        } else {
            isSecured |= TlsFailure.isSuccess(event);
            TlsFailure.problem(peer, event)
                    .ifPresent(problem -> endWith(context, rejected(Refusal.Reason.TLS, problem)));
            TlsFailure.hangUp(peer, event).ifPresent(problem -> endWith(context, new SessionEnd.Lost(problem)));
            context.fireUserEventTriggered(event);
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        WireVersion spoken = message instanceof HandshakeLine ? WireVersion.V0_3 : WireVersion.V0_4;
        if (isOther(spoken)) {
            refuseWire(context, spoken);
        } else if (message instanceof HandshakeLine line) {
            answer03(context, line);
        } else if (isAnswered) {
            accepted04(context, ((HandshakeBytes) message).bytes()[0]);
        } else {
            answer04(context, ServerHello.read(((HandshakeBytes) message).bytes()));
        }
    }

    private boolean isOther(WireVersion spoken) {
        return options.wire().filter(wanted -> wanted != spoken).isPresent();
    }

    /**
     * Closes the connection to a server that uses another protocol version than the options require. Nothing derived
     * from the client token has been sent at this point.
     */
    private void refuseWire(ChannelHandlerContext context, WireVersion spoken) {
        String wanted = options.wire().map(WireVersion::label).orElse("");
        endWith(context, rejected(Refusal.Reason.OTHER_WIRE, Problem.of("wire.other", peer, spoken.label(), wanted)));
    }

    private void answer03(ChannelHandlerContext context, HandshakeLine line) {
        Optional<byte[]> nonce = io.ticketing.wire.v03.Handshake.nonceOf(line.bytes());
        if (nonce.isEmpty()) {
            endWith(context, notTicketing(Problem.of("greeted", peer, greeting)));
            return;
        }
        String answer =
                io.ticketing.wire.v03.Handshake.answer(options.clientToken().bytes(), nonce.get()) + "\n";
        send(context, answer.getBytes(StandardCharsets.US_ASCII));
        boolean isOurServer = io.ticketing.wire.v03.Handshake.isOfOurServer(line.bytes());
        handOver(
                context,
                HandshakeLineDecoder.class,
                new ReplyDecoder(),
                new Session03(context.channel(), options, isOurServer, events));
    }

    private void answer04(ChannelHandlerContext context, ServerHello hello) {
        byte[] token = options.clientToken().bytes();
        if (hello.isCluster() != options.identity().isPresent()) {
            endWith(context, rejected(Refusal.Reason.BAD_REQUEST, identityMismatch(hello.isCluster())));
        } else if (isTooWeak(context, token)) {
            endWith(context, rejected(Refusal.Reason.AUTH_FAILED, Problem.of("token.weak", peer)));
        } else {
            isAnswered = true;
            node = hello.isCluster() ? Optional.of(new NodeName.Slot(hello.slot())) : Optional.empty();
            send(context, Handshake.answer(token, fingerprint(), hello));
        }
    }

    /**
     * Describes the error that the client is configured for a cluster and the server is standalone, or the reverse. The
     * client refuses such a server, because a client that is meant for a cluster would otherwise take locks that the
     * cluster knows nothing about.
     */
    private Problem identityMismatch(boolean isCluster) {
        return isCluster
                ? Problem.of("identity.missing", peer, IdentityFingerprint.VARIABLE)
                : Problem.of("identity.surplus", peer, IdentityFingerprint.VARIABLE);
    }

    private byte[] fingerprint() {
        return options.identity().map(IdentityFingerprint::bytes).orElseGet(Handshake::singleModeFingerprint);
    }

    private static boolean isTooWeak(ChannelHandlerContext context, byte[] token) {
        return token.length == 0
                ? context.channel().remoteAddress() instanceof InetSocketAddress peer
                        && !peer.getAddress().isLoopbackAddress()
                : token.length < MIN_TOKEN_BYTES_04;
    }

    private void accepted04(ChannelHandlerContext context, byte result) {
        if (result == Handshake.ACCEPTED) {
            handOver(
                    context,
                    HandshakeDecoder.class,
                    new io.ticketing.wire.v04.ReplyDecoder(),
                    new Session04(context.channel(), options, node, events));
        } else {
            endWith(
                    context,
                    rejected(
                            Refusal.Reason.AUTH_FAILED,
                            options.identity().isPresent()
                                    ? Problem.of("token.refused.cluster", peer)
                                    : Problem.of("token.refused", peer)));
        }
    }

    private static void send(ChannelHandlerContext context, byte[] bytes) {
        var unused = context.writeAndFlush(context.alloc().buffer(64).writeBytes(bytes));
    }

    /**
     * Replaces the handshake handlers with the handlers for replies. The handshake decoder is removed last, because any
     * bytes that it has buffered are replies and must reach the new handlers.
     */
    private void handOver(
            ChannelHandlerContext context,
            Class<? extends ByteToMessageDecoder> steps,
            ChannelHandler replies,
            ChannelHandler session) {
        stopTimer();
        context.pipeline().addLast(replies, session);
        context.pipeline().remove(this);
        context.pipeline().remove(steps);
    }

    private static SessionEnd rejected(Refusal.Reason reason, Problem problem) {
        return new SessionEnd.Rejected(new Refusal(reason, problem));
    }

    private void endWith(ChannelHandlerContext context, SessionEnd reason) {
        if (end == null) {
            end = reason;
        }
        var unused = context.close();
    }

    private void stopTimer() {
        if (timer != null) {
            timer.cancel(false);
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        stopTimer();
        SessionEnd reason = end == null ? new SessionEnd.Lost(Problem.of("handshake.closed", peer)) : end;
        events.ended(reason, List.of());
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        Problem what = Problem.from(cause);
        Optional<Problem> tls = TlsFailure.problem(peer, cause);
        if (tls.isPresent()) {
            endWith(
                    context,
                    isSecured
                            ? new SessionEnd.Lost(Problem.of("of", peer, what))
                            : rejected(Refusal.Reason.TLS, tls.get()));
        } else if (cause instanceof WireDetector.NotTicketing) {
            endWith(context, notTicketing(what));
        } else if (cause instanceof ProtocolException) {
            endWith(context, notTicketing(Problem.of("greeted.broken", peer, greeting, what)));
        } else {
            endWith(context, new SessionEnd.Lost(Problem.of("of", peer, what)));
        }
    }
}
