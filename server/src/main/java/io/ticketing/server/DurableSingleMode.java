package io.ticketing.server;

import io.ticketing.server.check.PortsCheck;
import io.ticketing.server.config.ClusterConfig;
import io.ticketing.server.config.ServerConfig;
import io.ticketing.server.loop.AbstractLockLoop;
import io.ticketing.server.loop.Clocks;
import io.ticketing.server.loop.LoopThread;
import io.ticketing.server.net.TransientStartException;
import io.ticketing.server.observer.RaftStatusSource;
import io.ticketing.server.raft.RaftNode;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/**
 * Runs a single server that stores its locks in a Raft log with one member. See
 * {@code docs/adr/0022-a-single-server-uses-the-clusters-log.md}.
 */
final class DurableSingleMode extends SingleMode {
    private final LoggedLocks locks;
    private final PortsCheck ports;

    DurableSingleMode(ClusterConfig log, ServerConfig config, LoopThread thread, Clocks clocks) {
        this.locks = new LoggedLocks(log, config.limits(), thread, clocks);
        this.ports = new PortsCheck(config);
    }

    @Override
    public AbstractLockLoop loop() {
        return locks.loop();
    }

    @Override
    public RaftStatusSource facts() {
        return figures -> {
            super.facts().describe(figures);
            figures.setUncommittedMillis(
                    TimeUnit.NANOSECONDS.toMillis(locks.loop().uncommittedNanos()));
            figures.setGraceMillis(Math.ceilDiv(locks.loop().graceNanos(), 1_000_000));
            locks.log().ifPresent(log -> figures.setDisk(log.disk().figures()));
        };
    }

    @Override
    public Optional<RaftNode> log() {
        return locks.log().filter(RaftNode::isOpen);
    }

    /**
     * Waits until the locks are restored, so that no observer sees an empty lock table and no client is told to look
     * for a leader.
     */
    @Override
    public void beforePortsOpen() throws IOException {
        // A start that cannot have its ports must not claim a directory for them, which a later start would then
        // choose.
        ports.requireClientAndObserverPorts();
        locks.lockDirectory();
        locks.open();
        Optional<String> failure = locks.broken()
                .thenApply(Optional::of)
                .applyToEither(locks.firstLeadership().thenApply(_ -> Optional.<String>empty()), first -> first)
                .toCompletableFuture()
                .join();
        if (failure.isPresent()) {
            throw new TransientStartException(failure.get(), null);
        }
    }

    @Override
    public void prepareToStop() {
        locks.prepareToStop();
    }

    @Override
    public void close() {
        locks.close();
    }

    @Override
    public CompletionStage<String> broken() {
        return locks.broken();
    }

    @Override
    public boolean isUnsafeToRestart() {
        return locks.isUnsafeToRestart();
    }
}
