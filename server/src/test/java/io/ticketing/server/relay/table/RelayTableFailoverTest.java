package io.ticketing.server.relay.table;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.observer.proto.Role;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.server.lock.InitialHolder;
import io.ticketing.server.lock.KeyView;
import io.ticketing.server.relay.RelayedConnection;
import io.ticketing.server.relay.RelayedReply;
import io.ticketing.server.relay.RelayedRequest;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests how the relay learns a cluster's leader, and what a change of leader does to its table. */
final class RelayTableFailoverTest {
    private static final Key KEY = Key.of("a");
    private static final KeySet KEYS = KeySet.of(KEY);

    private final TableFixture relay = new TableFixture(3);
    private final List<RelayedConnection> to = List.of(relay.open(0), relay.open(1), relay.open(2));

    private void names(int node, int leader) {
        relay.table.replied(to.get(node), new RelayedReply.LeaderChange(leader, relay.now()));
    }

    private int leader() {
        return relay.figuresOf(0).getLeaderSlot();
    }

    @Test
    void theLeaderIsUnknownUntilANodeServesAndNothingElseIsClaimedAboutRaft() {
        assertThat(leader()).isEqualTo(-1);
        relay.grant(relay.acquire(to.get(1), KEYS, 0, 10), 7);

        assertThat(relay.figuresOf(1).toBuilder().clearLeaderClaimMillis().build())
                .isEqualTo(NodeFigures.newBuilder()
                        .setRole(Role.ROLE_LEADER)
                        .setLeaderSlot(1)
                        .build());
        assertThat(relay.takeEvents(1)).containsExactly("Granted A1 7");
        assertThat(relay.takeEvents(0)).isEmpty();
    }

    @Test
    void aRedirectedAcquireIsNeverAWaiter() {
        relay.grant(relay.acquire(to.get(1), KEYS, 0, 10), 7);
        RelayedRequest astray = relay.acquire(to.get(2), KEYS, 60, 10);
        relay.thread.advanceSeconds(1);
        relay.table.replied(to.get(2), new RelayedReply.Redirect(Optional.of(astray), 1, relay.now()));

        assertThat(relay.takeEvents(1)).containsExactly("Granted A1 7");
        assertThat(relay.table.size()).isEqualTo(1);
    }

    @Test
    void holdersOutliveTheirLeaderAndWaitersDoNot() {
        relay.grant(relay.acquire(to.get(0), KEYS, 0, 10), 7);
        var _ = relay.acquire(to.get(0), KEYS, 60, 10);
        names(1, 2);

        KeyView key = relay.state().view(KEY).orElseThrow();
        assertThat(key.waiters()).isZero();
        assertThat(key.holder())
                .extracting(KeyView.HolderView::fencingToken, KeyView.HolderView::requester)
                .containsExactly(7L, InitialHolder.GONE);

        relay.answer(relay.release(to.get(2), KEYS, 7), RelayedReply.Outcome.RELEASED);
        assertThat(relay.takeEvents(2)).containsExactly("Released R2 7");
    }

    @Test
    void neitherALateReplyNorAStaleFollowerBringsBackTheOldLeader() {
        names(1, 0);
        RelayedRequest old = relay.acquire(to.get(0), KEYS, 0, 10);
        names(2, 2);
        relay.grant(old, 7);
        names(1, 0);

        assertThat(leader()).isEqualTo(2);
        assertThat(relay.tokenOf(KEY)).isEqualTo(7);
    }

    @Test
    void noGrantIsRemovedWhileTheLeaderIsUnreachable() {
        relay.grant(relay.acquire(to.get(0), KEYS, 0, 1), 7);
        relay.table.closed(to.get(0), relay.now());
        relay.table.unreachable(0, relay.now());
        names(1, 0);
        relay.thread.advanceSeconds(30);
        assertThat(leader()).isEqualTo(-1);
        assertThat(relay.figuresOf(0).getRole()).isEqualTo(Role.ROLE_STOPPED);
        assertThat(relay.tokenOf(KEY)).isEqualTo(7);

        names(1, 1);
        relay.thread.advanceSeconds(3.2);
        assertThat(relay.takeEvents(1)).containsExactly("Expired EXPIRY 7");
    }
}
