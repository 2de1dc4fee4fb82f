package io.ticketing.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.server.replica.Decision;
import io.ticketing.server.replica.Decision.Cause;
import io.ticketing.server.replica.GrantTimes;
import io.ticketing.server.replica.LogEntry;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests a grant with a lease of 4 seconds whose log entry is applied late. */
class LateGrantsTest {
    private final ClusterLoopFixture node = ClusterLoopFixture.leading();

    @BeforeEach
    void propose() {
        node.acquire("a", 0, 4);
    }

    @Test
    void aPromptGrantCostsNoQuestionToTheOtherNodes() {
        node.thread.advanceSeconds(0.9);
        node.commit();

        assertThat(node.leadershipQuestions).isEmpty();
        assertThat(node.receivedReplies).containsExactly("1 Granted 1");
    }

    @Test
    void aLeaderWithASlowDiskDeliversInOrderOnceAMajorityConfirmsIt() {
        node.thread.advanceSeconds(60);
        node.commit();
        node.acquire("b", 0, 4);
        node.commitAll();
        assertThat(node.receivedReplies).isEmpty();
        node.confirmLeadership(true);
        node.commitAll();

        assertThat(node.receivedReplies).containsExactly("1 Granted 1", "2 Granted 2");
    }

    @Test
    void aResumedLeaderThatNoMajorityConfirmsReportsAnUnknownOutcome() {
        node.thread.advanceSeconds(2.1);
        node.commit();
        node.confirmLeadership(false);

        assertThat(node.receivedReplies).containsExactly("1 Indeterminate");
    }

    @Test
    void aConfirmationFromBeforeAPauseDoesNotCountAndTheGrantIsTakenBack() {
        node.thread.advanceSeconds(1.5);
        node.commit();
        node.thread.advanceSeconds(2.1);
        node.confirmLeadership(true);
        node.commitAll();

        assertThat(node.receivedReplies).containsExactly("1 Indeterminate");
        assertThat(node.replica.keyCount()).isZero();
    }

    @Test
    void aConfirmationDoesNotCountIfAnotherNodeHasLedMeanwhile() {
        node.thread.advanceSeconds(3);
        node.commit();
        var _ = node.apply(new LogEntry.Takeover(2));
        node.confirmLeadership(true);

        assertThat(node.receivedReplies).containsExactly("1 Indeterminate");
    }

    @Test
    void aLeaderThatIsDeposedWhileItAsksAnswersOnce() {
        node.thread.advanceSeconds(3);
        node.commit();
        node.loop.notLeader();
        node.confirmLeadership(true);

        assertThat(node.receivedReplies).containsExactly("1 Indeterminate");
    }

    @Test
    void aFormerLeaderDeliversOnlyGrantsWithHalfOfTheirLeaseLeft() {
        node.acquire("short", 0, 4);
        node.acquire("long", 0, 5);
        node.commit();
        node.loop.notLeader();
        node.thread.advanceSeconds(2.1);
        node.commit();

        assertThat(node.receivedReplies).containsExactly("1 Granted 1", "2 Indeterminate", "3 Granted 3");
    }

    @Test
    void aGrantThatAnotherLeaderHasEndedIsNotDelivered() {
        ClusterLoopFixture.Applied grant = node.apply(node.proposed.remove().entry());
        long takeover = node.apply(new LogEntry.Takeover(2)).index();
        var _ = node.apply(new LogEntry.Decisions(
                takeover, 1, List.of(new Decision.Ended(ClusterLoopFixture.key("a"), 1, Cause.RELEASED))));
        node.notifyLoop(grant);

        assertThat(node.receivedReplies).containsExactly("1 Indeterminate");
    }

    @Test
    void aGrantThatIsCommittedAfterALongOutageIsTakenBackWhenTheNodeLeadsAgain() {
        node.loop.notLeader();
        node.thread.advanceSeconds(60);
        node.commit();
        assertThat(node.replica.keyCount()).isOne();
        node.lead();

        assertThat(node.replica.keyCount()).isZero();
    }

    @Test
    void aGrantThatWasNeverCommittedDoesNotFreeAnotherGrantWithItsToken() {
        node.loop.notLeader();
        node.thread.advanceSeconds(60);
        List<Decision> sameKeyAndToken = node.proposed.remove().decisions();
        node.commit(new LogEntry.Takeover(2));
        node.commit(new LogEntry.Decisions(node.replica.progress().takeoverIndex(), 1, sameKeyAndToken));
        node.lead();

        assertThat(node.replica.keyCount()).isOne();
    }

    @Test
    void aGrantThatAFollowerAppliedLongAgoIsNotFreshOnAConfirmedLeader() {
        node.replica.mergeGrantTimes(GrantTimes.upTo(1, node.thread.getAsLong()), node.thread.getAsLong());
        node.thread.advanceSeconds(3);
        node.commit();
        node.confirmLeadership(true);

        assertThat(node.receivedReplies).containsExactly("1 Indeterminate");
    }
}
