package io.ticketing.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.WireVersion;
import io.ticketing.server.loop.ConnectionInfo;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class DrainTest {
    private final ClusterLoopFixture node = ClusterLoopFixture.leading();

    private CompletableFuture<Void> drain() {
        CompletableFuture<Void> drained = node.loop.drain().toCompletableFuture();
        node.loop.flush();
        return drained;
    }

    @Test
    void everyGrantIsDeliveredBeforeAnyRequestIsDeclined() {
        node.acquire("a", 0, 5);
        node.acquire("a", 60, 5);
        node.acquire("b", 0, 5);
        CompletableFuture<Void> drained = drain();
        node.acquire("c", 0, 5);
        node.commit();
        assertThat(drained).isNotDone();
        node.commit();
        assertThat(drained).isDone();
        node.loop.stop();

        assertThat(node.receivedReplies).containsExactly("1 Granted 1", "3 Granted 2", "2 Stopping", "4 Stopping");
        assertThat(node.proposed).isEmpty();
    }

    @Test
    void aGrantForAClientThatLeavesDuringTheDrainIsTakenBackFirst() {
        node.acquire("a", 0, 5);
        node.acquire("a", 60, 5);
        CompletableFuture<Void> drained = drain();
        node.loop.disconnect(node.client);
        node.commit();
        assertThat(drained).isNotDone();
        node.commit();

        assertThat(drained).isDone();
        assertThat(node.replica.keyCount()).isZero();
    }

    @Test
    void anExpiryHandsNothingOverUntilTheLastCallerHasResumed() {
        node.acquire("a", 0, 5);
        node.acquire("a", 60, 5);
        node.commitAll();
        assertThat(List.of(drain(), drain())).allMatch(CompletableFuture::isDone);
        node.loop.resume();
        node.loop.flush();
        node.thread.advanceSeconds(6);
        assertThat(node.proposed).isEmpty();
        node.loop.resume();
        node.loop.flush();
        node.thread.advanceSeconds(1);
        node.commitAll();

        assertThat(node.receivedReplies).containsExactly("1 Granted 1", "2 Granted 2");
    }

    @Test
    void afterAFailedTransferTheHeldRequestsOfOpenConnectionsAreServed() {
        ConnectionInfo leaving = node.loop.connect(new HostPort("127.0.0.1", 2), WireVersion.V0_4, node);
        node.acquire("a", 0, 5);
        var _ = drain();
        node.loop.apply(node.acquire(leaving, "a", 60, 5));
        node.loop.disconnect(leaving);
        node.acquire("b", 0, 5);
        node.loop.resume();
        node.commitAll();

        assertThat(node.receivedReplies).endsWith("1 Granted 1", "3 Granted 2");
        assertThat(node.loop.state().waiterCount()).isZero();
    }

    @Test
    void aFormerLeaderWaitsForItsRequestsInDoubt() {
        node.acquire("a", 0, 5);
        node.loop.notLeader();
        CompletableFuture<Void> drained = drain();
        assertThat(drained).isNotDone();
        node.commit();

        assertThat(drained).isDone();
    }

    @Test
    void aStoppingNodeThatIsElectedGrantsNothing() {
        node.loop.notLeader();
        assertThat(drain()).isDone();
        node.lead();
        node.acquire("a", 0, 5);

        assertThat(node.proposed).isEmpty();
    }
}
