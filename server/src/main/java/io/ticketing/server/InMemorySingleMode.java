package io.ticketing.server;

import io.ticketing.server.cluster.TokenFloor;
import io.ticketing.server.config.LockLimits;
import io.ticketing.server.loop.AbstractLockLoop;
import io.ticketing.server.loop.Clocks;
import io.ticketing.server.loop.LoopThread;
import io.ticketing.server.raft.RaftNode;
import io.ticketing.server.single.InMemoryLockLoop;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Runs a single server that keeps its locks in memory and loses them when it stops. */
final class InMemorySingleMode extends SingleMode {
    private final InMemoryLockLoop loop;

    InMemorySingleMode(LockLimits limits, TokenFloor floor, LoopThread thread, Clocks clocks) {
        this.loop = new InMemoryLockLoop(limits, floor.above(0), thread, clocks.nanoTime());
    }

    @Override
    public AbstractLockLoop loop() {
        return loop;
    }

    @Override
    public Optional<RaftNode> log() {
        return Optional.empty();
    }

    @Override
    public void beforePortsOpen() {
        loop.execute(loop::start);
    }

    @Override
    public void prepareToStop() {}

    @Override
    public void close() {}

    @Override
    public CompletionStage<String> broken() {
        return loop.broken();
    }
}
