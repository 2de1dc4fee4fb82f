package io.ticketing.app.drills.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.drills.faults.Fault;
import io.ticketing.app.drills.results.DrillPlan;
import io.ticketing.client.AcquireOutcome;
import io.ticketing.client.AcquireRequest;
import io.ticketing.client.ConnectionState;
import io.ticketing.client.ReleaseOutcome;
import io.ticketing.client.ReleaseRequest;
import io.ticketing.client.TicketingClient;
import io.ticketing.client.WireTap;
import io.ticketing.history.Operation;
import io.ticketing.history.Request;
import io.ticketing.problem.Problem;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class LoadTest {
    private static final DrillPlan ONE_WORKER = DrillPlan.of(Fault.SIGKILL, 1, 8, 1);

    /**
     * Loses the reply to the first acquire of a key with this prefix, and refuses the next two. All other requests wait
     * until the test ends.
     */
    private static final class LosesAReply implements TicketingClient {
        private final String prefix;
        private final AtomicInteger attempts = new AtomicInteger();
        private final CountDownLatch threeAttempts = new CountDownLatch(3);
        private final CompletableFuture<AcquireOutcome> atTheEnd = new CompletableFuture<>();

        LosesAReply(String prefix) {
            this.prefix = prefix;
        }

        @Override
        public CompletableFuture<AcquireOutcome> acquire(AcquireRequest request, WireTap tap) {
            if (!request.keys().first().toString().startsWith(prefix) || attempts.incrementAndGet() > 3) {
                return atTheEnd;
            }
            threeAttempts.countDown();
            return CompletableFuture.completedFuture(
                    attempts.get() == 1
                            ? new AcquireOutcome.Unknown(Problem.verbatim("The connection was lost."))
                            : new AcquireOutcome.TimedOut());
        }

        @Override
        public CompletableFuture<ReleaseOutcome> release(ReleaseRequest request, WireTap tap) {
            throw new AssertionError("Nothing was granted.");
        }

        @Override
        public ConnectionState connection() {
            return new ConnectionState.Closed();
        }

        @Override
        public void close() {
            atTheEnd.complete(new AcquireOutcome.TimedOut());
        }
    }

    private static List<Request> firstAttempts(DrillPlan plan) throws InterruptedException {
        return firstAttempts(plan, 0, "drill-t");
    }

    private static List<Request> firstAttempts(DrillPlan plan, int worker, String prefix) throws InterruptedException {
        LosesAReply cluster = new LosesAReply(prefix);
        Load load = new Load(plan, cluster, new Random(1), "t", _ -> {});
        try (load;
                cluster) {
            load.start();
            cluster.threeAttempts.await();
        }
        return load.history().operations().stream()
                .filter(operation -> operation.client().equals("worker " + worker))
                .map(Operation::request)
                .limit(3)
                .toList();
    }

    @Test
    void aWorkerThatRetriesRepeatsOwnerAndKeyUntilItIsAnsweredAndRecordsEachAttempt() throws InterruptedException {
        List<Request> attempts = firstAttempts(ONE_WORKER.withRetries());

        assertThat(attempts.get(1)).isEqualTo(attempts.get(0));
        assertThat(attempts.get(2)).isNotEqualTo(attempts.get(0));
    }

    @Test
    void aWorkerOnFreshKeysNeverRetriesSoThatItsOwnLostGrantIsNoOutage() throws InterruptedException {
        assertThat(firstAttempts(ONE_WORKER.withRetries(), 1, Load.FRESH_KEYS + "t1-"))
                .extracting(Request::keys)
                .hasSize(3)
                .doesNotHaveDuplicates();
    }

    @Test
    void aWorkerWithoutRetriesMovesOnToItsNextKey() throws InterruptedException {
        assertThat(firstAttempts(ONE_WORKER))
                .extracting(Request::keys)
                .hasSize(3)
                .doesNotHaveDuplicates();
    }
}
