package io.ticketing.server.clustering;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.client.AcquireOutcome;
import io.ticketing.client.AcquireRequest;
import io.ticketing.client.TicketingClient;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.protocol.WireVersion;
import io.ticketing.server.LiveFiles;
import io.ticketing.testing.FaultyProxy;
import io.ticketing.testing.Transfer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a follower that is far behind and has a slow link, while the leader needs that follower for a majority. */
@Tag("failures")
final class SlowLinkTest {
    private static final int LEADER = 0;
    private static final int BEHIND = 2;
    /** This is 4 Mbit/s, the minimum that the manual requires. */
    private static final int BYTES_PER_SECOND = 500_000;

    private static final int KEYS = 30_000;
    private static final int KEY_BYTES = 128;
    /** Leases are longer than the test, so that none expires. */
    private static final int LEASE_SECONDS = 3_600;

    @TempDir
    private Path directory;

    private TestCluster cluster;
    private FaultyProxy link;

    @BeforeEach
    void stopTheNodeThatFallsBehind() throws IOException {
        cluster = TestCluster.start(directory);
        cluster.awaitAgreement();
        cluster.stop(BEHIND);
        Transfer slow = Transfer.limited(BYTES_PER_SECOND);
        link = FaultyProxy.to(cluster.raftAddress(BEHIND), slow, slow);
        cluster.reachVia(BEHIND, link.address());
    }

    @AfterEach
    void stopThem() throws IOException {
        cluster.close();
        link.close();
    }

    @Test
    void itCatchesUpFromTheLog() {
        holdKeys();

        assertCatchesUp(true);
    }

    @Test
    void itCatchesUpFromASnapshot() {
        holdKeys();
        // A new term starts a new Raft log segment. When a node stops, it purges the old segment if enough entries
        // follow that segment.
        cluster.stopAll();
        List.of(0, 1).forEach(cluster::start);
        hold(KEYS, KEYS + 2_100, 1);

        assertCatchesUp(false);
    }

    /**
     * Acquires a few megabytes of maximum-length keys, in so few Raft entries that stopping a node does not purge its
     * log.
     */
    private void holdKeys() {
        hold(0, KEYS, 1_000);
    }

    private void hold(int first, int end, int keysAtOnce) {
        try (TicketingClient client = cluster.client(WireVersion.V0_3)) {
            for (int from = first; from < end; from += keysAtOnce) {
                List<CompletableFuture<AcquireOutcome>> outcomes = IntStream.range(from, from + keysAtOnce)
                        .mapToObj(i -> KeySet.of(Key.of(keyOf(i))))
                        .map(keys -> client.acquire(new AcquireRequest(keys, 60, LEASE_SECONDS, 1)))
                        .toList();
                assertThat(outcomes).allMatch(outcome -> outcome.join() instanceof AcquireOutcome.Granted);
            }
        }
    }

    private static String keyOf(int number) {
        return ("%0" + KEY_BYTES + "d").formatted(number);
    }

    private void assertCatchesUp(boolean fromLog) {
        cluster.awaitAgreement();
        cluster.stopAll();
        cluster.start(LEADER);
        assertThat(hasFirstEntry(LEADER)).isEqualTo(fromLog);
        cluster.start(BEHIND);

        cluster.awaitLeader();
        cluster.acquire("after");
        cluster.awaitAgreement();

        assertThat(cluster.holder(BEHIND, keyOf(KEYS - 1))).isPresent();
    }

    private boolean hasFirstEntry(int slot) {
        return !LiveFiles.find(cluster.dataOf(slot), "log_(0-\\d+|inprogress_0)")
                .isEmpty();
    }
}
