package io.ticketing.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.WireVersion;
import io.ticketing.server.lock.Command;
import io.ticketing.server.lock.Effect;
import io.ticketing.server.lock.Effect.Limit;
import io.ticketing.server.lock.Grantee;
import io.ticketing.server.lock.InitialHolder;
import io.ticketing.server.loop.ConnectionInfo;
import io.ticketing.server.loop.LockWatcher;
import io.ticketing.server.replica.Decision;
import io.ticketing.server.replica.Decision.Cause;
import io.ticketing.server.replica.LogEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ClusterLoopTest {
    private static final Grantee CLIENT = new Grantee("127.0.0.1:1", "", WireVersion.V0_4);

    // ---- followers

    @Test
    void aFollowerSendsClientsToTheLeader() {
        ClusterLoopFixture node = new ClusterLoopFixture();
        node.acquire("a", 0, 5);
        node.loop.leaderChanged(2);
        node.release("a", 1);

        assertThat(node.receivedReplies).containsExactly("1 NoLeader", "leader 2", "2 Moved 2 R");
        assertThat(node.proposed).isEmpty();
    }

    @Test
    void aNewConnectionIsNotifiedOfTheLeader() {
        ClusterLoopFixture node = new ClusterLoopFixture();
        node.loop.leaderChanged(0);
        node.receivedReplies.clear();
        node.loop.connect(new HostPort("127.0.0.1", 2), WireVersion.V0_4, node);

        assertThat(node.receivedReplies).containsExactly("leader 0");
    }

    // ---- while an entry is in flight

    @Test
    void waitersBeyondTheBacklogLimitCanQueueAndLeaveWithoutBlockingARelease() {
        int waiters = 3 * LeaderTerm.MAX_WAITING;
        ClusterLoopFixture node = ClusterLoopFixture.leading();
        node.acquire("a", 0, 60);
        node.commit();
        node.acquire("on-its-way", 0, 60);
        IntStream.range(0, waiters).forEach(_ -> node.acquire("a", 1, 60));

        node.thread.advanceSeconds(2);
        node.release("a", 1);
        node.commitAll();

        assertThat(node.receivedReplies)
                .filteredOn(told -> told.endsWith("TimedOut"))
                .hasSize(waiters);
        assertThat(node.receivedReplies.getLast()).endsWith("Released");
    }

    @Test
    void aStalledLogMakesAcquiresBusyOnceTheBacklogIsFull() {
        ClusterLoopFixture node = ClusterLoopFixture.leading();
        IntStream.rangeClosed(0, LeaderTerm.MAX_WAITING).forEach(i -> node.acquire("k" + i, 0, 60));
        assertThat(node.receivedReplies).isEmpty();

        node.acquire("one-more", 0, 60);

        assertThat(node.receivedReplies).singleElement().asString().endsWith("Busy");
    }

    @Test
    @Tag("exhaustive")
    void waiterChurnIsBoundedWhileTheLogIsStalled() {
        ClusterLoopFixture node = ClusterLoopFixture.leading();
        node.acquire("a", 0, 60);
        for (int i = 0; i < 200_000 && node.receivedReplies.isEmpty(); i++) {
            node.acquire("a", 1, 60);
            node.loop.apply(new Command.Disconnect(node.client.number()));
        }

        assertThat(node.receivedReplies).singleElement().asString().endsWith("Busy");
    }

    @Test
    void aLeaderThatRanOutOfMemoryProposesNothingOfWhatItWasDecidingAndSendsItsClientsElsewhere() {
        ClusterLoopFixture node = ClusterLoopFixture.leading();
        node.loop.apply(node.acquire(node.client, "a", 0, 60));

        node.loop.ranOutOfMemory(new OutOfMemoryError("Java heap space"));
        node.loop.flush();
        node.thread.runTasks();

        assertThat(node.proposed).isEmpty();
        assertThat(node.loop.isLeading()).isFalse();
        assertThat(node.receivedReplies).containsExactly("1 Stopping");
    }

    // ---- becoming leader

    @Test
    void aLeaderDecidesOnceItsTakeOverIsApplied() {
        ClusterLoopFixture node = new ClusterLoopFixture();
        node.loop.leaderReady();
        assertThat(node.loop.isLeading()).isFalse();
        node.takeOver();
        node.acquire("a", 0, 5);

        assertThat(node.loop.isLeading()).isTrue();
        assertThat(node.receivedReplies).containsExactly("leader 1");
        assertThat(node.deciding())
                .containsExactly(
                        new Decision.Granted(ClusterLoopFixture.key("a"), 1, 7, 5 * ClusterLoopFixture.SECOND, CLIENT));
    }

    @Test
    void requestsToANewlyElectedNodeAreBufferedUntilItServes() {
        ClusterLoopFixture node = new ClusterLoopFixture();
        node.loop.elected();
        node.acquire("a", 0, 5);
        node.loop.leaderReady();
        node.acquire("b", 0, 5);
        assertThat(node.receivedReplies).isEmpty();
        node.commit();

        assertThat(node.deciding())
                .containsExactly(
                        new Decision.Granted(ClusterLoopFixture.key("a"), 1, 7, 5 * ClusterLoopFixture.SECOND, CLIENT),
                        new Decision.Granted(ClusterLoopFixture.key("b"), 2, 7, 5 * ClusterLoopFixture.SECOND, CLIENT));
    }

    @Test
    void bufferedRequestsAreRedirectedIfTheNodeDoesNotBecomeLeader() {
        ClusterLoopFixture overtaken = new ClusterLoopFixture();
        overtaken.loop.elected();
        overtaken.acquire("a", 0, 5);
        overtaken.loop.leaderChanged(2);
        ClusterLoopFixture cutOff = new ClusterLoopFixture();
        cutOff.loop.elected();
        cutOff.acquire("a", 0, 5);
        cutOff.loop.leaderChanged(-1);

        assertThat(overtaken.receivedReplies).containsExactly("leader 2", "1 Moved 2");
        assertThat(cutOff.receivedReplies).containsExactly("1 NoLeader");
    }

    @Test
    void aTakeoverIsFollowedAtOnceByAnEntryThatAnnouncesItsCommit() {
        ClusterLoopFixture node = new ClusterLoopFixture();
        node.loop.leaderReady();
        node.commit();

        assertThat(node.proposed).hasSize(1);
        assertThat(node.deciding()).isEmpty();
        node.acquire("a", 0, 5);
        node.commit();
        assertThat(node.deciding()).hasSize(1);
    }

    @Test
    void aTakeOverThatFailedIsTriedAgain() {
        ClusterLoopFixture node = new ClusterLoopFixture();
        node.loop.leaderReady();
        node.fail();
        node.thread.advanceSeconds(0.05);

        assertThat(node.proposed).hasSize(1);
        node.commit();
        assertThat(node.loop.isLeading()).isTrue();
    }

    @Test
    void aTakeOverThatComesAfterLeadershipWasLostBeginsNothing() {
        ClusterLoopFixture node = new ClusterLoopFixture();
        node.loop.leaderReady();
        node.loop.notLeader();
        node.commit();

        assertThat(node.loop.isLeading()).isFalse();
    }

    @Test
    void aLeaderTermDoesNotStartIfTheReplicaHasALaterTakeover() {
        ClusterLoopFixture node = new ClusterLoopFixture();
        node.loop.leaderReady();
        node.loop.leaderReady();
        ClusterLoopFixture.Applied first = node.apply(node.proposed.remove().entry());
        ClusterLoopFixture.Applied second = node.apply(node.proposed.remove().entry());

        node.notifyLoop(first);
        assertThat(node.loop.isLeading()).isFalse();
        node.notifyLoop(second);
        assertThat(node.loop.isLeading()).isTrue();
    }

    @Test
    void aNewLeaderKeepsHoldersForAWholeLeaseFromWhenItLearntOfThem() {
        ClusterLoopFixture node = new ClusterLoopFixture();
        node.commit(new LogEntry.Takeover(2));
        node.thread.advanceSeconds(100);
        node.commit(granted(1, "a", 1, 5));
        node.thread.advanceSeconds(4);
        node.loop.leaderReady();
        node.takeOver();
        node.receivedReplies.clear();

        node.acquire("a", 0, 5);
        node.commit();
        assertThat(node.receivedReplies).containsExactly("1 TimedOut");
        node.thread.advanceSeconds(0.99);
        assertThat(node.proposed).isEmpty();
        node.thread.advanceSeconds(0.02);
        assertThat(node.deciding()).containsExactly(new Decision.Ended(ClusterLoopFixture.key("a"), 1, Cause.EXPIRED));
        node.commit();
        node.acquire("a", 0, 5);
        node.commit();
        assertThat(node.receivedReplies).last().isEqualTo("2 Granted 2");
    }

    private static LogEntry granted(long sequence, String key, long token, long leaseSeconds) {
        return new LogEntry.Decisions(
                1,
                sequence,
                List.of(new Decision.Granted(
                        ClusterLoopFixture.key(key), token, 9, leaseSeconds * ClusterLoopFixture.SECOND, null)));
    }

    // ---- leading

    @Test
    void nothingIsAnsweredBeforeItIsApplied() {
        ClusterLoopFixture node = ClusterLoopFixture.leading();
        node.acquire("a", 0, 5);
        assertThat(node.receivedReplies).isEmpty();
        node.commit();

        assertThat(node.receivedReplies).containsExactly("1 Granted 1");
    }

    @Test
    void aRefusalIsNotAnsweredBeforeItsEntryIsApplied() {
        ClusterLoopFixture node = ClusterLoopFixture.leading();
        node.release("a", 9);
        assertThat(node.receivedReplies).isEmpty();
        assertThat(node.deciding()).isEmpty();
        node.commit();

        assertThat(node.receivedReplies).containsExactly("1 NotCurrent");
    }

    @Test
    void queueingAWaiterNeedsNoLogEntry() {
        ClusterLoopFixture node = ClusterLoopFixture.leading();
        node.acquire("a", 0, 5);
        node.commit();
        node.acquire("a", 5, 5);

        assertThat(node.proposed).isEmpty();
    }

    @Test
    void decisionsMadeWhileAnEntryIsInFlightGoIntoTheNextEntry() {
        ClusterLoopFixture node = ClusterLoopFixture.leading();
        for (String key : List.of("a", "b", "c", "d", "e")) {
            node.acquire(key, 0, 5);
        }
        assertThat(node.proposed).hasSize(1);
        node.commit();

        assertThat(node.proposed.getLast().decisions()).hasSize(4);
        node.commitAll();
        assertThat(node.receivedReplies)
                .containsExactly("1 Granted 1", "2 Granted 2", "3 Granted 3", "4 Granted 4", "5 Granted 5");
    }

    @Test
    void aGrantWhoseConnectionHasClosedIsGivenBack() {
        ClusterLoopFixture node = ClusterLoopFixture.leading();
        node.acquire("a", 0, 5);
        node.loop.disconnect(node.client);
        node.commit();

        assertThat(node.deciding()).containsExactly(new Decision.Ended(ClusterLoopFixture.key("a"), 1, Cause.RETURNED));
    }

    @Test
    void waitersOfAClosedConnectionAreForgotten() {
        ClusterLoopFixture node = ClusterLoopFixture.leading();
        node.acquire("a", 0, 5);
        node.commit();
        ConnectionInfo other = node.loop.connect(new HostPort("127.0.0.1", 2), WireVersion.V0_4, node);
        node.loop.apply(node.acquire(other, "a", 5, 5));
        node.loop.disconnect(other);
        node.release("a", 1);

        assertThat(node.deciding()).containsExactly(new Decision.Ended(ClusterLoopFixture.key("a"), 1, Cause.RELEASED));
    }

    @Test
    void aLaggingLogRefusesAcquiresBeforeReleases() {
        ClusterLoopFixture node = ClusterLoopFixture.leading();
        for (int i = 0; i < 20_000; i++) {
            node.acquire("k" + i, 0, 5);
        }
        assertThat(node.receivedReplies).hasSizeBetween(3_000, 4_000).allMatch(line -> line.endsWith("Busy"));
        node.receivedReplies.clear();
        for (int token = 1; token <= 20_000; token++) {
            node.release("k" + (token - 1), token);
        }

        assertThat(node.receivedReplies).hasSizeBetween(3_000, 4_000).allMatch(line -> line.endsWith("NoLeader R"));
    }

    @Test
    void aLeaseStartsWhenItsGrantIsCommitted() {
        ClusterLoopFixture node = ClusterLoopFixture.leading();
        node.acquire("a", 0, 5);
        node.acquire("a", 60, 5);
        node.thread.advanceSeconds(6);
        node.commit();
        node.confirmLeadership(true);
        assertThat(node.receivedReplies).containsExactly("1 Granted 1");
        node.thread.advanceSeconds(4.9);
        assertThat(node.proposed).isEmpty();
        node.thread.advanceSeconds(0.2);

        assertThat(node.deciding())
                .containsExactly(
                        new Decision.Ended(ClusterLoopFixture.key("a"), 1, Cause.EXPIRED),
                        new Decision.Granted(ClusterLoopFixture.key("a"), 2, 7, 5 * ClusterLoopFixture.SECOND, CLIENT));
    }

    @Test
    void massExpiryIsSplitIntoEntriesAndDoesNotBlockRequests() {
        ClusterLoopFixture node = ClusterLoopFixture.leading();
        for (int i = 0; i < 50_000; i++) {
            node.acquire("k" + i, 0, 5);
            node.commitAll();
        }
        node.receivedReplies.clear();
        node.thread.advanceSeconds(5);
        node.acquire("other", 0, 5);
        int largest = 0;
        while (!node.proposed.isEmpty()) {
            largest = Math.max(largest, node.deciding().size());
            node.commit();
            node.thread.advanceSeconds(0);
        }

        assertThat(largest).isBetween(4_000, 9_000);
        assertThat(node.receivedReplies).containsExactly("50001 Granted 50001");
        assertThat(node.replica.keyCount()).isOne();
    }

    @Test
    void aLeaderWhoseLogNeverCatchesUpStillEndsLeases() {
        ClusterLoopFixture node = ClusterLoopFixture.leading();
        node.acquire("dead", 0, 1);
        node.commitAll();
        node.acquire("dead", 60, 60);
        IntStream.range(0, LeaderTerm.MAX_WAITING * 3 / 4).forEach(i -> node.acquire("k" + i, 0, 60));

        List<Long> expiredNanos = new ArrayList<>();
        node.loop.watch(new LockWatcher() {
            @Override
            public void onEffect(Effect effect, long atNanos) {
                if (effect instanceof Effect.Expired) {
                    expiredNanos.add(atNanos);
                }
            }
        });

        node.thread.advanceSeconds(2);
        node.commitAll();
        node.thread.advanceSeconds(1);
        node.commitAll();

        assertThat(expiredNanos).containsExactly(ClusterLoopFixture.SECOND);
    }

    @Test
    void refusalsForPipeliningAreBoundedAsWell() {
        ClusterLoopFixture node = ClusterLoopFixture.leading();
        for (int i = 0; i < 20_000; i++) {
            node.loop.refuse(node.acquire(node.client, "a", 0, 5), Limit.PIPELINED_PER_CONNECTION);
            node.loop.flush();
        }

        assertThat(node.receivedReplies).hasSizeBetween(3_000, 4_000).allMatch(line -> line.endsWith("Busy"));
        node.receivedReplies.clear();
        node.commitAll();
        assertThat(node.receivedReplies).isNotEmpty().allMatch(line -> line.endsWith("Busy"));
    }

    // ---- losing leadership

    @Test
    void waitersAndUnproposedRequestsAreRedirectedWhenLeadershipIsLost() {
        ClusterLoopFixture node = ClusterLoopFixture.leading();
        node.acquire("a", 0, 5);
        node.commitAll();
        node.acquire("a", 5, 5);
        node.acquire("b", 0, 5);
        node.acquire("c", 0, 5);
        node.receivedReplies.clear();
        node.loop.notLeader();

        assertThat(node.receivedReplies).containsExactlyInAnyOrder("2 NoLeader", "4 NoLeader");
    }

    @Test
    void anInDoubtRequestIsAnsweredWhenItsEntryIsApplied() {
        ClusterLoopFixture node = ClusterLoopFixture.leading();
        node.acquire("a", 0, 5);
        node.loop.notLeader();
        assertThat(node.receivedReplies).isEmpty();
        node.commitAll();

        assertThat(node.receivedReplies).containsExactly("1 Granted 1");
    }

    @Test
    void anInDoubtRequestIsRedirectedAfterAnotherLeadersTakeover() {
        ClusterLoopFixture node = ClusterLoopFixture.leading();
        node.acquire("a", 0, 5);
        node.commit();
        node.release("a", 1);
        node.loop.notLeader();
        node.loop.leaderChanged(2);
        assertThat(node.receivedReplies).doesNotContain("2 Moved 2 R");
        node.commit(new LogEntry.Takeover(2));

        assertThat(node.receivedReplies).endsWith("2 Moved 2 R");
    }

    @Test
    void aTakeoverResolvesInFlightRequestsOfALeaderThatWasNotNotified() {
        ClusterLoopFixture node = ClusterLoopFixture.leading();
        node.acquire("a", 0, 5);
        node.commit(new LogEntry.Takeover(2));

        assertThat(node.loop.isLeading()).isFalse();
        assertThat(node.receivedReplies).containsExactly("1 NoLeader");
    }

    @Test
    void aSecondTakeoverByTheSameNodeResolvesInFlightRequests() {
        ClusterLoopFixture node = new ClusterLoopFixture();
        node.loop.leaderReady();
        node.loop.leaderReady();
        node.commit();
        node.receivedReplies.clear();
        node.acquire("a", 0, 5);
        node.commit();

        assertThat(node.loop.isLeading()).isTrue();
        assertThat(node.receivedReplies).containsExactly("1 NoLeader");
    }

    @Test
    void anInDoubtRequestIsIndeterminateAfterTenSeconds() {
        ClusterLoopFixture node = ClusterLoopFixture.leading();
        node.acquire("a", 0, 5);
        node.loop.notLeader();
        node.thread.advanceSeconds(9.9);
        assertThat(node.receivedReplies).isEmpty();
        node.thread.advanceSeconds(0.2);
        node.commit();

        assertThat(node.receivedReplies).containsExactly("1 Indeterminate");
    }

    @Test
    void aSnapshotMakesInDoubtRequestsIndeterminate() {
        ClusterLoopFixture node = ClusterLoopFixture.leading();
        node.acquire("a", 0, 5);
        node.loop.notLeader();
        node.loop.snapshotInstalled();

        assertThat(node.receivedReplies).containsExactly("1 Indeterminate");
    }

    @Test
    void anEntryThatMayBeMissingEndsTheTermAndBeginsAnother() {
        ClusterLoopFixture node = ClusterLoopFixture.leading();
        node.acquire("a", 0, 5);
        LogEntry missing = node.fail();
        assertThat(node.loop.isLeading()).isFalse();
        node.thread.advanceSeconds(0.05);
        node.commit();
        assertThat(node.loop.isLeading()).isTrue();
        node.commit(missing);

        assertThat(node.receivedReplies).containsExactly("1 NoLeader");
        assertThat(node.replica.keyCount()).isZero();
    }

    @Test
    void requestsInARefusedEntryAreAnsweredAtOnce() {
        ClusterLoopFixture node = ClusterLoopFixture.leading();
        node.acquire("a", 0, 5);
        node.fail(DecisionLog.Failure.REFUSED);

        assertThat(node.receivedReplies).containsExactly("1 NoLeader");
    }

    @Test
    void aFailureThatComesAfterItsTermChangesNothing() {
        ClusterLoopFixture node = ClusterLoopFixture.leading();
        node.acquire("a", 0, 5);
        Consumer<DecisionLog.Failure> failed = node.proposed.element().failed();
        node.loop.notLeader();
        node.commit();
        node.loop.leaderReady();
        node.commit();
        failed.accept(DecisionLog.Failure.IN_DOUBT);
        node.thread.runTasks();

        assertThat(node.loop.isLeading()).isTrue();
        assertThat(node.thread.timerCount()).as("in doubt, lease").isEqualTo(2);
    }

    // ---- retries that replace a grant of an earlier leader

    @Test
    void aReclaimIsOneEntryOfOrdinaryDecisionsAndIsAnsweredWhenThatIsCommitted() {
        ClusterLoopFixture node = ClusterLoopFixture.followingAGrant();
        node.lead();
        node.retry(node.client, "a");
        node.loop.flush();

        assertThat(node.deciding())
                .containsExactly(
                        new Decision.Ended(ClusterLoopFixture.key("a"), 1, Cause.RETURNED),
                        new Decision.Granted(ClusterLoopFixture.key("a"), 2, 7, 5 * ClusterLoopFixture.SECOND, CLIENT));
        assertThat(node.receivedReplies).isEmpty();
        node.commit();
        assertThat(node.receivedReplies).containsExactly("1 Granted 2");
        assertThat(tokensInTheLog(node)).containsExactly(2L);
    }

    @Test
    void aRetryThatArrivesBeforeTheNewLeaderServesReclaimsOnceItDoes() {
        ClusterLoopFixture node = ClusterLoopFixture.followingAGrant();
        node.loop.elected();
        node.retry(node.client, "a");
        node.loop.leaderReady();
        node.commitAll();

        assertThat(node.receivedReplies).containsExactly("leader 1", "1 Granted 2");
    }

    @Test
    void aRetryWhoseConnectionClosesBeforeTheNewLeaderServesLeavesTheReclaimToTheNextRetry() {
        ClusterLoopFixture node = ClusterLoopFixture.followingAGrant();
        ConnectionInfo abandoned = node.loop.connect(new HostPort("127.0.0.1", 2), WireVersion.V0_3, node);
        node.loop.elected();
        node.retry(abandoned, "a");
        node.loop.disconnect(abandoned);
        node.retry(node.client, "a");
        node.loop.leaderReady();
        node.commitAll();

        assertThat(node.receivedReplies).containsExactly("leader 1", "2 Granted 2");
    }

    @Test
    void aReclaimedGrantCanBeReclaimedAfterTheNextFailover() {
        ClusterLoopFixture node = ClusterLoopFixture.followingAGrant();
        node.lead();
        node.retry(node.client, "a");
        node.loop.flush();
        node.commit();
        node.loop.notLeader();
        node.lead();

        node.retry(node.client, "a");
        node.loop.flush();
        node.commit();

        assertThat(node.receivedReplies).containsExactly("2 Granted 3");
    }

    @Test
    void aReclaimThatTheLogLosesLeavesTheOldGrantForTheNextRetry() {
        ClusterLoopFixture node = ClusterLoopFixture.followingAGrant();
        node.lead();
        node.retry(node.client, "a");
        node.loop.flush();
        node.proposed.clear();
        node.loop.notLeader();
        node.lead();
        assertThat(tokensInTheLog(node)).containsExactly(1L);

        node.retry(node.client, "a");
        node.loop.flush();
        node.commit();

        assertThat(node.receivedReplies).containsExactly("2 Granted 2");
    }

    @Test
    void anAbandonedAttemptThatArrivesLateDoesNotFreeTheKeyUnderItsHolder() {
        ClusterLoopFixture node = ClusterLoopFixture.followingAGrant();
        node.lead();
        node.acquire("a", 60, 5);
        ConnectionInfo abandoned = node.loop.connect(new HostPort("127.0.0.1", 2), WireVersion.V0_3, node);
        node.retry(abandoned, "a");
        node.loop.disconnect(abandoned);
        node.loop.flush();
        node.receivedReplies.clear();
        node.commitAll();

        node.thread.advanceSeconds(4);
        node.commitAll();
        assertThat(node.receivedReplies).isEmpty();

        node.thread.advanceSeconds(1);
        node.commitAll();
        assertThat(node.receivedReplies).containsExactly("1 Granted 3");
    }

    @Test
    void anUndeliveredReclaimFromThePreviousTermDoesNotFreeTheKey() {
        ClusterLoopFixture node = ClusterLoopFixture.followingAGrant();
        node.lead();
        ConnectionInfo abandoned = node.loop.connect(new HostPort("127.0.0.1", 2), WireVersion.V0_3, node);
        node.retry(abandoned, "a");
        node.loop.disconnect(abandoned);
        node.loop.flush();

        node.loop.notLeader();
        node.loop.leaderReady();
        node.commitAll();

        assertThat(node.loop.isLeading()).isTrue();
        assertThat(tokensInTheLog(node)).containsExactly(2L);
    }

    @Test
    void aReclaimIsNotSplitBetweenTwoEntries() {
        ClusterLoopFixture node = ClusterLoopFixture.followingAGrant();
        node.lead();
        IntStream.range(1, Batch.FULL_KEYS).forEach(i -> node.loop.apply(node.acquire(node.client, "k" + i, 0, 5)));
        node.retry(node.client, "a");
        node.loop.flush();

        assertThat(node.deciding().getLast())
                .isEqualTo(new Decision.Granted(
                        ClusterLoopFixture.key("a"), Batch.FULL_KEYS + 1, 7, 5 * ClusterLoopFixture.SECOND, CLIENT));
    }

    private static List<Long> tokensInTheLog(ClusterLoopFixture node) {
        return node.replica.copy().holders().stream()
                .map(InitialHolder::fencingToken)
                .toList();
    }

    // ---- stopping

    @Test
    void aLoopThatHasStoppedDecidesNothing() {
        ClusterLoopFixture node = ClusterLoopFixture.leading();
        node.acquire("a", 0, 5);
        node.commit();
        node.loop.stop();
        node.release("a", 1);
        node.thread.advanceSeconds(10);

        assertThat(node.proposed).isEmpty();
        assertThat(node.receivedReplies).containsExactly("1 Granted 1", "2 Stopping R");
    }

    @Test
    void aStoppingLeaderDeclinesItsWaiters() {
        ClusterLoopFixture node = ClusterLoopFixture.leading();
        node.acquire("a", 0, 5);
        node.acquire("a", 60, 5);
        node.acquire("b", 0, 5);
        node.loop.stop();
        assertThat(node.receivedReplies).containsExactlyInAnyOrder("2 Stopping", "3 Stopping");
        node.commitAll();

        assertThat(node.receivedReplies).last().isEqualTo("1 Granted 1");
    }

    @Test
    void aFollowerIgnoresAReturnedGrant() {
        ClusterLoopFixture node = new ClusterLoopFixture();
        node.loop.apply(new Command.ReturnGrant(ClusterLoopFixture.key("a"), 1));
        node.loop.flush();

        assertThat(node.receivedReplies).isEmpty();
    }
}
