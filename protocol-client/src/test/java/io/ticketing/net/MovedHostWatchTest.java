package io.ticketing.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.util.concurrent.Future;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class MovedHostWatchTest {
    private static final InetAddress OLD = InetAddress.ofLiteral("127.0.0.2");
    private static final InetAddress NEW = InetAddress.ofLiteral("127.0.0.3");

    private final List<Object> events = new ArrayList<>();
    private List<InetAddress> addresses = List.of(OLD);
    private int lookups;
    private boolean isConnected = true;
    private ChannelFuture connecting;

    private final EmbeddedChannel channel = new EmbeddedChannel() {
        @Override
        public boolean isActive() {
            return isConnected && super.isActive();
        }
    };

    @BeforeEach
    void connect() {
        channel.freezeTime();
        channel.pipeline().addLast(new NoAnswer(), new MovedHostWatch("db7", this::lookUp), new Events());
        connecting = channel.connect(new InetSocketAddress(OLD, 5225));
    }

    @Test
    void aHangingConnectFailsWhenTheNameGetsAnotherAddress() {
        isConnected = false;
        pass(3);
        assertThat(connecting.isDone()).isFalse();
        addresses = List.of(NEW);
        pass(1);

        assertThat(connecting.cause()).hasMessageContaining("db7 has a new IP address");
        assertThat(channel.isOpen()).isFalse();
    }

    @Test
    void anUnansweredWriteRevealsThatTheHostHasMoved() {
        channel.writeInbound("greeting");
        channel.writeOutbound("request");
        addresses = List.of(NEW);
        pass(2);

        assertThat(events).containsExactly(new HostMoved("db7"));
    }

    @Test
    void idleAndAnsweringConnectionsCauseNoLookups() {
        channel.writeInbound("greeting");
        pass(60);
        for (int i = 0; i < 10; i++) {
            channel.writeOutbound("request");
            channel.writeInbound("reply");
            channel.writeOutbound("request that waits");
            pass(1);
        }

        assertThat(lookups).isZero();
    }

    @Test
    void anAddedAddressAndAFailedLookupAreNoMove() {
        addresses = List.of(NEW, OLD);
        pass(2);
        addresses = List.of();
        pass(2);

        assertThat(lookups).isEqualTo(4);
        assertThat(events).isEmpty();
    }

    private Future<List<InetAddress>> lookUp() {
        lookups++;
        return addresses.isEmpty()
                ? channel.eventLoop().newFailedFuture(new UnknownHostException("db7"))
                : channel.eventLoop().newSucceededFuture(addresses);
    }

    private void pass(int seconds) {
        for (int i = 0; i < seconds; i++) {
            channel.advanceTimeBy(1, TimeUnit.SECONDS);
            channel.runPendingTasks();
        }
    }

    /** Leaves the connect pending. */
    private static final class NoAnswer extends ChannelDuplexHandler {
        @Override
        public void connect(
                ChannelHandlerContext context, SocketAddress remote, SocketAddress local, ChannelPromise promise) {}
    }

    private final class Events extends ChannelInboundHandlerAdapter {
        @Override
        public void userEventTriggered(ChannelHandlerContext context, Object event) {
            events.add(event);
        }
    }
}
