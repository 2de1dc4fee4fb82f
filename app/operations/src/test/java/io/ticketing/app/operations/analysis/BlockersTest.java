package io.ticketing.app.operations.analysis;

import static io.ticketing.app.operations.testing.Observed.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.statistics.blocking.Blocker;
import io.ticketing.app.operations.analysis.statistics.blocking.Blockers;
import io.ticketing.app.operations.testing.ScriptedLocks;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.protocol.Key;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class BlockersTest {
    private static final long START = 7_200 * SECOND;

    private final ScriptedLocks locks = new ScriptedLocks(START);
    private final InsightFixture insight = new InsightFixture();

    @Test
    void aClientIsListedOnceForAllItsKeysAndBlamedForIndirectWaits() {
        locks.hold(11, "a")
                .hold(12, "b")
                .hold(2, "c")
                .queue(4, "c")
                .after(10)
                .queue(2, "a")
                .after(5)
                .queue(3, "b")
                .after(5);
        List<Blocker> worst = blockers().worst();
        assertThat(worst).extracting(Blocker::causedNanos).containsExactly((10 + 5 + 10) * SECOND);
        Blocker first = worst.getFirst();
        assertThat(first)
                .returns(2, Blocker::direct)
                .returns(1, Blocker::indirect)
                .returns(START + 10 * SECOND, Blocker::sinceNanos);
        assertThat(first.keys()).extracting(key -> key.key().text()).containsExactly("a", "b");
        assertThat(first.keys()
                        .getFirst()
                        .victims()
                        .getFirst()
                        .keys()
                        .getFirst()
                        .victims())
                .extracting(client -> client.client().owner())
                .containsExactly(4L);
    }

    @Test
    void aHolderThatANewLeaderHasNotSeenKeepsTheAddressOfItsGrant() {
        locks.hold(1, "k").queue(2, "k").after(1);
        String address = worst().client().address();

        locks.inherit().after(5);

        assertThat(worst().holder().presence()).isEqualTo(ObservedHolder.Presence.NOT_SEEN);
        assertThat(worst().client().address()).isNotEmpty().isEqualTo(address);
    }

    @Test
    void aSingleWaiterIsNoGrowingQueue() {
        locks.hold(1, "k").after(40).queue(2, "k").after(12);

        assertThat(worst().isGrowing()).isFalse();
    }

    @Test
    void clientsThatTimeOutAndAskAgainDoNotMakeABlockageLookYoungOrGrowing() {
        locks.hold(1, "k").after(3).queue(2, "k");
        for (int i = 0; i < 10; i++) {
            locks.after(10).timeOut("k").queue(2, "k");
        }
        locks.after(4);
        assertThat(worst())
                .returns(104 * SECOND, Blocker::causedNanos)
                .returns(START + 3 * SECOND, Blocker::sinceNanos)
                .returns(false, Blocker::isGrowing);
        locks.queue(3, "k").after(1);
        assertThat(worst().isGrowing()).isTrue();
    }

    @Test
    void aNewHolderIsNotBlamedForTheOneBefore() {
        locks.hold(1, "k")
                .queue(2, "k")
                .queue(3, "k")
                .queue(4, "k")
                .queue(5, "k")
                .after(20)
                .timeOut("k")
                .release("k")
                .after(2)
                .timeOut("k")
                .after(1);
        assertThat(worst())
                .returns((2 + 3) * SECOND, Blocker::causedNanos)
                .returns(START + 20 * SECOND, Blocker::sinceNanos);
    }

    @Test
    void aConvoyIsListedOnceUnderItsKeyAndOutranksAHolderWithOneWaiter() {
        locks.hold(8, "slow").queue(9, "slow").hold(1, "hot");
        for (long who = 2; who <= 5; who++) {
            locks.queue(who, "hot");
        }
        for (long turn = 0; turn < 40; turn++) {
            locks.after(1).release("hot").queue(1 + turn % 5, "hot");
        }

        assertThat(worst())
                .returns(4 * 40 * SECOND, Blocker::causedNanos)
                .returns(START, Blocker::sinceNanos)
                .returns(Optional.of(new Blocker.Convoy(40, SECOND)), Blocker::convoy)
                .returns(
                        new Subject.OfKey(Key.of("hot")),
                        blocker -> blocker.client().subject())
                .returns(false, Blocker::isGrowing);

        locks.after(20);

        assertThat(worst())
                .as("the last holder hangs")
                .returns(Optional.empty(), Blocker::convoy)
                .returns(4 * 20 * SECOND, Blocker::causedNanos);
    }

    @Test
    void aHolderThatWaitsInAConvoyIsListedUnderIt() {
        locks.hold(8, "slow").queue(9, "slow").hold(1, "hot");
        for (long who = 2; who <= 5; who++) {
            locks.queue(who, "hot");
        }
        for (long turn = 0; turn < 40; turn++) {
            locks.after(1).release("hot").queue(1 + turn % 5, "hot");
        }
        locks.queue(8, "hot").after(1);

        assertThat(blockers().worst())
                .singleElement()
                .returns(5, Blocker::direct)
                .returns(1, Blocker::indirect);
    }

    @Test
    void waitersMovingAmongOneHoldersKeysCountAsOneSteadyBlockage() {
        for (int shard = 0; shard < 200; shard++) {
            locks.hold(1, "shard:" + shard);
        }
        for (int round = 0; round < 10; round++) {
            for (int who = 2; who <= 4; who++) {
                locks.queue(who, "shard:" + (3 * (round % 4) + who));
            }
            locks.after(5);
            for (int who = 2; round < 9 && who <= 4; who++) {
                locks.timeOut("shard:" + (3 * (round % 4) + who));
            }
            locks.after(round < 9 ? 1 : 0);
        }

        assertThat(worst())
                .returns(200, Blocker::heldKeys)
                .returns(START, Blocker::sinceNanos)
                .returns(3 * 10 * 5 * SECOND, Blocker::causedNanos)
                .returns(false, Blocker::isGrowing);
    }

    @Test
    void noClientInACycleCountsAsBlockedByItself() {
        locks.hold(1, "a").hold(2, "b").queue(1, "b").queue(2, "a").after(5);
        assertThat(blockers().worst()).extracting(Blocker::waiting).containsExactly(1, 1);
    }

    @Test
    void aSetWaitsOnceAndBlocksTheFreeKeysThatItReserves() {
        locks.hold(1, "a").hold(1, "b").queue(2, "a", "b", "c").queue(3, "c").after(5);
        assertThat(worst())
                .returns(1, Blocker::direct)
                .returns(1, Blocker::indirect)
                .returns(10 * SECOND, Blocker::causedNanos);
    }

    @Test
    void unseenWaitersCountOnlyTheirKnownWaitTime() {
        locks.hold(1, "k")
                .queue(2, "k")
                .after(50)
                .queue(3, "k")
                .after(50)
                .script
                .take();
        assertThat(worst()).returns(START, Blocker::sinceNanos).returns(false, Blocker::isGrowing);
        locks.after(10);
        assertThat(worst().causedNanos()).isEqualTo((110 + 10) * SECOND);
        assertThat(worst().keys().getFirst().unlisted()).isEqualTo(2);
    }

    @Test
    void amongVeryManyHoldersTheHeadOfAChainIsFoundAndItsTreeIsBounded() {
        locks.hold(1, "head").hold(2, "hot");
        for (long i = 0; i < 300; i++) {
            locks.hold(1_000 + 10 * i, "k" + i).queue(10_000 + 10 * i, "k" + i).queue(20_000 + 10 * i, "hot");
        }
        locks.after(1).queue(2, "head").after(400);
        assertThat(worst().client().owner()).isOne();
        assertThat(worst().indirect()).isEqualTo(300);
        assertThat(worst().keys()
                        .getFirst()
                        .victims()
                        .getFirst()
                        .keys()
                        .getFirst()
                        .unlisted())
                .isEqualTo(51);
        assertThat(blockers().leftOut()).isEqualTo(201);
    }

    @Test
    void whenAllClientsWaitForEachOtherSomeAreListedAndTheRestCounted() {
        for (long i = 0; i <= 1_000; i++) {
            locks.hold(100 + 10 * i, "k" + i);
        }
        for (long i = 0; i <= 1_000; i++) {
            locks.queue(100 + 10 * i, "k" + (i + 1) % 1_001);
        }
        locks.after(1);
        Blockers found = blockers();
        assertThat(found.worst()).extracting(Blocker::waiting).hasSize(100).containsOnly(1);
        assertThat(found.leftOut()).isEqualTo(901);
    }

    private Blocker worst() {
        return blockers().worst().getFirst();
    }

    private Blockers blockers() {
        return insight.of(locks, InsightQuery.DEFAULT).blockers();
    }
}
