package io.ticketing.server.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.server.lock.InitialHolder;
import io.ticketing.server.lock.KeyView;
import io.ticketing.server.replica.Decision.Cause;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReplicaTest {
    private static final KeySet A = KeySet.of(Key.of("a"));
    private static final KeySet BC = KeySet.of(Key.of("b"), Key.of("c"));

    private final Replica replica = led();

    /** Returns a lock state in which node 2 has started to serve as leader with the entry at index 1. */
    private static Replica led() {
        Replica replica = new Replica();
        replica.apply(new LogEntry.Takeover(2), 1, 0);
        return replica;
    }

    private static LogEntry decisions(long takeoverIndex, long sequence, Decision... decisions) {
        return new LogEntry.Decisions(takeoverIndex, sequence, List.of(decisions));
    }

    private static Decision granted(KeySet keys, long token) {
        return new Decision.Granted(keys, token, 7, 100, null);
    }

    private static Decision released(KeySet keys, long token) {
        return new Decision.Ended(keys, token, Cause.RELEASED);
    }

    @Test
    void aNewReplicaIsEmpty() {
        assertThat(new Replica().progress()).isEqualTo(new Replica.Progress(0, 0, 0, -1, 0));
    }

    @Test
    void decisionsOfTheTermCountInTheirOrder() {
        assertThat(replica.apply(decisions(1, 1, granted(A, 5)), 2, 40)).isTrue();
        assertThat(replica.apply(decisions(1, 2, granted(BC, 6), released(A, 5)), 3, 50))
                .isTrue();

        assertThat(replica.progress()).isEqualTo(new Replica.Progress(3, 1, 2, 2, 6));
        assertThat(replica.copy().holders()).containsExactly(new InitialHolder(BC, 7, 6, 50, 100, null));
        assertThat(replica.keys()).containsExactlyInAnyOrderElementsOf(BC.keys());
        assertThat(replica.view(Key.of("c")).map(KeyView::holder).orElseThrow())
                .isEqualTo(new KeyView.HolderView(InitialHolder.GONE, BC, 7, 6, 50, 100, null));
        assertThat(replica.view(Key.of("a"))).isEmpty();
    }

    @Test
    void decisionsOfATermThatIsOverDoNotCount() {
        replica.apply(new LogEntry.Takeover(0), 2, 0);

        assertThat(replica.apply(decisions(1, 1, granted(A, 5)), 3, 0)).isFalse();
        assertThat(replica.progress()).isEqualTo(new Replica.Progress(3, 2, 0, 0, 0));
        assertThat(replica.keyCount()).isZero();
    }

    @Test
    void decisionsAfterAGapDoNotCountNorDoThoseThatFollow() {
        replica.apply(decisions(1, 1, granted(A, 5)), 2, 0);

        assertThat(replica.apply(decisions(1, 3, released(A, 5)), 3, 0)).isFalse();
        assertThat(replica.apply(decisions(1, 4), 4, 0)).isFalse();
        assertThat(replica.keyCount()).isEqualTo(1);
    }

    @Test
    void decisionsCountOnce() {
        replica.apply(decisions(1, 1, granted(A, 5)), 2, 0);

        assertThat(replica.apply(decisions(1, 1, granted(A, 5)), 3, 0)).isFalse();
    }

    @Test
    void aStoredUpgradeOnlyAdvancesTheIndex() {
        long checksum = replica.checksum();

        assertThat(replica.apply(new LogEntry.Upgrade(), 100, 0)).isFalse();
        assertThat(replica.indexedChecksum()).isEqualTo(new Replica.IndexedChecksum(100, checksum));
    }

    @Test
    void anEndForAnotherTokenEndsNothing() {
        replica.apply(decisions(1, 1, granted(A, 5), released(A, 4), released(BC, 4)), 2, 0);

        assertThat(replica.keyCount()).isEqualTo(1);
    }

    @Test
    void aSecondHolderIsABug() {
        replica.apply(decisions(1, 1, granted(A, 5)), 2, 0);

        assertThatThrownBy(() -> replica.apply(decisions(1, 2, granted(A, 6)), 3, 0))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("Token 6 was granted over token 5 on a");
    }

    @Test
    void aSnapshotWithAWrongChecksumIsRejected() {
        replica.apply(decisions(1, 1, granted(A, 5)), 2, 0);
        Replica.Copy copy = replica.copy();
        Replica.Copy wrong = new Replica.Copy(copy.progress(), copy.checksum(), List.of(), copy.horizon());

        assertThatThrownBy(() -> new Replica().load(wrong))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("entry 2");
    }

    @Test
    void theHighestTokenIsKeptThoughItsHolderIsGone() {
        replica.apply(decisions(1, 1, granted(A, -1), released(A, -1)), 2, 0);

        assertThat(replica.highestToken()).isEqualTo(-1);
        replica.apply(new LogEntry.Takeover(0), 3, 0);
        assertThat(replica.highestToken()).isEqualTo(-1);
    }

    @Test
    void entriesWithoutDecisionsMoveTheIndexAlone() {
        replica.skipTo(9);
        replica.skipTo(4);

        assertThat(replica.progress()).isEqualTo(new Replica.Progress(9, 1, 0, 2, 0));
    }

    @Test
    void checksumsDependNeitherOnTheOrderNorOnTheInstants() {
        Replica other = led();
        replica.apply(decisions(1, 1, granted(A, 5), granted(BC, 6)), 2, 10);
        other.apply(decisions(1, 1, granted(BC, 6)), 2, 77);
        other.apply(decisions(1, 2, granted(A, 5)), 3, 99);

        assertThat(replica.checksum()).isEqualTo(other.checksum());
    }

    @Test
    void checksumsDetectEveryDifference() {
        assertThat(List.of(
                        checksum(),
                        checksum(granted(A, 5)),
                        checksum(granted(A, 6)),
                        checksum(granted(BC, 5)),
                        checksum(granted(A, 5), released(A, 5)),
                        checksum(new Decision.Granted(A, 5, 8, 100, null)),
                        checksum(new Decision.Granted(A, 5, 7, 101, null)),
                        checksum(new Decision.Granted(A, 5, 100, 7, null))))
                .doesNotHaveDuplicates();
    }

    private static long checksum(Decision... decisions) {
        Replica replica = led();
        replica.apply(decisions(1, 1, decisions), 2, 0);
        return replica.checksum();
    }

    @Test
    void aSetCountsAsOneHolderOfSeveralKeys() {
        replica.apply(decisions(1, 1, granted(A, 5), granted(BC, 6)), 2, 0);
        assertThat(List.of(replica.holderCount(), replica.keyCount())).containsExactly(2, 3);
        assertThat(replica.grantedKeyCount()).isEqualTo(3);
        assertThat(replica.holdsAny(1)).as("by a connection of this node").isFalse();
        replica.apply(decisions(1, 2, released(BC, 6)), 3, 0);
        assertThat(List.of(replica.holderCount(), replica.keyCount())).containsExactly(1, 1);
    }

    @Test
    void aHolderThatEndedLeavesTheChecksumOfANewGenerationWithoutIt() {
        replica.apply(decisions(1, 1, granted(A, 5), granted(BC, 6), released(BC, 6)), 2, 0);

        Replica.Copy fresh = Replica.Copy.of(9, 6, List.of(new InitialHolder(A, 7, 5, 0, 100, null)));
        assertThat(replica.indexedChecksum()).isEqualTo(new Replica.IndexedChecksum(2, fresh.checksum()));
    }

    /** The checksum must not change, because snapshots store it and nodes of different releases compare it. */
    @Test
    void theChecksumStays() {
        assertThat(checksum(granted(A, 5))).isEqualTo(0xC22F_ACA4_BD0D_6521L);
    }

    @Test
    void mergedGrantTimesAreAppliedAndPassedOn() {
        GrantTimes known = GrantTimes.upTo(5, 10);
        replica.mergeGrantTimes(known, 30);
        replica.apply(decisions(1, 1, granted(A, 5)), 2, 40);

        assertThat(replica.copy().holders()).containsExactly(new InitialHolder(A, 7, 5, 10, 100, null));
        assertThat(replica.grantTimes().toAges(50)).isEqualTo(known.toAges(50));
    }
}
