package io.ticketing.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.util.ReferenceCountUtil;
import io.ticketing.protocol.Key;
import io.ticketing.server.config.Listener.Options;
import io.ticketing.server.config.Listener.Retry;
import io.ticketing.server.config.Listener.WaitZero;
import io.ticketing.server.frontend.ServerWire;
import io.ticketing.server.lock.InitialHolder;
import io.ticketing.server.replica.Decision;
import io.ticketing.server.replica.LogEntry;
import io.ticketing.server.wire03.ServerWire03;
import io.ticketing.server.wire04.Identity;
import io.ticketing.server.wire04.ServerWire04;
import io.ticketing.wire.v03.ReplyEncoder;
import io.ticketing.wire.v03.reply.Granted;
import io.ticketing.wire.v03.request.Acquire;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Tests that a client port's option {@code retry=reclaim} reaches the lock table. An earlier leader has granted "a"
 * with token 1 to the owner id 7.
 */
class ReclaimAtThePortsTest {
    private static final Options RECLAIMING = new Options(WaitZero.SPECIFICATION, Retry.RECLAIM);
    private static final Acquire RETRY = new Acquire(10, 5, 7, Key.of("a"));

    private final ClusterLoopFixture node = ClusterLoopFixture.followingAGrant();
    private final EmbeddedChannel channel = new EmbeddedChannel();

    @AfterEach
    void close() {
        channel.finishAndReleaseAll();
    }

    private void connect(ServerWire wire) {
        node.serve(channel, wire);
        node.lead();
    }

    private List<Long> tokensAfter(Object request) {
        channel.writeInbound(request);
        node.commitAll();
        return node.replica.copy().holders().stream()
                .map(InitialHolder::fencingToken)
                .toList();
    }

    @Test
    void aRetryAtAPortWithTheOptionIsGranted() {
        connect(new ServerWire03(RECLAIMING));

        assertThat(tokensAfter(RETRY)).containsExactly(2L);

        ByteBuf granted = Unpooled.buffer();
        ReplyEncoder.encode(new Granted(2, 7, Key.of("a")), granted);
        assertThat(channel.outboundMessages()).last().isEqualTo(granted);
    }

    @Test
    void aRetryAtAPortWithoutItWaits() {
        connect(new ServerWire03(Options.SPECIFICATION));

        assertThat(tokensAfter(RETRY)).containsExactly(1L);
        assertThat(node.loop.state().waiterCount()).isOne();
    }

    @Test
    void aReclaimedGrantThatTheSocketRefusesKeepsItsKey() {
        connect(new ServerWire03(RECLAIMING));
        channel.pipeline().addFirst(new ChannelOutboundHandlerAdapter() {
            @Override
            public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
                ReferenceCountUtil.release(message);
                promise.setFailure(new IOException("Broken pipe"));
            }
        });

        assertThat(tokensAfter(RETRY)).containsExactly(2L);
    }

    /**
     * For protocol version 0.4, the server generates the owner ids itself. The grant of "b" reveals this connection's
     * ids, and the test then lets an earlier leader grant "c" to the next of those ids.
     */
    @Test
    void aRequestOfWire04DoesNotReclaimEvenIfItsMadeUpOwnerMatches() {
        connect(new ServerWire04(Identity.single()));
        channel.writeInbound(new io.ticketing.wire.v04.request.Acquire(1, 0, 5, ClusterLoopFixture.key("b")));
        long nextOwner = ((Decision.Granted) node.deciding().getFirst()).owner() + 1;
        node.commitAll();
        node.loop.notLeader();
        node.commit(new LogEntry.Takeover(0));
        Decision inherited =
                new Decision.Granted(ClusterLoopFixture.key("c"), 3, nextOwner, 5 * ClusterLoopFixture.SECOND, null);
        node.commit(new LogEntry.Decisions(node.replica.progress().takeoverIndex(), 1, List.of(inherited)));
        node.lead();

        assertThat(tokensAfter(new io.ticketing.wire.v04.request.Acquire(2, 10, 5, ClusterLoopFixture.key("c"))))
                .containsExactlyInAnyOrder(1L, 2L, 3L);
        assertThat(node.loop.state().waiterCount()).isOne();
    }
}
