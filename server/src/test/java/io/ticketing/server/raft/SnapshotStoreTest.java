package io.ticketing.server.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.IdentityFingerprint;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.protocol.WireVersion;
import io.ticketing.server.config.ClusterConfig;
import io.ticketing.server.config.ClusterConfigs;
import io.ticketing.server.config.ClusterNode;
import io.ticketing.server.replica.Decision;
import io.ticketing.server.replica.LogEntry;
import io.ticketing.server.replica.Replica;
import io.ticketing.testing.TestPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.apache.ratis.util.MD5FileUtil;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Tests restarting a node from the snapshot that it took when it stopped. Each test has a node of its own. */
@Tag("clusters")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SnapshotStoreTest {
    private static final Duration PATIENCE = Duration.ofSeconds(90);
    private static final int SIZE = 3;
    private static final Key KEY = Key.of("stock");

    @TempDir
    private static Path directory;

    private final AtomicInteger ready = new AtomicInteger(-1);
    private List<ClusterNode> nodes = List.of();

    @BeforeAll
    void grantAKeyAndStop() throws IOException {
        nodes = freeNodes();
        List<Replica> replicas = Stream.generate(Replica::new).limit(SIZE).toList();
        List<RaftNode> running = new ArrayList<>();
        for (int slot = 0; slot < SIZE; slot++) {
            running.add(start(slot, replicas.get(slot)));
        }
        try {
            grant(running, replicas);
        } finally {
            running.forEach(RaftNode::close);
        }
    }

    private static List<ClusterNode> freeNodes() {
        List<ClusterNode> nodes = new ArrayList<>();
        for (int slot = 0; slot < SIZE; slot++) {
            HostPort unused = new HostPort("127.0.0.1", 1 + slot);
            nodes.add(new ClusterNode(Map.of(WireVersion.V0_4, unused), TestPorts.next(), unused));
        }
        return nodes;
    }

    private ClusterConfig configOf(int slot) {
        IdentityFingerprint fingerprint = IdentityFingerprint.parse("ef".repeat(32));
        return ClusterConfigs.plain(slot, nodes, directory.resolve("node-" + slot), fingerprint);
    }

    private RaftNode start(int slot, Replica replica) throws IOException {
        return RaftNodeFactory.start(configOf(slot), replica, new RecordedEvents(slot), System::nanoTime);
    }

    /**
     * Proposes a grant to the current leader until all nodes have applied it. Duplicates are ignored, and on a busy
     * machine the leader may change.
     */
    private void grant(List<RaftNode> running, List<Replica> replicas) {
        await().atMost(PATIENCE).until(() -> {
            int leader = ready.get();
            if (leader >= 0) {
                running.get(leader).propose(next(leader, replicas.get(leader).progress()), _ -> {});
            }
            return replicas.stream().allMatch(replica -> replica.view(KEY).isPresent());
        });
    }

    private static LogEntry next(int leader, Replica.Progress progress) {
        Decision granted = new Decision.Granted(KeySet.of(KEY), 7, 1, 1_000_000_000_000L, null);
        return progress.leaderSlot() == leader
                ? new LogEntry.Decisions(progress.takeoverIndex(), 1, List.of(granted))
                : new LogEntry.Takeover(leader);
    }

    private Path snapshotOf(int slot) throws IOException {
        try (Stream<Path> files = Files.walk(configOf(slot).dataDirectory())) {
            return files.flatMap(file -> SnapshotFile.of(file).stream())
                    .max(Comparator.comparingLong(SnapshotFile::index))
                    .orElseThrow()
                    .path();
        }
    }

    /** A node without peers cannot learn that any entry is committed, so its state must come from the snapshot. */
    @Test
    void aLoneNodeLoadsItsSnapshotAndRecreatesAMissingDigest() throws IOException {
        Path digest = MD5FileUtil.getDigestFileForFile(snapshotOf(0).toFile()).toPath();
        String before = Files.readString(digest);
        Files.delete(digest);
        Replica replica = new Replica();

        try (RaftNode _ = start(0, replica)) {
            assertThat(replica.view(KEY)).isPresent();
            assertThat(replica.highestToken()).isEqualTo(7);
        }
        assertThat(digest).hasContent(before);
    }

    @Test
    void filesOfAnAbortedTransferAreDeleted() throws IOException {
        Path left =
                Files.createDirectories(NodeFiles.of(configOf(1)).directory().resolve("tmp/snapshot-1"));
        Files.copy(snapshotOf(1), left.resolve("half"));

        try (RaftNode _ = start(1, new Replica())) {
            assertThat(left).doesNotExist();
        }
    }

    @Test
    void aDamagedSnapshotIsReportedWithAdviceAndLeftUnchanged() throws IOException {
        Path snapshot = snapshotOf(2);
        byte[] bytes = Files.readAllBytes(snapshot);
        bytes[bytes.length / 2] ^= 1;
        Files.write(snapshot, bytes);

        assertThatThrownBy(() -> start(2, new Replica()))
                .isInstanceOf(IOException.class)
                .hasMessageStartingWith(snapshot + " cannot be read (")
                .hasMessageContaining("data directory away");
        assertThat(snapshot).hasBinaryContent(bytes);
    }

    /** Records which node accepts proposals, and ignores all other events. */
    private final class RecordedEvents implements RaftEventListener {
        private final int slot;

        RecordedEvents(int slot) {
            this.slot = slot;
        }

        @Override
        public void elected() {}

        @Override
        public void leaderReady() {
            ready.set(slot);
        }

        @Override
        public void notLeader() {}

        @Override
        public void leaderChanged(int slot) {}

        @Override
        public void applied(LogEntry entry, long index, boolean counted) {}

        @Override
        public void snapshotInstalled() {}

        @Override
        public CompletableFuture<Void> beforeTransfer() {
            return CompletableFuture.completedFuture(null);
        }

        @Override
        public void afterTransfer() {}

        @Override
        public void filesLost(String cause) {}

        @Override
        public void broken(String sentence) {}
    }
}
