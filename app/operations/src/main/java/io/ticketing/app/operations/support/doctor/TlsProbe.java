package io.ticketing.app.operations.support.doctor;

import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.handler.ssl.SslHandler;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.net.EventLoops;
import io.ticketing.net.Route;
import io.ticketing.net.RoutedDialer;
import io.ticketing.observer.WarningLevels;
import io.ticketing.problem.Problem;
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
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;

/** Checks the TLS handshake and the certificates that the server presents. */
final class TlsProbe {
    private static final String STEP = "TLS";

    private final HostPort address;
    private final Route route;
    private final Duration timeout;
    private final InstantSource clock;
    private final DoctorResultBuilder results;

    TlsProbe(HostPort address, Route route, Duration timeout, InstantSource clock, DoctorResultBuilder results) {
        this.address = address;
        this.route = route;
        this.timeout = timeout;
        this.clock = clock;
        this.results = results;
    }

    /** Returns whether a connection with the chosen TLS settings is possible. It is always true if TLS is off. */
    boolean isSecured(TlsSetup setup) throws InterruptedException {
        return switch (setup) {
            case TlsSetup.Plain _ -> {
                results.skipped(STEP, AppProblem.of("doctor.tls.off"));
                yield true;
            }
            case TlsSetup.Broken broken -> failed(broken.problem(), Optional.empty());
            case TlsSetup.Ready ready -> handshake(ready);
        };
    }

    private boolean failed(Problem finding, Optional<Problem> remedy) {
        results.failed(STEP, finding, remedy);
        return false;
    }

    private boolean handshake(TlsSetup.Ready ready) throws InterruptedException {
        EventLoopGroup group = EventLoops.single("ticketing-doctor");
        try {
            SslHandler handler = ready.context().newHandler(ByteBufAllocator.DEFAULT, address.host(), address.port());
            handler.setHandshakeTimeoutMillis(0);
            ChannelInitializer<Channel> initializer = new ChannelInitializer<>() {
                @Override
                protected void initChannel(Channel channel) {
                    channel.pipeline().addLast(handler, new CloseOnFailure());
                }
            };
            new RoutedDialer(route)
                    .dial(group.next(), address, 0, timeout, initializer)
                    .get(timeout.toMillis(), TimeUnit.MILLISECONDS);
            handler.handshakeFuture().get(timeout.toMillis(), TimeUnit.MILLISECONDS);
            return note(handler.engine().getSession());
        } catch (ExecutionException refused) {
            return failed(
                    TlsFailure.problem(address, Objects.requireNonNull(refused.getCause()))
                            .orElseGet(() -> Problem.of("tls.cut", address)),
                    Optional.empty());
        } catch (TimeoutException silent) {
            return failed(
                    AppProblem.of("doctor.tls.slow", timeout.toSeconds()),
                    Optional.of(AppProblem.of("doctor.tls.check")));
        } finally {
            var _ = group.shutdownGracefully(0, 0, TimeUnit.SECONDS);
        }
    }

    private boolean note(SSLSession session) {
        List<X509Certificate> chain = chainOf(session);
        Problem detail = Stream.concat(
                        Stream.of(Problem.verbatim(session.getProtocol() + ", " + session.getCipherSuite())),
                        chain.stream().map(TlsProbe::describe))
                .reduce((first, second) -> AppProblem.of("doctor.list", first, second))
                .orElseThrow();
        expiringSoon(chain)
                .ifPresentOrElse(
                        last -> results.warned(
                                STEP,
                                detail,
                                AppProblem.of(
                                        "doctor.tls.expires",
                                        name(last),
                                        last.getNotAfter().toInstant())),
                        () -> results.passed(STEP, detail));
        return true;
    }

    private Optional<X509Certificate> expiringSoon(List<X509Certificate> chain) {
        return chain.stream()
                .filter(one ->
                        one.getNotAfter().toInstant().isBefore(clock.instant().plus(WarningLevels.CERTIFICATE_NOTICE)))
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

    private static Problem describe(X509Certificate certificate) {
        return AppProblem.of(
                "doctor.tls.certificate",
                name(certificate),
                KeyText.escaped(certificate.getIssuerX500Principal().getName()),
                certificate.getNotAfter().toInstant());
    }

    private static String name(X509Certificate certificate) {
        return KeyText.escaped(certificate.getSubjectX500Principal().getName());
    }

    /**
     * Closes the channel on an error. A future already reports the error, and Netty would otherwise log it
     * as well.
     */
    static final class CloseOnFailure extends ChannelInboundHandlerAdapter {
        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            var _ = context.close();
        }
    }
}
