package io.ticketing.server.cluster;

import static io.ticketing.server.cluster.ClusterLoopFixture.SECOND;
import static io.ticketing.server.cluster.ClusterLoopFixture.key;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.server.replica.Decision;
import io.ticketing.server.replica.Horizon;
import io.ticketing.server.replica.LogEntry;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Tests when a plain single server answers, and what it does after a crash. */
class ShortLeasesTest {
    private final ClusterLoopFixture server = new ClusterLoopFixture(Durability.LONG_LEASES);

    /** Leaves a server whose horizon covers this lease, and whose key "first" has the token 1. */
    private void grantFirst(long leaseSeconds) {
        server.lead();
        server.acquire("first", 0, leaseSeconds);
        server.commit();
        server.receivedReplies.clear();
    }

    private void pass(double seconds) {
        server.thread.advanceSeconds(seconds);
    }

    private Horizon horizon() {
        return server.replica.copy().horizon();
    }

    /** Starts the server on a log that knows the holders of "known" and "short", and may lack leases of 30 s and tokens up to 500. */
    private static ClusterLoopFixture afterCrash(Durability durability) {
        ClusterLoopFixture restarted = new ClusterLoopFixture(durability);
        restarted.commit(new LogEntry.Takeover(0));
        List<Decision> known = List.of(
                new Decision.Granted(key("known"), 1, 7, 900 * SECOND, null),
                new Decision.Granted(key("short"), 2, 7, 60 * SECOND, null));
        restarted.commit(new LogEntry.Decisions(1, 1, known, new Horizon(30 * SECOND, 500)));
        restarted.lead();
        return restarted;
    }

    @Test
    void theFirstGrantWaitsUntilTheHorizonIsCommitted() {
        server.lead();
        server.acquire("a", 0, 30);
        assertThat(server.receivedReplies).isEmpty();

        server.commit();

        assertThat(server.receivedReplies).containsExactly("1 Granted 1");
        assertThat(horizon().leaseNanos()).isEqualTo(30 * SECOND);
    }

    @Test
    void aShortLeaseAndItsReleaseAreAnsweredAtOnceAndLoggedSoonAfter() {
        grantFirst(60);

        server.acquire("a", 0, 60);
        server.release("first", 1);
        server.acquire("a", 0, 60);

        assertThat(server.receivedReplies).containsExactly("2 Granted 2", "3 Released", "4 TimedOut");
        assertThat(server.proposed).isEmpty();
        pass(0.02);
        server.commit();
        assertThat(server.replica.keys()).containsExactly(key("a").first());
    }

    @Test
    void aLongerLeaseThanTheHorizonWaitsUntilItIsRaised() {
        grantFirst(5);

        server.acquire("a", 0, 6);
        assertThat(server.receivedReplies).isEmpty();
        server.commit();
        server.acquire("b", 0, 6);

        assertThat(server.receivedReplies).containsExactly("2 Granted 2", "3 Granted 3");
    }

    @Test
    void aLongLeaseAndItsReleaseWaitForTheDiskAndLeaveTheHorizonAlone() {
        grantFirst(5);

        server.acquire("a", 0, 61);
        assertThat(server.receivedReplies).isEmpty();
        server.commit();
        server.release("a", 2);
        assertThat(server.receivedReplies).containsExactly("2 Granted 2");
        server.commit();

        assertThat(server.receivedReplies).containsExactly("2 Granted 2", "3 Released");
        assertThat(horizon().leaseNanos()).isEqualTo(5 * SECOND);
    }

    @Test
    void aGrantThatHasEndedIsNotLoggedButItsTokenIsNeverUsedAgain() {
        grantFirst(5);
        server.acquire("a", 0, 5);
        server.release("a", 2);
        pass(0.02);
        assertThat(server.deciding()).isEmpty();
        server.commit();
        pass(1);
        server.commit();

        server.lead();
        server.acquire("b", 0, 5);
        server.commit();

        assertThat(server.receivedReplies).containsExactly("4 Granted 3");
    }

    @Test
    void anIdleServerCommitsAHorizonOfZero() {
        grantFirst(30);

        pass(1);
        server.commit();

        assertThat(horizon().leaseNanos()).isZero();
        pass(20);
        assertThat(server.proposed).isEmpty();
    }

