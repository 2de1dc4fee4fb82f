package io.ticketing.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.server.config.LockLimits;
import io.ticketing.server.lock.Command;
import io.ticketing.server.lock.Effect;
import io.ticketing.server.lock.LockTable;
import io.ticketing.server.lock.Requester;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests how a single server with a Raft log deletes expired keys, which it does only periodically.
 * {@link ClusterLoopTest} covers expiry in a cluster.
 */
class LeaseExpiryTest {
    private static final long SECOND = 1_000_000_000L;
    private static final Requester CLIENT = new Requester(1, 1);

    private final List<Effect> effects = new ArrayList<>();
    private final LockTable table = new LockTable(LockLimits.DEFAULT, 0, effects::add);
    private final LeaseExpiry expiry =
            new LeaseExpiry(table, new UnproposedBatches(table.trackCommits()), ExpiryRule.LAZY);
    private long nowNanos;

    @Test
    void anExpiredKeyCanBeReleasedUntilTheSweepComes() {
        acquire("released", 0, 1);
        acquire("swept", 0, 1);

        runUntil(5 * SECOND - 1);
        table.apply(new Command.Release(CLIENT, keys("released"), 1), nowNanos);
        assertThat(effects.getLast()).isInstanceOf(Effect.Released.class);
        assertThat(table.keyCount()).isOne();

        runUntil(5 * SECOND);
        assertThat(table.keyCount()).isZero();
    }

    @Test
    void aWaiterIsGrantedAtTheEndOfTheLeaseWithoutASweep() {
        acquire("key", 0, 1);
        acquire("key", 60, 60);

        runUntil(SECOND);

        assertThat(effects.getLast()).isInstanceOf(Effect.Granted.class);
        assertThat(table.highestToken()).isEqualTo(2);
    }

    @Test
    void aSweepGoesOnUntilAllKeysAreGoneAndTheNextComesFiveSecondsLater() {
        for (int i = 0; i < 10_000; i++) {
            acquire("key-" + i, 0, 1);
        }
        acquire("later", 0, 6);

        runUntil(5 * SECOND);
        assertThat(table.keyCount()).isOne();

        runUntil(10 * SECOND - 1);
        assertThat(table.keyCount()).isOne();
    }

    private void acquire(String key, long waitSeconds, long leaseSeconds) {
        table.apply(new Command.Acquire(CLIENT, keys(key), 7, waitSeconds * SECOND, leaseSeconds * SECOND), nowNanos);
    }

    private static KeySet keys(String key) {
        return KeySet.of(Key.of(key));
    }

    private void runUntil(long endNanos) {
        while (expiry.nextNanos() <= endNanos) {
            nowNanos = Math.max(nowNanos, expiry.nextNanos());
            table.apply(expiry.takeDue(nowNanos).orElseThrow(), nowNanos);
        }
        nowNanos = endNanos;
    }
}
