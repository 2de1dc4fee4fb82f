package io.ticketing.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.netty.channel.Channel;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioChannelOption;
import io.ticketing.protocol.HostPort;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import jdk.net.ExtendedSocketOptions;
import org.junit.jupiter.api.Test;

class TcpDialerTest {
    @Test
    void eachFailureMakesTheNextAddressTheFirst() {
        List<InetAddress> found = Stream.of("127.0.0.1", "127.0.0.2", "127.0.0.3")
                .map(InetAddress::ofLiteral)
                .toList();

        assertThat(IntStream.range(0, 4)
                        .mapToObj(failures ->
                                TcpDialer.inOrder(found, 7, failures).getFirst().getAddress()))
                .containsExactly(found.get(0), found.get(1), found.get(2), found.get(0));
    }

    @Test
    void anIdleConnectionDetectsAVanishedServerWithinAMinute() throws Exception {
        assumeFalse(
                PeerProbes.times().isEmpty(), "This system does not let a program say when it asks for the other end.");
        EventLoopGroup threads = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Channel channel = (Channel) new TcpDialer()
                    .dial(
                            threads.next(),
                            new HostPort("127.0.0.1", server.getLocalPort()),
                            0,
                            Duration.ofSeconds(10),
                            new ChannelInboundHandlerAdapter())
                    .get();

            assertThat(channel.config().getOption(ChannelOption.SO_KEEPALIVE)).isTrue();
            assertThat(Stream.of(
                                    ExtendedSocketOptions.TCP_KEEPIDLE,
                                    ExtendedSocketOptions.TCP_KEEPINTERVAL,
                                    ExtendedSocketOptions.TCP_KEEPCOUNT)
                            .map(option -> channel.config().getOption(NioChannelOption.of(option))))
                    .containsExactly(30, 10, 3);
            channel.close().sync();
        } finally {
            threads.shutdownGracefully(0, 1, TimeUnit.SECONDS).sync();
        }
    }
}