    @Test
    void aGrantDoesNotRelyOnAHorizonThatIsBeingLowered() {
        grantFirst(30);
        pass(1);

        server.acquire("a", 0, 30);

        assertThat(server.receivedReplies).isEmpty();
        server.commitAll();
        assertThat(server.receivedReplies).containsExactly("2 Granted 2");
    }

    @Test
    void aStopWaitsUntilTheLogHasEverythingAndAHorizonOfZero() {
        grantFirst(30);
        server.acquire("a", 0, 30);

        CompletableFuture<Void> drained = server.loop.drain().toCompletableFuture();
        server.loop.flush();
        assertThat(drained).isNotDone();
        server.commit();

        assertThat(drained).isDone();
        assertThat(server.replica.holderCount()).isEqualTo(2);
        assertThat(horizon()).isEqualTo(new Horizon(0, 2));
    }

    @Test
    void repliesWaitAgainWhenTheLogIsASecondBehind() {
        grantFirst(30);
        server.acquire("a", 0, 30);
        pass(0.9);
        server.acquire("b", 0, 30);
        pass(0.1);

        server.acquire("c", 0, 30);

        assertThat(server.receivedReplies).containsExactly("2 Granted 2", "3 Granted 3");
        server.commitAll();
        assertThat(server.receivedReplies).endsWith("4 Granted 4");
    }

    @Test
    void noTokenAboveTheHorizonLeavesAndABacklogIsLoggedInEntriesOfBoundedSize() {
        grantFirst(30);
        for (long token = 2; token <= WriteBehind.MAX_LAG + 2; token++) {
            server.acquire("k" + token, 0, 30);
            if (token % 5 != 0) {
                server.release("k" + token, token);
            }
        }
        assertThat(server.receivedReplies.getLast()).endsWith("Released");
        assertThat(server.loop.state().highestToken()).isEqualTo(horizon().highestToken());

        pass(2);
        while (server.replica.holderCount() < 1 + WriteBehind.MAX_LAG / 5) {
            assertThat(horizon().leaseNanos()).isEqualTo(30 * SECOND);
            assertThat(server.deciding()).hasSizeLessThanOrEqualTo(Batch.FULL_KEYS);
            server.commit();
        }
    }

    @Test
    void afterACrashRequestsWaitAsBehindAHeldKeyAndKnownHoldersCanRelease() {
        ClusterLoopFixture restarted = afterCrash(Durability.LONG_LEASES);

        restarted.acquire("free", 0, 5);
        restarted.acquire("free", 10, 5);
        restarted.acquire("free", 40, 5);
        restarted.acquire("known", 40, 5);
        restarted.release("known", 1);
        restarted.commitAll();
        restarted.thread.advanceSeconds(29.9);
        restarted.commitAll();
        assertThat(restarted.receivedReplies).containsExactly("1 TimedOut", "5 Released", "2 TimedOut");
        assertThat(restarted.loop.graceNanos()).isEqualTo(SECOND / 10);

        restarted.thread.advanceSeconds(0.1);
        restarted.commitAll();
        assertThat(restarted.receivedReplies).endsWith("3 Granted 501", "4 Granted 502");
    }

    @Test
    void afterACrashARetryReclaimsOnlyALeaseWhoseEndCannotHaveBeenForgotten() {
        ClusterLoopFixture restarted = afterCrash(Durability.LONG_LEASES);

        restarted.retry(restarted.client, "short");
        restarted.retry(restarted.client, "known");
        restarted.loop.flush();
        restarted.commitAll();

        assertThat(restarted.receivedReplies).containsExactly("2 Granted 501");
    }

    @Test
    void aStopDuringTheWaitKeepsItsRest() {
        ClusterLoopFixture restarted = afterCrash(Durability.LONG_LEASES);
        restarted.thread.advanceSeconds(10);

        var _ = restarted.loop.drain();
        restarted.loop.flush();
        restarted.commitAll();

        assertThat(restarted.replica.copy().horizon()).isEqualTo(new Horizon(20 * SECOND, 500));
    }

    @Test
    void aServerThatHasGainedKeepLocksWaitsTooAndThenWritesNoHorizon() {
        ClusterLoopFixture restarted = afterCrash(Durability.EVERY_LEASE);
        assertThat(restarted.loop.graceNanos()).isEqualTo(30 * SECOND);

        restarted.thread.advanceSeconds(30);
        restarted.commitAll();

        assertThat(restarted.replica.copy().horizon()).isEqualTo(Horizon.NONE);
        assertThat(restarted.replica.highestToken()).isEqualTo(500);
    }
}
