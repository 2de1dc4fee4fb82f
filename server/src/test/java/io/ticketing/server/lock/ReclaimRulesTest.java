package io.ticketing.server.lock;

import static io.ticketing.server.lock.TableDriver.SECOND;
import static io.ticketing.server.lock.TableDriver.granted;
import static io.ticketing.server.lock.TableDriver.keys;
import static io.ticketing.server.lock.TableDriver.kinds;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.protocol.MatrixRow;
import io.ticketing.server.config.LockLimits;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests retries that replace their client's grant from an earlier leader. The new leader starts with "a" held under
 * token 50, and the set of "b" and "c" under token 51, both for 30 seconds.
 */
class ReclaimRulesTest {
    private static final long OWNER = 7;

    private final TableDriver leader = leaderWith(TableDriver.ROOMY);

    private static TableDriver leaderWith(LockLimits limits) {
        return new TableDriver(
                limits,
                new InitialHolder(keys("a"), OWNER, 50, TableDriver.START_NANOS, 30 * SECOND, null),
                new InitialHolder(keys("b", "c"), OWNER, 51, TableDriver.START_NANOS, 30 * SECOND, null));
    }

    @Test
    void aRetryReplacesTheInheritedGrantOfItsOwnerUnderANewToken() {
        leader.pass(2);

        assertThat(leader.retry(OWNER, 10, 30, "a"))
                .containsExactly(
                        new Effect.GrantReturned(keys("a"), OWNER, 50),
                        new Effect.Granted(
                                new Requester(OWNER, 1),
                                MatrixRow.A2,
                                MatrixRow.DISCONNECT,
                                keys("a"),
                                OWNER,
                                101,
                                50,
                                30 * SECOND,
                                0));
        assertThat(leader.table.holderCount()).isEqualTo(2);
        assertThat(kinds(leader.release(50, "a"))).containsExactly("NotCurrent");
        assertThat(kinds(leader.release(101, "a"))).containsExactly("Released");
    }

    @Test
    void withoutTheOptionTheRetryQueuesBehindItsOwnGrant() {
        assertThat(kinds(leader.acquire(OWNER, 10, 30, "a"))).containsExactly("Queued");
    }

    @Test
    void anotherOwnerQueues() {
        assertThat(kinds(leader.retry(OWNER + 1, 10, 30, "a"))).containsExactly("Queued");
    }

    @Test
    void aGrantOfThisLeaderIsNotReclaimed() {
        leader.hold(OWNER, 30, "d");

        assertThat(kinds(leader.retry(OWNER, 10, 30, "d"))).containsExactly("Queued");
    }

    @Test
    void aGrantIsReclaimedOnlyOnce() {
        leader.retry(OWNER, 10, 30, "a");

        assertThat(kinds(leader.retry(OWNER, 10, 30, "a"))).containsExactly("Queued");
    }

    @Test
    void aGrantIsNotReclaimedOnceAClientHasShownItsToken() {
        assertThat(kinds(leader.release(50, "a", "z"))).containsExactly("OtherKeySet");

        assertThat(kinds(leader.retry(OWNER, 10, 30, "a"))).containsExactly("Queued");
    }

    @Test
    void aReleaseWithAnotherTokenDoesNotPreventAReclaim() {
        leader.release(49, "a");

        assertThat(granted(leader.retry(OWNER, 10, 30, "a")).isReclaim()).isTrue();
    }

    @Test
    void aKeySetNeitherReclaimsNorIsReclaimed() {
        assertThat(kinds(leader.retry(OWNER, 0, 30, "b"))).containsExactly("TimedOut");
        assertThat(kinds(leader.retry(OWNER, 0, 30, "b", "c"))).containsExactly("TimedOut");
        assertThat(kinds(leader.retry(OWNER, 0, 30, "a", "z"))).containsExactly("TimedOut");
    }

    @Test
    void waitersKeepTheirOrderBehindTheNewGrant() {
        leader.queue(1, 60, "a");
        leader.queue(2, 60, "a");

        long token = granted(leader.retry(OWNER, 10, 30, "a")).fencingToken();

        assertThat(leader.queueOf("a")).containsExactly(1L, 2L);
        assertThat(granted(leader.release(token, "a")).owner()).isOne();
    }

    @Test
    void aRetryNeedsNeitherAWaitNorRoomInTheTable() {
        TableDriver full = leaderWith(new LockLimits(1, 1, 1, 1, 1));
        full.queue(1, 60, "a");

        assertThat(granted(full.retry(OWNER, 0, 30, "a")).isReclaim()).isTrue();
    }

    @Test
    void aGrantWhoseLeaseHasEndedExpiresAsUsual() {
        leader.pass(30);

        List<Effect> effects = leader.retry(OWNER, 10, 30, "a");

        assertThat(kinds(effects)).containsExactly("Expired", "Granted");
        assertThat(granted(effects).isReclaim()).isFalse();
    }

    @Test
    void theNewLeaseDoesNotEndBeforeTheOldOne() {
        leader.pass(4);

        assertThat(granted(leader.retry(OWNER, 10, 1, "a")).leaseNanos()).isEqualTo(26 * SECOND);
    }

    @Test
    void aReclaimedGrantThatCannotBeDeliveredKeepsItsKeyAndCanBeReclaimedAgain() {
        leader.queue(1, 60, "a");
        Effect.Granted unheard = granted(leader.retry(OWNER, 10, 30, "a"));

        assertThat(leader.apply(Command.ReturnGrant.of(unheard))).isEmpty();

        assertThat(leader.holderOf("a")).isEqualTo(unheard.fencingToken());
        assertThat(granted(leader.retry(OWNER, 10, 30, "a")).previousToken()).isEqualTo(unheard.fencingToken());
    }

    @Test
    void anInheritedGrantThatReplacedNoneIsStillGivenBack() {
        assertThat(kinds(leader.giveBack(50, "a"))).containsExactly("GrantReturned");
    }
}
