package io.ticketing.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.ConnectTimeoutException;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.util.concurrent.Promise;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class AddressRaceTest {
    private final EmbeddedChannel clock = new EmbeddedChannel();
    private final Promise<Object> result = clock.eventLoop().newPromise();
    private final List<Attempt> attempts = new ArrayList<>();
    private final List<Object> conversed = new ArrayList<>();

    /** A connection attempt that stays pending until the test completes it. */
    private record Attempt(EmbeddedChannel channel, ChannelPromise promise) {}

    private void race(int addresses, Duration within) {
        clock.freezeTime();
        ChannelHandler conversation = new ChannelInboundHandlerAdapter() {
            @Override
            public void channelActive(ChannelHandlerContext context) {
                conversed.add(context.channel());
            }
        };
        new AddressRace(clock.eventLoop(), this::connect, conversation, result)
                .start(
                        IntStream.range(0, addresses)
                                .mapToObj(i -> InetSocketAddress.createUnresolved("address-" + i, 5225))
                                .toList(),
                        within);
    }

    // The method must match AddressRace.Connector, so it takes an address that it does not use.
    @SuppressWarnings("UnusedVariable")
    private ChannelFuture connect(SocketAddress address, ChannelHandler handler) {
        EmbeddedChannel channel = new EmbeddedChannel();
        channel.pipeline().addLast(handler);
        attempts.add(new Attempt(channel, channel.newPromise()));
        return attempts.getLast().promise();
    }

    private void accept(int index) {
        attempts.get(index).promise().setSuccess();
        attempts.get(index).channel().pipeline().fireChannelActive();
    }

    private void fail(int index, Throwable cause) {
        attempts.get(index).promise().setFailure(cause);
        clock.runPendingTasks();
    }

    private void passMillis(long millis) {
        clock.advanceTimeBy(millis, TimeUnit.MILLISECONDS);
        clock.runPendingTasks();
    }

    @Test
    void noOtherAddressIsTriedWhenTheFirstAccepts() {
        race(3, Duration.ofSeconds(10));
        accept(0);
        passMillis(10_000);

        assertThat(attempts).hasSize(1);
        assertThat(conversed).containsExactly(attempts.getFirst().channel());
        assertThat(attempts.getFirst().channel().isOpen()).isTrue();
    }

    @Test
    void theNextAddressIsTriedAtOnceWhenOneFails() {
        race(3, Duration.ofSeconds(10));
        fail(0, new ConnectException());
        fail(1, new NoRouteToHostException());
        accept(2);

        assertThat(result.isSuccess()).isTrue();
        assertThat(conversed).containsExactly(attempts.get(2).channel());
    }

    @Test
    void aSilentAddressDelaysTheNextBy250MillisAndIsClosedWhenTheNextAccepts() {
        race(2, Duration.ofSeconds(10));
        passMillis(249);
        assertThat(attempts).hasSize(1);
        passMillis(1);
        accept(1);

        assertThat(conversed).containsExactly(attempts.get(1).channel());
        assertThat(attempts.get(0).channel().isOpen()).isFalse();
    }

    @Test
    void aSlowAddressCanStillWin() {
        race(2, Duration.ofSeconds(10));
        passMillis(3_000);
        accept(0);

        assertThat(conversed).containsExactly(attempts.get(0).channel());
        assertThat(attempts.get(1).channel().isOpen()).isFalse();
    }

    @Test
    void allAddressesAreStartedWithinAShortTimeOut() {
        race(5, Duration.ofMillis(500));
        IntStream.range(0, 4).forEach(_ -> passMillis(100));

        assertThat(attempts).hasSize(5);
    }

    @Test
    void whenAllFailTheRefusalIsReported() {
        ConnectException refusal = new ConnectException();
        race(3, Duration.ofSeconds(10));
        fail(0, new NoRouteToHostException());
        fail(1, refusal);
        fail(2, new ConnectTimeoutException());

        assertThat(result.cause()).isSameAs(refusal);
    }

    @Test
    void aSilentAddressDoesNotDelayTheNextTryAtAServerThatRestarts() {
        race(2, Duration.ofSeconds(10));
        fail(0, new ConnectException());
        passMillis(999);
        assertThat(result.isDone()).isFalse();
        passMillis(1);

        assertThat(result.cause()).isInstanceOf(ConnectException.class);
        assertThat(attempts.get(1).channel().isOpen()).isFalse();
    }

    @Test
    void cancellingClosesPendingAttemptsAndStartsNoMore() {
        race(3, Duration.ofSeconds(10));
        result.cancel(false);
        passMillis(10_000);

        assertThat(attempts).hasSize(1);
        assertThat(attempts.getFirst().channel().isOpen()).isFalse();
    }
}
