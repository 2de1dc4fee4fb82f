package io.ticketing.server.relay.table;

import static io.ticketing.server.relay.RelayedReply.Outcome.BUSY;
import static io.ticketing.server.relay.RelayedReply.Outcome.INDETERMINATE;
import static io.ticketing.server.relay.RelayedReply.Outcome.NOT_CURRENT;
import static io.ticketing.server.relay.RelayedReply.Outcome.RELEASED;
import static io.ticketing.server.relay.RelayedReply.Outcome.TIMED_OUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.server.lock.KeyView;
import io.ticketing.server.relay.RelayedConnection;
import io.ticketing.server.relay.RelayedReply;
import io.ticketing.server.relay.RelayedRequest;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what the relay infers about the locks of a single server. */
final class RelayTableTest {
    private static final Key A = Key.of("a");
    private static final Key B = Key.of("b");
    private static final KeySet ONLY_A = KeySet.of(A);
    private static final KeySet BOTH = KeySet.of(A, B);

    private final TableFixture relay = new TableFixture(1);
    private final RelayedConnection ann = relay.open(0);
    private final RelayedConnection bob = relay.open(0);

    /** Lets Ann hold the key with the token 7 for 10 s, and returns Bob's acquire that waits for it. */
    private RelayedRequest bobWaitsForAnn() {
        relay.grant(relay.acquire(ann, ONLY_A, 0, 10), 7);
        RelayedRequest waiting = relay.acquire(bob, ONLY_A, 60, 10);
        assertThat(relay.takeEvents(0)).containsExactly("Granted A1 7", "Queued A4");
        return waiting;
    }

    @Test
    void aReleasePassesTheKeyToTheWaiter() {
        RelayedRequest waiting = bobWaitsForAnn();
        relay.answer(relay.release(ann, ONLY_A, 7), RELEASED);
        relay.grant(waiting, 8);
        assertThat(relay.tokenOf(A)).isEqualTo(8);
        relay.answer(relay.release(bob, ONLY_A, 8), RELEASED);

        assertThat(relay.takeEvents(0)).containsExactly("Released R1 7", "Granted A4 8", "Released R2 8");
        assertThat(relay.table.size()).isZero();
    }

    @Test
    void refusalsLeaveTheHolder() {
        relay.grant(relay.acquire(ann, ONLY_A, 0, 10), 7);
        relay.answer(relay.acquire(bob, ONLY_A, 0, 10), TIMED_OUT);
        relay.answer(relay.acquire(bob, ONLY_A, 0, 10), BUSY);
        relay.answer(relay.release(bob, ONLY_A, 6), NOT_CURRENT);
        relay.answer(relay.release(bob, KeySet.of(B), 6), NOT_CURRENT);

        assertThat(relay.takeEvents(0))
                .containsExactly("Granted A1 7", "TimedOut A3", "Busy A5", "NotCurrent R3 6", "NotCurrent R4 6");
        assertThat(relay.tokenOf(A)).isEqualTo(7);
    }

    @Test
    void aGrantThatOvertakesItsReleaseIsReportedAfterThatRelease() {
        RelayedRequest waiting = bobWaitsForAnn();
        RelayedRequest release = relay.release(ann, ONLY_A, 7);
        relay.grant(waiting, 8);
        relay.answer(release, RELEASED);

        assertThat(relay.takeEvents(0)).containsExactly("Released R1 7", "Granted A4 8");
        assertThat(relay.tokenOf(A)).isEqualTo(8);
    }

    @ParameterizedTest
    @CsvSource({"RELEASED, Released R1 7", "NOT_CURRENT, Expired EXPIRY 7"})
    void theReplyDecidesBetweenAReleaseAndTheEndOfTheLease(RelayedReply.Outcome outcome, String end) {
        RelayedRequest waiting = bobWaitsForAnn();
        relay.thread.advanceSeconds(10);
        RelayedRequest release = relay.release(ann, ONLY_A, 7);
        relay.grant(waiting, 8);
        assertThat(relay.takeEvents(0)).containsExactly("Granted A4 8");

        relay.answer(release, outcome);
        assertThat(relay.takeEvents(0)).startsWith(end);
        assertThat(relay.tokenOf(A)).isEqualTo(8);
    }

