package io.ticketing.benchmarks.recovery;

import io.ticketing.benchmarks.Loopback;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Three nodes that can be killed and started again. Closing their {@link Workspace} ends them. */
final class Cluster {
    private static final Duration PATIENCE = Duration.ofSeconds(90);
    private static final Duration POLL = Duration.ofMillis(50);

    private final Workspace workspace;
    private final Service service;
    private final IntFunction<Path> logs;
    private final Map<Integer, NodeProcess> nodes = new ConcurrentHashMap<>();

    private Cluster(Workspace workspace, Service service, IntFunction<Path> logs) {
        this.workspace = workspace;
        this.service = service;
        this.logs = logs;
    }

    /** Starts a new cluster, and returns when all nodes have caught up with a leader. */
    static Cluster found(Workspace workspace, Service service, IntFunction<Path> logs)
            throws IOException, InterruptedException {
        for (int slot = 0; slot < Service.SIZE; slot++) {
            Loopback.checkFree(List.of(service.raftAddress(slot), service.statusAddress(slot)));
        }
        Cluster cluster = new Cluster(workspace, service, logs);
        for (int slot = 0; slot < Service.SIZE; slot++) {
            var _ = cluster.start(slot);
        }
        cluster.awaitWhole();
        return cluster;
    }

    NodeProcess start(int slot) throws IOException {
        NodeProcess node = new NodeProcess(workspace, service, slot, logs.apply(slot), this::commitIndex);
        nodes.put(slot, node);
        return node;
    }

    NodeProcess node(int slot) {
        return Objects.requireNonNull(nodes.get(slot));
    }

    /** Kills the nodes at the same moment, so that none of them takes part in an election, and waits for their end. */
    void kill(int... slots) {
        IntStream.of(slots).forEach(slot -> node(slot).sendKill());
        IntStream.of(slots).forEach(slot -> node(slot).awaitEnd());
    }

    private long commitIndex() {
        return nodes.values().stream()
                .mapToLong(node -> node.status().commitIndex())
                .max()
                .orElse(0);
    }

    OptionalInt leader() {
        return IntStream.range(0, Service.SIZE)
                .filter(slot -> node(slot).status().leads())
                .findFirst();
    }

    /** Returns whether a node other than this one is still on its way back. */
    boolean isOtherReturning(int slot) {
        return IntStream.range(0, Service.SIZE)
                .anyMatch(other -> other != slot && !node(other).restart().isDone());
    }

    void awaitWhole() throws IOException, InterruptedException {
        await(
                "all nodes have caught up with a leader",
                () -> nodes.values().stream().allMatch(node -> node.restart().isDone()) && leader().isPresent());
    }

    /** Waits for the condition, and throws if that takes too long or a node exits by itself. */
    void await(String description, BooleanSupplier condition) throws IOException, InterruptedException {
        long endNanos = System.nanoTime() + PATIENCE.toNanos();
        while (!condition.getAsBoolean()) {
            checkAlive();
            if (System.nanoTime() - endNanos > 0) {
                throw new IOException("Waited " + PATIENCE.toSeconds() + " s in vain until " + description + ".");
            }
            Thread.sleep(POLL);
        }
        checkAlive();
    }

    void checkAlive() throws IOException {
        for (NodeProcess node : nodes.values()) {
            node.checkAlive();
        }
    }

    /** Waits until the cluster is whole and no key is stuck, so that the effects of all kills so far have been counted. */
    void awaitRecovered(Ledger ledger) throws IOException, InterruptedException {
        awaitWhole();
        long[] before = ledger.grants();
        await("every key has worked off its queue", () -> {
            long[] now = ledger.grants();
            return IntStream.range(0, now.length).allMatch(key -> now[key] - before[key] >= HoldingLoad.WORKERS);
        });
    }
}
