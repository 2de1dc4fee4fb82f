package io.ticketing.server.cluster.sim;

import static io.ticketing.server.cluster.sim.SimScheduler.MICRO;
import static io.ticketing.server.cluster.sim.SimScheduler.MILLI;
import static io.ticketing.server.cluster.sim.SimScheduler.SECOND;

import io.ticketing.server.cluster.ClusterLoop;
import io.ticketing.server.cluster.DecisionLog;
import io.ticketing.server.cluster.Durability;
import io.ticketing.server.cluster.ExpiryRule;
import io.ticketing.server.cluster.TokenFloor;
import io.ticketing.server.config.LockLimits;
import io.ticketing.server.replica.LogEntry;
import io.ticketing.server.replica.Replica;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/** One process of a single server, with the real loop and consecutive tokens, on a disk that is sometimes slow. */
final class SimSingleServer implements DecisionLog {
    final SimThread thread;
    final ClusterLoop loop;
    final long startedNanos;

    private final SimScheduler scheduler;
    private final SimDisk disk;
    private final Replica replica;
    private final Map<Long, Long> loggedNanos = new HashMap<>();

    /** Whether a proposal has failed, which costs the same as a crash. */
    boolean hasFailed;

    SimSingleServer(SimScheduler scheduler, SimDisk disk, Durability durability) {
        this.scheduler = scheduler;
        this.disk = disk;
        this.startedNanos = scheduler.now();
        this.thread = new SimThread(scheduler, false);
        this.replica = disk.load(thread.getAsLong());
        this.loop = new ClusterLoop(
                LockLimits.DEFAULT, TokenFloor.NONE, ExpiryRule.LAZY, durability, 0, replica, this, thread, thread);
    }

    long horizonNanos() {
        return replica.copy().horizon().leaseNanos();
    }

    /** Returns the start of a lease that is being sent. A grant that waited for the log was made when it was committed. */
    long leaseStartNanos(long fencingToken) {
        return loggedNanos.getOrDefault(fencingToken, scheduler.now());
    }

    void start() {
        loop.execute(loop::leaderReady);
    }

    /** A kill can come before the flush, between the flush and its report, or after both. */
    @Override
    public void propose(LogEntry entry, Consumer<Failure> failed) {
        long flushNanos = scheduler.between(100 * MICRO, scheduler.chance(0.02) ? 3 * SECOND : 20 * MILLI);
        thread.later(flushNanos, () -> {
            boolean fails = scheduler.chance(0.000_5);
            if (!fails || scheduler.chance(0.5)) {
                long index = disk.append(entry);
                if (entry instanceof LogEntry.Decisions logged) {
                    logged.decisions().forEach(each -> loggedNanos.putIfAbsent(each.fencingToken(), scheduler.now()));
                }
                boolean counted = replica.apply(entry, index, thread.getAsLong());
                loop.execute(() -> loop.applied(entry, index, counted));
            }
            if (fails) {
                hasFailed = true;
                failed.accept(Failure.IN_DOUBT);
            }
            if (scheduler.chance(0.02)) {
                disk.takeSnapshot();
            }
        });
    }

    @Override
    public void confirmLeadership(Consumer<Boolean> answer) {
        answer.accept(true);
    }
}
