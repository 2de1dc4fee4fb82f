package io.ticketing.app.system.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.drills.cluster.LocalNode;
import io.ticketing.client.AcquireOutcome;
import io.ticketing.client.AcquireRequest;
import io.ticketing.client.NettyTicketingClient;
import io.ticketing.client.ReleaseOutcome;
import io.ticketing.client.ReleaseRequest;
import io.ticketing.history.Outcome;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the loss of a majority. The cluster must then serve no client and forget no lock. */
@Tag("failures")
final class LostNodesTest {
    private static final KeySet KEPT = KeySet.of(Key.of("kept"));
    private static final long ALONE_SECONDS = 2;

    @TempDir
    private Path directory;

    @ParameterizedTest
    @MethodSource("io.ticketing.app.system.faults.ChaosRun#rounds")
    void twoOfThreeNodesKilledAtOnceRecoverWithoutViolations(int round) throws Exception {
        try (ChaosRun chaos = ChaosRun.begin(directory, round)) {
            NettyTicketingClient client = chaos.patientClient();
            long kept = acquire(client, 0);
            int leader = chaos.leader();
            int other = (leader + round) % 3 == leader ? (leader + 1) % 3 : (leader + round) % 3;
            chaos.node(leader).kill();
            chaos.node(other).kill();
            chaos.awaitEnd(leader, other);

            long aloneFromNanos = System.nanoTime();
            TimeUnit.SECONDS.sleep(ALONE_SECONDS);
            long aloneToNanos = System.nanoTime();
            chaos.node(leader).start();
            chaos.node(other).start();
            chaos.awaitCaughtUp();
            chaos.awaitGrants();
            assertStillHeld(client, kept);
            assertThat(chaos.checkHistory().operations())
                    .anyMatch(each -> each.outcome() instanceof Outcome.Granted)
                    .as("one node of three has no majority")
                    .noneMatch(each -> each.callNanos() > aloneFromNanos
                            && each.returnNanos() < aloneToNanos
                            && each.outcome() instanceof Outcome.Granted);
        }
    }

    @ParameterizedTest
    @MethodSource("io.ticketing.app.system.faults.ChaosRun#rounds")
    void tokensKeepRisingAfterAllNodesStopOrDie(int round) throws Exception {
        try (ChaosRun chaos = ChaosRun.begin(directory, round)) {
            NettyTicketingClient client = chaos.patientClient();
            long kept = acquire(client, 0);
            IntStream.range(0, 3).mapToObj(chaos::node).forEach(LocalNode::stop);
            startAgain(chaos);
            assertStillHeld(client, kept);

            long keptAgain = acquire(client, 0);
            assertThat(keptAgain).isGreaterThan(kept);
            IntStream.range(0, 3).mapToObj(chaos::node).forEach(LocalNode::kill);
            startAgain(chaos);
            assertStillHeld(client, keptAgain);
            assertThat(acquire(client, 0)).isGreaterThan(keptAgain);
            chaos.checkHistory();
        }
    }

    private static void startAgain(ChaosRun chaos) throws Exception {
        chaos.awaitEnd(0, 1, 2);
        for (int slot = 0; slot < 3; slot++) {
            chaos.node(slot).start();
        }
        chaos.awaitCaughtUp();
        chaos.awaitGrants();
    }

    /** Asserts that the key "kept" is still held. Its lease is far longer than the test on every node's clock. */
    private static void assertStillHeld(NettyTicketingClient client, long token) {
        assertThat(client.acquire(new AcquireRequest(KEPT, 0, 200, 8)).join())
                .isInstanceOf(AcquireOutcome.TimedOut.class);
        assertThat(client.release(new ReleaseRequest(KEPT, token)).join()).isInstanceOf(ReleaseOutcome.Released.class);
    }

    private static long acquire(NettyTicketingClient client, int waitSeconds) {
        AcquireOutcome outcome =
                client.acquire(new AcquireRequest(KEPT, waitSeconds, 200, 7)).join();
        assertThat(outcome).isInstanceOf(AcquireOutcome.Granted.class);
        return ((AcquireOutcome.Granted) outcome).fencingToken();
    }
}
