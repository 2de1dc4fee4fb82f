package io.ticketing.server.lock;

import static io.ticketing.server.lock.TableDriver.keys;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ticketing.server.config.LockLimits;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests that a new leader's lock table starts with the existing holders, and starts new leases when their grants are
 * committed.
 */
class LeaderTableTest {
    private static final InitialHolder INHERITED = new InitialHolder(keys("a", "b"), 1, 5, 10, 1_000, null);

    private final LockTable table = inheriting(INHERITED);

    private static LockTable inheriting(InitialHolder... holders) {
        return new LockTable(TableDriver.ROOMY, 7, List.of(holders), _ -> {});
    }

    private Command.Acquire acquire(String... names) {
        Command.Acquire request = new Command.Acquire(new Requester(2, 1), keys(names), 2, 5_000, 100);
        table.apply(request, 20);
        return request;
    }

    @Test
    void anInheritedLeaseRunsFromItsGrant() {
        assertThat(table.holderCount()).isOne();
        assertThat(table.nextDeadlineNanos()).isEqualTo(1_010);
    }

    @Test
    void twoHoldersOfOneKeyAreRefused() {
        assertThatThrownBy(() -> inheriting(INHERITED, new InitialHolder(keys("b"), 2, 6, 10, 1_000, null)))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void aNewLeaseStartsWhenItsOwnGrantIsCommitted() {
        acquire("c");
        table.beginLease(keys("c"), 7, 30);
        assertThat(table.nextDeadlineNanos()).isEqualTo(1_010);

        table.beginLease(keys("c"), 8, 40);
        assertThat(table.nextDeadlineNanos()).isEqualTo(140);
    }

    @Test
    void aTableThatInheritsMoreKeysThanItsLimitStillQueuesForThem() {
        LockTable beyond = new LockTable(new LockLimits(9, 9, 1, 9, 9), 7, List.of(INHERITED), _ -> {});

        beyond.apply(new Command.Acquire(new Requester(2, 1), keys("a"), 2, 5_000, 100), 20);

        assertThat(beyond.waiterCount()).isOne();
    }

    @Test
    void aWaiterForSeveralKeysIsShownOnce() {
        Command.Acquire request = acquire("a", "b");

        List<Command.Acquire> waiting = new ArrayList<>();
        table.forEachWaiting(waiting::add);
        assertThat(waiting).containsExactly(request);
    }
}
