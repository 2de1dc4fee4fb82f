package io.ticketing.app.drills.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.client.AcquireOutcome;
import io.ticketing.client.AcquireRequest;
import io.ticketing.client.ConnectionState;
import io.ticketing.client.ReleaseOutcome;
import io.ticketing.client.ReleaseRequest;
import io.ticketing.client.TicketingClient;
import io.ticketing.client.WireTap;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class QueueProbeTest {
    private static final List<String> ALL = List.of("owner 1", "owner 2", "owner 3", "owner 4", "owner 5");

    private final OneKey server = new OneKey();
    private final QueueProbe probe = new QueueProbe(server, Duration.ZERO, "", new Random(1));

    /** A fake for one key that serves the last waiter first, so that the order changes. */
    private static final class OneKey implements TicketingClient {
        private final Deque<CompletableFuture<AcquireOutcome>> waiting = new ArrayDeque<>();
        private long token;

        @Override
        public CompletableFuture<AcquireOutcome> acquire(AcquireRequest request, WireTap tap) {
            CompletableFuture<AcquireOutcome> outcome = new CompletableFuture<>();
            waiting.addLast(outcome);
            if (token == 0) {
                grantToNextWaiter();
            }
            return outcome;
        }

        @Override
        public CompletableFuture<ReleaseOutcome> release(ReleaseRequest request, WireTap tap) {
            if (request.fencingToken() != token) {
                return CompletableFuture.completedFuture(new ReleaseOutcome.NotCurrent());
            }
            grantToNextWaiter();
            return CompletableFuture.completedFuture(new ReleaseOutcome.Released());
        }

        void grantToNextWaiter() {
            token++;
            if (!waiting.isEmpty()) {
                waiting.removeLast().complete(new AcquireOutcome.Granted(token));
            }
        }

        @Override
        public ConnectionState connection() {
            return new ConnectionState.Closed();
        }

        @Override
        public void close() {}
    }

    @BeforeEach
    void queueUp() throws InterruptedException {
        probe.queueUp();
    }

    @Test
    void reportsTheOrderInWhichTheWaitersWereGranted() {
        assertThat(probe.serve()).isEqualTo(new QueueProbe.Order(ALL, ALL.reversed()));
    }

    @Test
    void reportsNoOrderIfTheQueueWasServedBeforeTheRelease() {
        server.grantToNextWaiter();

        assertThat(probe.serve()).isEqualTo(new QueueProbe.Order(ALL, List.of()));
    }
}
