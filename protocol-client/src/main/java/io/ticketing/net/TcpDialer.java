package io.ticketing.net;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.Promise;
import io.ticketing.protocol.HostPort;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Opens TCP connections on an event loop, and tries every address of a host name. This class is thread-safe. */
public final class TcpDialer {
    private final BackgroundResolver resolver = new BackgroundResolver();
    private final Bootstrap template;

    /** Creates a dialer whose connections use {@linkplain PeerProbes TCP keep-alive probes}. */
    public TcpDialer() {
        ChannelFactory<NumberedSocketChannel> channels = NumberedSocketChannel::new;
        template = new Bootstrap()
                .channelFactory(channels)
                .option(ChannelOption.TCP_NODELAY, true)
                .option(ChannelOption.SO_KEEPALIVE, true);
        PeerProbes.times().forEach(template::option);
    }

    /**
     * Starts to connect, and keeps the first connection that one of the host's addresses accepts.
     *
     * @param failures how many attempts have failed at this host, 0 or more. Each failure makes the next address the
     *     first to be tried, so that an address that accepts connections but stays silent cannot hide the others
     * @param timeout how long each address may take to accept
     * @param conversation the protocol handler, which is added to the pipeline of the kept connection before the first
     *     byte is read. It gets the event {@link HostMoved} if the host's name changes its IP address
     * @return a future that fails with an {@link java.net.UnknownHostException} or with the error of one of the
     *     addresses. Cancel it to stop connecting. Its listeners run on the loop
     */
    public Future<?> dial(EventLoop loop, HostPort host, int failures, Duration timeout, ChannelHandler conversation) {
        Bootstrap bootstrap =
                template.clone(loop).option(ChannelOption.CONNECT_TIMEOUT_MILLIS, (int) timeout.toMillis());
        Promise<Object> result = loop.newPromise();
        AddressRace race = new AddressRace(
                loop,
                (address, handler) ->
                        bootstrap.clone().handler(watched(host.host(), handler)).connect(address),
                conversation,
                result);
        Future<List<InetAddress>> lookup = resolver.resolve(host.host(), loop);
        var unused = lookup.addListener(done -> {
            if (done.isSuccess()) {
                race.start(inOrder(lookup.getNow(), host.port(), failures), timeout);
            } else {
                result.tryFailure(done.cause());
            }
        });
        return result;
    }

    private ChannelHandler watched(String host, ChannelHandler handler) {
        if (BackgroundResolver.isNumeric(host)) {
            return handler;
        }
        return new ChannelInitializer<Channel>() {
            @Override
            protected void initChannel(Channel opened) {
                opened.pipeline()
                        .addLast(new MovedHostWatch(host, () -> resolver.resolve(host, opened.eventLoop())), handler);
            }
        };
    }

    static List<InetSocketAddress> inOrder(List<InetAddress> found, int port, int failures) {
        List<InetSocketAddress> addresses = new ArrayList<>();
        found.forEach(address -> addresses.add(new InetSocketAddress(address, port)));
        Collections.rotate(addresses, -failures);
        return addresses;
    }
}
