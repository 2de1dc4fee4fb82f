package io.ticketing.net;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoop;
import io.netty.util.AttributeKey;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.Promise;
import io.ticketing.problem.Problem;
import io.ticketing.problem.ProblemException;
import io.ticketing.protocol.HostPort;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.UnaryOperator;

/** Opens connections along a {@link Route}. This class is internal and thread-safe. */
public final class RoutedDialer {
    private static final AttributeKey<HostPort> SERVER = AttributeKey.valueOf(RoutedDialer.class, "server");

    private final TcpDialer tcp = new TcpDialer();
    private final Route route;

    /** Creates a dialer that asks this route before each attempt. */
    public RoutedDialer(Route route) {
        this.route = route;
    }

    /**
     * Starts to connect, with the same contract as {@link TcpDialer#dial}. If the route, a proxy or a forwarded port
     * fails, the future fails with a {@link ProblemException}. The timeout starts when the route has answered.
     */
    public Future<?> dial(
            EventLoop loop, HostPort server, int failures, Duration timeout, ChannelHandler conversation) {
        Attempt attempt = new Attempt(loop, server, failures, timeout, named(server, conversation));
        try {
            var unused = route.hopTo(server)
                    .whenComplete((hop, failure) ->
                            onLoop(loop, failure == null ? () -> attempt.take(hop) : () -> attempt.fail(failure)));
        } catch (RuntimeException ofRoute) {
            // If the exception escaped, the client would never try again.
            attempt.fail(ofRoute);
        }
        return attempt.result;
    }

    /** Returns the server that a channel leads to. Its remote address may be that of a proxy or a forwarded port. */
    public static Optional<HostPort> serverOf(Channel channel) {
        return Optional.ofNullable(channel.attr(SERVER).get());
    }

    private static ChannelHandler named(HostPort server, ChannelHandler conversation) {
        return new ChannelInitializer<Channel>() {
            @Override
            protected void initChannel(Channel opened) {
                opened.attr(SERVER).set(server);
                opened.pipeline().addLast(conversation);
            }
        };
    }

    private static void onLoop(EventLoop loop, Runnable step) {
        if (loop.inEventLoop()) {
            step.run();
            return;
        }
        try {
            loop.execute(step);
        } catch (RejectedExecutionException loopHasEnded) {
            // The client was closed while the route was working, so nobody waits for the connection.
        }
    }

    /** One attempt to reach a server. */
    private final class Attempt {
        private final EventLoop loop;
        private final HostPort server;
        private final int failures;
        private final Duration timeout;
        private final ChannelHandler conversation;
        private final Promise<Object> result;

        Attempt(EventLoop loop, HostPort server, int failures, Duration timeout, ChannelHandler conversation) {
            this.loop = loop;
            this.server = server;
            this.failures = failures;
            this.timeout = timeout;
            this.conversation = conversation;
            this.result = loop.newPromise();
        }

        void fail(Throwable ofRoute) {
            result.tryFailure(new ProblemException(Problem.from(ofRoute), ofRoute));
        }

        void take(Hop hop) {
            if (result.isDone()) {
                return;
            }
            if (hop instanceof Hop.Socks socks) {
                var unused = connect(
                        socks.proxy(),
                        new SocksHandshake(socks, timeout, conversation, result),
                        cause -> new ProblemException(
                                Problem.of("socks.unreachable", socks.proxy(), why(socks.proxy(), cause)), cause));
            } else {
                connectWithoutProxy(((Hop.Direct) hop).address());
            }
        }

        private void connectWithoutProxy(HostPort address) {
            var unused = connect(
                            address,
                            conversation,
                            cause -> address.equals(server)
                                    ? cause
                                    : new ProblemException(
                                            Problem.of("forward.unreachable", address, why(address, cause)), cause))
                    .addListener(done -> {
                        if (done.isSuccess()) {
                            result.trySuccess(done.getNow());
                        }
                    });
        }

        /** Opens the TCP connection. Its failure fails the attempt, and cancelling the attempt stops it. */
        private Future<?> connect(HostPort address, ChannelHandler handler, UnaryOperator<Throwable> explanation) {
            Future<?> connecting = tcp.dial(loop, address, failures, timeout, handler);
            var unused = result.addListener(done -> connecting.cancel(false));
            return connecting.addListener(done -> {
                if (!done.isSuccess()) {
                    result.tryFailure(explanation.apply(done.cause()));
                }
            });
        }
    }

    private static Problem why(HostPort address, Throwable cause) {
        return cause instanceof UnknownHostException ? Problem.of("host.unknown", address.host()) : Problem.from(cause);
    }
}