    @Test
    void aLateGrantDoesNotComeBackAfterItsSuccessor() {
        RelayedRequest slow = relay.acquire(ann, ONLY_A, 0, 1);
        relay.thread.advanceSeconds(2);
        relay.grant(relay.acquire(bob, ONLY_A, 0, 10), 8);
        relay.answer(relay.release(bob, ONLY_A, 8), RELEASED);
        relay.grant(slow, 7);

        assertThat(relay.takeEvents(0)).endsWith("Granted A1 7", "Expired EXPIRY 7");
        assertThat(relay.table.size()).isZero();
    }

    @Test
    void aLowerTokenForALaterRequestShowsThatTheServerHasRestarted() {
        relay.grant(relay.acquire(ann, ONLY_A, 0, 10), 7);
        relay.grant(relay.acquire(bob, ONLY_A, 0, 10), 1);

        assertThat(relay.tokenOf(A)).isEqualTo(1);
        assertThat(relay.takeEvents(0))
                .as("nothing is claimed about the end of 7")
                .containsExactly("Granted A1 7", "Granted A1 1");
    }

    @Test
    void aSetEndsForAllItsKeysWhenOneIsTakenOver() {
        relay.grant(relay.acquire(ann, BOTH, 0, 1), 7);
        relay.answer(relay.release(bob, ONLY_A, 7), NOT_CURRENT);
        assertThat(relay.tokenOf(B)).isEqualTo(7);

        relay.thread.advanceSeconds(1.5);
        assertThat(relay.state().lapsedCount()).isEqualTo(2);
        relay.grant(relay.acquire(bob, ONLY_A, 0, 10), 8);

        assertThat(relay.state().keys()).containsExactly(A);
        assertThat(relay.takeEvents(0)).endsWith("OtherKeySet R3", "Expired EXPIRY 7", "Granted A2 8");
    }

    @Test
    void waitersBehindAGrantFromBeforeTheRelayKeepTheirOrder() {
        RelayedRequest.Acquire first = relay.acquire(ann, ONLY_A, 60, 10);
        RelayedRequest.Acquire second = relay.acquire(bob, ONLY_A, 60, 10);
        relay.thread.advanceSeconds(0.4);
        assertThat(relay.state().queue(A, 9))
                .extracting(KeyView.WaiterView::owner)
                .containsExactly(first.owner(), second.owner());
        assertThat(relay.tokenOf(A)).isZero();

        relay.answer(relay.release(relay.open(0), ONLY_A, 3), RELEASED);
        relay.grant(first, 9);
        assertThat(relay.takeEvents(0)).endsWith("Released R1 3", "Granted A4 9");
    }

    @Test
    void anExpiredGrantStaysUntilTheServerHasSweptIt() {
        relay.grant(relay.acquire(ann, ONLY_A, 0, 1), 7);
        relay.thread.advanceSeconds(6);
        assertThat(relay.tokenOf(A)).isEqualTo(7);

        relay.thread.advanceSeconds(1.2);
        assertThat(relay.takeEvents(0)).endsWith("Expired EXPIRY 7");
        assertThat(relay.table.size()).isZero();
    }

    @Test
    void aReleaseInDoubtEndsItsGrantOnlyWhenLaterTrafficShowsThat() {
        RelayedRequest waiting = bobWaitsForAnn();
        relay.answer(relay.release(ann, ONLY_A, 7), INDETERMINATE);
        assertThat(relay.tokenOf(A)).isEqualTo(7);

        relay.grant(waiting, 8);
        assertThat(relay.takeEvents(0)).containsExactly("Released R1 7", "Granted A4 8");
    }

    @Test
    void aClosedConnectionLosesItsWaitersAndKeepsItsGrants() {
        var _ = bobWaitsForAnn();
        relay.table.closed(ann, relay.now());
        relay.table.closed(bob, relay.now());

        assertThat(relay.takeEvents(0)).containsExactly("WaiterDropped DISCONNECT");
        assertThat(relay.tokenOf(A)).isEqualTo(7);
        assertThat(relay.state().waiterCount()).isZero();
    }

    @Test
    void theTableStaysWithinItsLimitsAndStillReportsEveryOutcome() {
        TableFixture small = new TableFixture(1, new TableLimits(10, 20));
        RelayedConnection client = small.open(0);
        List<RelayedRequest.Acquire> all = IntStream.range(0, 100)
                .mapToObj(i -> small.acquire(client, KeySet.of(Key.of("k" + i)), 0, 60))
                .toList();
        assertThat(small.table.size()).isEqualTo(2 * 20);

        all.forEach(acquire -> small.grant(acquire, acquire.id()));
        assertThat(small.table.size()).isEqualTo(10);
        assertThat(small.takeEvents(0)).hasSize(100).allMatch(event -> event.startsWith("Granted"));
    }
}
