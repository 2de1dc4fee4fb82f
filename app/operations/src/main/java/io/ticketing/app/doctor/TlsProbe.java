package io.ticketing.app.doctor;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.KeyText;
import io.ticketing.tls.TlsFailure;
import io.ticketing.tls.TlsSetup;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;

/** A TLS handshake, and the certificates that the server shows in it. */
final class TlsProbe {
    private static final String STEP = "TLS";
    private static final String HUNG_UP =
            " hung up at the TLS handshake, as a server without TLS does. Connect without TLS, or to a port that has it.";
    private static final Duration SOON = Duration.ofDays(14);

    private final HostPort address;
    private final Duration patience;
    private final InstantSource wall;
    private final DiagnosisBuilder notes;

    TlsProbe(HostPort address, Duration patience, InstantSource wall, DiagnosisBuilder notes) {
        this.address = address;
        this.patience = patience;
        this.wall = wall;
        this.notes = notes;
    }

    /** How a handshake ended. */
    private sealed interface Shaken {
        /** With a session. */
        record Hands(SSLSession session) implements Shaken {}

        /** Without; the sentence says why. */
        record Refused(String sentence) implements Shaken {}
    }

    /** Whether the server can be spoken to as was chosen. */
    boolean isSecured(TlsSetup setup) throws InterruptedException {
        return switch (setup) {
            case TlsSetup.Plain _ -> {
                notes.skipped(STEP, "not asked for");
                yield true;
            }
            case TlsSetup.Broken broken -> failed(broken.sentence(), "");
            case TlsSetup.Ready ready -> shake(ready);
        };
    }

    private boolean failed(String detail, String advice) {
        notes.failed(STEP, detail, advice);
        return false;
    }

    private boolean shake(TlsSetup.Ready ready) throws InterruptedException {
        EventLoopGroup group = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
        CompletableFuture<Shaken> shaken = new CompletableFuture<>();
        try {
            dial(group, ready, shaken);
            return judge(shaken.get(patience.toMillis(), TimeUnit.MILLISECONDS));
        } catch (TimeoutException | ExecutionException silent) {
            return failed(
                    "The handshake did not end within " + patience.toSeconds() + " s.",
                    "Check whether this port has TLS, and whether the server is overloaded.");
        } finally {
            group.shutdownGracefully(0, 0, TimeUnit.SECONDS);
        }
    }

    private void dial(EventLoopGroup group, TlsSetup.Ready ready, CompletableFuture<Shaken> shaken) {
        new Bootstrap()
                .group(group)
                .channel(NioSocketChannel.class)
                .handler(new Shaking(ready, shaken))
                .connect(address.host(), address.port())
                .channel()
                .closeFuture()
                .addListener(_ -> shaken.complete(new Shaken.Refused(address + HUNG_UP)));
    }

    private boolean judge(Shaken shaken) {
        return switch (shaken) {
            case Shaken.Hands(SSLSession session) -> note(session);
            case Shaken.Refused(String sentence) -> failed(sentence, "");
        };
    }

    private boolean note(SSLSession session) {
        List<X509Certificate> chain = chainOf(session);
        String detail = session.getProtocol() + ", " + session.getCipherSuite() + "; "
                + chain.stream().map(TlsProbe::words).collect(Collectors.joining("; "));
        ending(chain)
                .ifPresentOrElse(
                        last -> notes.warned(
                                STEP,
                                detail,
                                "That of " + name(last) + " ends on "
                                        + last.getNotAfter().toInstant() + ": have it renewed."),
                        () -> notes.passed(STEP, detail));
        return true;
    }

    private Optional<X509Certificate> ending(List<X509Certificate> chain) {
        return chain.stream()
                .filter(one ->
                        one.getNotAfter().toInstant().isBefore(wall.instant().plus(SOON)))
                .findFirst();
    }

    private static List<X509Certificate> chainOf(SSLSession session) {
        try {
            Certificate[] shown = session.getPeerCertificates();
            return Arrays.stream(shown).map(X509Certificate.class::cast).toList();
        } catch (SSLPeerUnverifiedException nobody) {
            return List.of();
        }
    }

    private static String words(X509Certificate certificate) {
        return name(certificate) + " by "
                + KeyText.escaped(certificate.getIssuerX500Principal().getName()) + " until "
                + certificate.getNotAfter().toInstant();
    }

    private static String name(X509Certificate certificate) {
        return KeyText.escaped(certificate.getSubjectX500Principal().getName());
    }

    /** Ends when the handshake has. */
    private final class Shaking extends ChannelInitializer<Channel> {
        private final TlsSetup.Ready ready;
        private final CompletableFuture<Shaken> shaken;

        Shaking(TlsSetup.Ready ready, CompletableFuture<Shaken> shaken) {
            this.ready = ready;
            this.shaken = shaken;
        }

        @Override
        protected void initChannel(Channel channel) {
            ready.secure(channel, address);
            channel.pipeline().addLast(new ChannelInboundHandlerAdapter() {
                @Override
                public void userEventTriggered(ChannelHandlerContext context, Object event) {
                    if (event instanceof SslHandshakeCompletionEvent ended) {
                        ended(context, ended);
                    }
                }

                @Override
                public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
                    context.close();
                }
            });
        }

        private void ended(ChannelHandlerContext context, SslHandshakeCompletionEvent event) {
            if (event.isSuccess()) {
                SslHandler handler = context.pipeline().get(SslHandler.class);
                shaken.complete(new Shaken.Hands(handler.engine().getSession()));
            } else {
                TlsFailure.sentence(address, (Object) event)
                        .ifPresent(sentence -> shaken.complete(new Shaken.Refused(sentence)));
            }
            context.close();
        }
    }
}
