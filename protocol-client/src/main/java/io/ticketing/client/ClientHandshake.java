package io.ticketing.client;

import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.util.concurrent.ScheduledFuture;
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
 * The client's side of either handshake: the server speaks first and so tells its wire. Hands over to a session: on 0.3
 * right behind the answer, on 0.4 when the server has accepted it. Source: {@code docs/wire.md}, handshakes.
 */
final class ClientHandshake extends ChannelInboundHandlerAdapter {
    private static final int MIN_TOKEN_BYTES_04 = 16;

    private final ClientOptions options;
    private final Duration timeout;
    private final SessionEvents events;
    private boolean isAnswered;
    private boolean isSecured;
    private @Nullable ScheduledFuture<?> timer;
    private String heard = "";
    private Object peer = "The server";
    private @Nullable SessionEnd end;

    /** @param timeout for all of it */
    ClientHandshake(ClientOptions options, Duration timeout, SessionEvents events) {
        this.options = options;
        this.timeout = timeout;
        this.events = events;
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        peer = context.channel().remoteAddress();
        timer = context.executor().schedule(() -> giveUp(context), timeout.toMillis(), TimeUnit.MILLISECONDS);
    }

    private void giveUp(ChannelHandlerContext context) {
        String seconds = ConnectTimeout.text(timeout);
        if (isAnswered) {
            endWith(
                    context,
                    new SessionEnd.Lost(
                            peer + " did not accept the handshake within " + seconds + ". Is the server overloaded?"));
        } else if (heard.isEmpty()) {
            endWith(context, new SessionEnd.Lost(peer + silence(seconds)));
        } else {
            endWith(context, notTicketing(" and then nothing for " + seconds + ", which is no Ticketing handshake."));
        }
    }

    private String silence(String seconds) {
        if (options.tls() instanceof ClientTls.Off) {
            return " said nothing for " + seconds
                    + ". Is it a Ticketing server? A TLS port, an observer port and a web server stay silent"
                    + " too: check host and port, or connect with TLS.";
        }
        return isSecured
                ? " speaks TLS, and said nothing for " + seconds
                        + ". Is it a Ticketing server? An observer port and a web server stay silent too: check host and"
                        + " port."
                : " did not finish the TLS handshake within " + seconds
                        + ". Is the server overloaded, or this no port with TLS? Check host and port.";
    }

    private SessionEnd notTicketing(String rest) {
        return rejected(
                Refusal.Reason.NOT_TICKETING,
                peer + " greeted with \"" + heard + "\"" + rest + " Check host and port.");
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof FirstBytes.Heard first) {
            heard = first.start();
        } else {
            isSecured |= TlsFailure.isSuccess(event);
            TlsFailure.sentence(peer, event)
                    .ifPresent(sentence -> endWith(context, rejected(Refusal.Reason.TLS, sentence)));
            TlsFailure.cutOff(peer, event).ifPresent(sentence -> endWith(context, new SessionEnd.Lost(sentence)));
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

    /** Before anything is said that follows from the token. */
    private void refuseWire(ChannelHandlerContext context, WireVersion spoken) {
        String wanted = options.wire().map(WireVersion::label).orElse("");
        endWith(
                context,
                rejected(
                        Refusal.Reason.OTHER_WIRE,
                        peer + " speaks wire " + spoken.label() + ", and only " + wanted
                                + " is wanted here. Check host and port, or let the wire be found out."));
    }

    private void answer03(ChannelHandlerContext context, HandshakeLine line) {
        Optional<byte[]> nonce = io.ticketing.wire.v03.Handshake.nonceOf(line.bytes());
        if (nonce.isEmpty()) {
            endWith(context, notTicketing(", which is no Ticketing handshake."));
            return;
        }
        String answer =
                io.ticketing.wire.v03.Handshake.answer(options.clientToken().bytes(), nonce.get()) + "\n";
        send(context, answer.getBytes(StandardCharsets.US_ASCII));
        handOver(context, HandshakeLineDecoder.class, new ReplyDecoder(), new Session03(context.channel(), events));
    }

    private void answer04(ChannelHandlerContext context, ServerHello hello) {
        byte[] token = options.clientToken().bytes();
        if (hello.isCluster() != options.identity().isPresent()) {
            endWith(context, rejected(Refusal.Reason.BAD_REQUEST, peer + otherIdentity(hello.isCluster())));
        } else if (isTooWeak(context, token)) {
            endWith(
                    context,
                    rejected(
                            Refusal.Reason.AUTH_FAILED,
                            peer
                                    + " speaks wire 0.4, which wants a client token of 16 bytes or more, or none on a loopback address."));
        } else {
            isAnswered = true;
            send(context, Handshake.answer(token, fingerprint(), hello));
        }
    }

    /** A client of a cluster would lock beside it at a single server, so neither is taken for the other. */
    private static String otherIdentity(boolean isCluster) {
        return isCluster
                ? " is a node of a 0.4 cluster, whose identity fingerprint this client does not have. Set "
                        + IdentityFingerprint.VARIABLE + " as its nodes have it."
                : " runs in single mode, and this client has the identity fingerprint of a cluster. Check host and port, or unset "
                        + IdentityFingerprint.VARIABLE + ".";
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
                    new Session04(context.channel(), options, events));
        } else {
            endWith(
                    context,
                    rejected(
                            Refusal.Reason.AUTH_FAILED,
                            peer
                                    + " refused the client token"
                                    + (options.identity().isPresent()
                                            ? " or the identity fingerprint. Check both and connect again."
                                            : ". Check the token and connect again.")));
        }
    }

    private static void send(ChannelHandlerContext context, byte[] bytes) {
        var unused = context.writeAndFlush(context.alloc().buffer(64).writeBytes(bytes));
    }

    /** The step decoder goes last: what it still holds are replies, and by then the next handlers are there. */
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

    private static SessionEnd rejected(Refusal.Reason reason, String sentence) {
        return new SessionEnd.Rejected(new Refusal(reason, sentence));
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
        SessionEnd reason = end == null
                ? new SessionEnd.Lost(peer
                        + " closed the connection before its handshake. It may have as many connections as it admits,"
                        + " want TLS, or be no Ticketing server.")
                : end;
        events.ended(reason, List.of());
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        String what = String.valueOf(cause.getMessage());
        Optional<String> tls = TlsFailure.sentence(peer, cause);
        if (tls.isPresent()) {
            endWith(
                    context,
                    isSecured ? new SessionEnd.Lost(peer + ": " + what) : rejected(Refusal.Reason.TLS, tls.get()));
        } else if (cause instanceof FirstBytes.NotTicketing) {
            endWith(context, rejected(Refusal.Reason.NOT_TICKETING, peer + " is " + what));
        } else if (cause instanceof ProtocolException) {
            endWith(context, notTicketing(". " + what));
        } else {
            endWith(context, new SessionEnd.Lost(peer + ": " + what));
        }
    }
}
