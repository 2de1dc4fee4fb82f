package io.ticketing.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.channel.embedded.EmbeddedChannel;
import io.ticketing.protocol.Key;
import io.ticketing.server.config.Listener;
import io.ticketing.server.wire03.ServerWire03;
import io.ticketing.wire.v03.request.Acquire;
import io.ticketing.wire.v03.request.Release;
import java.nio.charset.StandardCharsets;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests deposing the leader while a client waits for the key "a", which an earlier leader granted. The client's
 * connection has had no reply yet.
 */
class DeposedLeaderOnWire03Test {
    private final ClusterLoopFixture node = ClusterLoopFixture.followingAGrant();
    private final EmbeddedChannel channel = new EmbeddedChannel();

    @BeforeEach
    void queue() {
        node.serve(channel, new ServerWire03(Listener.Options.SPECIFICATION));
        node.lead();
        channel.writeInbound(new Acquire(10, 5, 8, Key.of("a")));
    }

    @AfterEach
    void close() {
        channel.finishAndReleaseAll();
    }

    @Test
    void aClientIsNotifiedThatItsRequestsHadNoEffect() {
        assertThat(receivedWhenDeposed()).contains("no_leader");
    }

    @Test
    void anInDoubtReleaseIsNotReportedAsHavingNoEffect() {
        channel.writeInbound(new Release(5, Key.of("b")));

        assertThat(receivedWhenDeposed()).isEmpty();
        assertThat(channel.isOpen()).isFalse();
    }

    private String receivedWhenDeposed() {
        node.loop.execute(node.loop::notLeader);
        node.thread.runTasks();
        return channel.outboundMessages().stream()
                .map(bytes -> ((ByteBuf) bytes).toString(StandardCharsets.ISO_8859_1))
                .collect(Collectors.joining());
    }
}
