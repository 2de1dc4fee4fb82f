package io.ticketing.server.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.client.AcquireOutcome;
import io.ticketing.client.AcquireRequest;
import io.ticketing.client.TicketingClient;
import io.ticketing.protocol.MatrixRow;
import io.ticketing.server.config.LockLimits;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests granting, waiting for and freeing a key. */
class LockContractTest extends WireContract {
    @Test
    void aFreeKeyIsGrantedAtOnceHeldAgainstOthersAndFreeAgainAfterItsRelease() {
        TicketingClient one = client();
        TicketingClient other = client();
        long token = take(one, "k");
        timesOut(ask(other, "k", 0));

        releases(one, "k", token);
        assertThat(take(other, "k")).isGreaterThan(token);
        assertThat(server.count(MatrixRow.A1)).isEqualTo(2);
        assertThat(server.count(MatrixRow.A3)).isOne();
    }

    @Test
    void tokensRiseOverAllKeys() {
        TicketingClient client = client();
        List<Long> tokens =
                IntStream.range(0, 20).mapToObj(i -> take(client, "k" + i)).toList();

        assertThat(tokens).isSorted().doesNotHaveDuplicates().doesNotContain(0L);
    }

    @Test
    void waitersGetTheKeyInTheOrderOfTheirArrivalWithRisingTokens() {
        TicketingClient holder = client();
        List<TicketingClient> two = List.of(client(), client());
        long token = take(holder, "k");
        List<CompletableFuture<AcquireOutcome>> waiting =
                IntStream.range(0, 6).mapToObj(i -> queue(two.get(i % 2), "k")).toList();

        for (int i = 0; i < waiting.size(); i++) {
            assertThat(waiting.subList(i, waiting.size())).noneMatch(CompletableFuture::isDone);
            releases(holder, "k", token);
            long next = granted(waiting.get(i));
            assertThat(next).isGreaterThan(token);
            token = next;
        }
        assertThat(server.count(MatrixRow.R1)).isEqualTo(6);
    }

    @Test
    @Tag("slow")
    void aWaitEndsInATimeOutAndNotBefore() {
        TicketingClient client = client();
        long token = take(client, "k");
        long startNanos = System.nanoTime();
        timesOut(ask(client, "k", 1));

        assertThat(Duration.ofNanos(System.nanoTime() - startNanos))
                .isGreaterThanOrEqualTo(Duration.ofMillis(wire == Wire.V0_4 ? 750 : 1_000));
        assertThat(server.waiters()).isZero();
        releases(client, "k", token);
    }

    @Test
    void aReleaseThatIsNotTheHoldersChangesNothing() {
        TicketingClient client = client();
        isNotCurrent(client, "nobody-has-it", 1);
        long stale = take(client, "k");
        releases(client, "k", stale);
        long token = take(client, "k");
        CompletableFuture<AcquireOutcome> waiter = queue(client, "k");

        LongStream.of(stale, token + 1, -1, Long.MIN_VALUE).forEach(wrong -> isNotCurrent(client, "k", wrong));
        assertThat(waiter).isNotDone();
        releases(client, "k", token);
        granted(waiter);
    }

    @Test
    void anyClientWithTheTokenMayRelease() {
        long token = take(client(), "k");

        releases(client(), "k", token);
    }

    @Test
    void theHoldersOwnerIsNothingSpecial() {
        TicketingClient client = client();
        AcquireRequest request = request("k", 0, LONG_SECONDS);
        long token = granted(client.acquire(request));
        timesOut(client.acquire(request));

        assertThat(server.count(MatrixRow.A3)).isOne();
        releases(client, "k", token);
    }

    @Test
    @Tag("slow")
    void aWaiterGetsAKeyWhoseLeaseHasEndedAndTheOldTokenIsNotCurrentAnyMore() {
        TicketingClient client = client();
        // Both requests are queued before the short lease starts.
        long first = take(client, "k");
        CompletableFuture<AcquireOutcome> brief = client.acquire(request("k", LONG_SECONDS, 1));
        server.awaitWaiters(1);
        CompletableFuture<AcquireOutcome> waiter = queue(client, "k");
        releases(client, "k", first);

        long token = granted(brief);
        long next = granted(waiter);

        assertThat(next).isGreaterThan(token);
        assertThat(server.count(MatrixRow.EXPIRY)).isOne();
        isNotCurrent(client, "k", token);
    }

    @Test
    void anExpiredKeyIsTakenOverByTheNextToAsk() {
        TicketingClient client = client();
        long token = take(client, "k");
        server.jump(Duration.ofSeconds(LONG_SECONDS));

        assertThat(take(client, "k")).isGreaterThan(token);
        assertThat(server.count(MatrixRow.A2)).isOne();
        isNotCurrent(client, "k", token);
    }

    @Test
    void anExpiredKeyThatNobodyTookIsStillReleased() {
        TicketingClient client = client();
        long token = take(client, "k");
        server.jump(Duration.ofSeconds(LONG_SECONDS));

        releases(client, "k", token);
    }

    @Test
    void aFullQueueOfAKeyIsBusy() {
        replaceServer(TestServer.start(new LockLimits(1, 10, 10, 10, 10)));
        TicketingClient client = client();
        take(client, "k");
        take(client, "l");
        var _ = queue(client, "k");

        isBusy(ask(client, "k", LONG_SECONDS));
        timesOut(ask(client, "k", 0));
        var _ = queue(client, "l");
    }

    @Test
    void fullQueuesInAllAreBusyForEveryKey() {
        replaceServer(TestServer.start(new LockLimits(10, 1, 10, 10, 10)));
        TicketingClient client = client();
        take(client, "k");
        take(client, "l");
        var _ = queue(client, "k");

        isBusy(ask(client, "l", LONG_SECONDS));
        take(client, "m");
    }

    @Test
    void aFullTableIsBusyForANewKeyWhateverTheWait() {
        replaceServer(TestServer.start(new LockLimits(10, 10, 1, 10, 10)));
        TicketingClient client = client();
        long token = take(client, "k");

        isBusy(ask(client, "l", 0));
        isBusy(ask(client, "l", LONG_SECONDS));
        var _ = queue(client, "k");
        assertThat(server.count(MatrixRow.A5)).isEqualTo(2);
        releases(client, "k", token);
    }
}
