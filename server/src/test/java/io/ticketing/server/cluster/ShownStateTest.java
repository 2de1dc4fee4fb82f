package io.ticketing.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.protocol.Key;
import io.ticketing.protocol.WireVersion;
import io.ticketing.server.lock.Grantee;
import io.ticketing.server.lock.KeyView;
import io.ticketing.server.lock.LockState;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What a node shows to observers, to its history and to its metrics. */
class ShownStateTest {
    private static final Key A = Key.of("a");

    private final ClusterLoopFixture node = ClusterLoopFixture.leading();

    private LockState state() {
        return node.loop.state();
    }

    private Optional<KeyView.HolderView> holder() {
        return state().view(A).map(KeyView::holder);
    }

    @Test
    void aGrantAndTheQueueBehindItAppearOnlyWhenTheGrantIsCommitted() {
        node.acquire("a", 0, 5);
        node.acquire("a", 9, 5);

        assertThat(state().keys()).isEmpty();
        assertThat(state().view(A)).isEmpty();
        assertThat(state().grantedKeyCount()).isZero();
        assertThat(state().highestToken()).isZero();

        node.commit();
        assertThat(holder().map(KeyView.HolderView::fencingToken)).contains(1L);
        assertThat(state().queue(A, 9)).hasSize(1);
    }

    @Test
    void theHolderAndItsWaiterStayUntilTheReleaseIsCommitted() {
        node.acquire("a", 0, 5);
        node.acquire("a", 9, 5);
        node.commit();
        Optional<KeyView> before = state().view(A);

        node.release("a", 1);
        assertThat(state().view(A)).isEqualTo(before);
        assertThat(state().queue(A, 9)).hasSize(1);

        node.commit();
        assertThat(holder().map(KeyView.HolderView::fencingToken)).contains(2L);
        assertThat(state().waiterCount()).isZero();
    }

    @Test
    void theHolderStaysUntilTheExpiryIsCommitted() {
        node.acquire("a", 0, 5);
        node.commit();

        node.thread.advanceSeconds(6);
        assertThat(node.proposed).hasSize(1);
        assertThat(holder()).isPresent();

        node.commit();
        assertThat(state().keyCount()).isZero();
    }

    @Test
    void ofDecisionsThatNeedTwoEntriesOnlyTheCommittedOnesAppear() {
        for (int i = 0; i < Batch.FULL_KEYS + 10; i++) {
            node.loop.apply(node.acquire(node.client, "key-" + i, 0, 60));
        }
        node.loop.flush();

        node.commit();
        assertThat(state().keys()).hasSize(Batch.FULL_KEYS).doesNotContain(Key.of("key-" + Batch.FULL_KEYS));
        assertThat(state().keyCount()).isEqualTo(Batch.FULL_KEYS);

        node.thread.advanceSeconds(1);
        node.commit();
        assertThat(state().keys()).hasSize(Batch.FULL_KEYS + 10);
    }

    @Test
    void aGrantKeepsItsClientOnAFollowerAndUnderTheNextLeader() {
        Grantee client = new Grantee("127.0.0.1:1", "", WireVersion.V0_4);
        node.acquire("a", 0, 5);
        node.commit();

        node.loop.notLeader();
        assertThat(holder().map(KeyView.HolderView::inheritedGrantee)).contains(client);

        node.lead();
        assertThat(holder().map(KeyView.HolderView::inheritedGrantee)).contains(client);
    }
}
