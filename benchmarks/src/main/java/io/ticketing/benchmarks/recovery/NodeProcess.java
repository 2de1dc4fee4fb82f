package io.ticketing.benchmarks.recovery;

import io.ticketing.benchmarks.LaunchedNodes;
import io.ticketing.benchmarks.Loopback;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/** One life of a node, from the start of its launcher until it is killed. This class is thread-safe. */
final class NodeProcess {
    private static final Duration POLL = Duration.ofMillis(10);
    private static final int LOG_LINES = 15;

    private final long startNanos = System.nanoTime();
    private final CompletableFuture<Restart> restart = new CompletableFuture<>();
    private final Process process;
    private final Path log;
    private volatile Service.Watch watch = () -> NodeStatus.SILENT;
    private volatile boolean isKilled;

    /**
     * Starts the node, and times its return on another thread.
     *
     * @param commitIndex supplies the highest index that any node of the cluster has committed
     */
    NodeProcess(Workspace workspace, Service service, int slot, Path log, LongSupplier commitIndex) throws IOException {
        this.log = log;
        process = workspace.start(service.node(slot)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile())));
        Thread.ofPlatform().daemon().name("node-" + slot).start(() -> follow(service, slot, commitIndex));
    }

    private void follow(Service service, int slot, LongSupplier commitIndex) {
        double portSeconds = secondsUntil(() -> Loopback.accepts(service.raftAddress(slot)));
        // An observer that came too early would wait out its back-off, and so be late.
        var _ = secondsUntil(() -> Loopback.accepts(service.statusAddress(slot)));
        try (Service.Watch opened = service.watch(slot)) {
            watch = opened;
            double followsSeconds = secondsUntil(() -> status().hasLeader());
            long goal = commitIndex.getAsLong();
            double caughtUpSeconds = secondsUntil(() -> status().appliedIndex() >= goal);
            restart.complete(new Restart(portSeconds, followsSeconds, caughtUpSeconds, !process.isAlive()));
            awaitEnd();
        }
    }

    /** Returns the seconds from the start until the condition holds or the process has ended. */
    private double secondsUntil(BooleanSupplier condition) {
        while (process.isAlive() && !condition.getAsBoolean()) {
            LockSupport.parkNanos(POLL.toNanos());
        }
        return secondsAt(System.nanoTime());
    }

    double secondsAt(long nanos) {
        return (nanos - startNanos) / 1e9;
    }

    NodeStatus status() {
        return process.isAlive() ? watch.status() : NodeStatus.SILENT;
    }

    /** Returns a future that completes when the node has caught up or has ended. */
    CompletableFuture<Restart> restart() {
        return restart;
    }

    Optional<String> cacheOption() {
        return LaunchedNodes.cacheOptionOf(process);
    }

    /** Sends SIGKILL. A launcher has replaced itself with the node, so this reaches the node. */
    void sendKill() {
        isKilled = true;
        process.toHandle().destroyForcibly();
    }

    void awaitEnd() {
        process.onExit().join();
    }

    /** Throws if the node has exited by itself. The message quotes its log, which is about to be deleted. */
    void checkAlive() throws IOException {
        if (!isKilled && !process.isAlive()) {
            List<String> lines = Files.readAllLines(log);
            throw new IOException("A node exited with code " + process.exitValue() + ". Its last lines were:\n"
                    + String.join("\n", lines.subList(Math.max(0, lines.size() - LOG_LINES), lines.size())));
        }
    }
}
