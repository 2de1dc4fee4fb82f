package io.ticketing.server;

import io.ticketing.server.loop.AbstractLockLoop;
import io.ticketing.server.loop.LoopWatchdog;
import io.ticketing.server.loop.LoopWatchdog.Verdict;
import io.ticketing.server.raft.RaftNode;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches the thread that handles locks, from a thread of its own. If that thread hangs, a leader gives up the lead. If it
 * stays hung or ends, the server fails. This class is thread-safe.
 */
final class LoopSupervisor implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LoopSupervisor.class);
    private static final int LOGGED_FRAMES = 12;

    private final AbstractLockLoop loop;
    private final Supplier<Optional<RaftNode>> log;
    private final boolean keepsLocks;
    private final LoopWatchdog watchdog;
    private volatile Verdict verdict = Verdict.RUNNING;
    private volatile boolean isClosed;

    LoopSupervisor(AbstractLockLoop loop, Supplier<Optional<RaftNode>> log, boolean keepsLocks) {
        this.loop = loop;
        this.log = log;
        this.keepsLocks = keepsLocks;
        this.watchdog = new LoopWatchdog(loop);
    }

    /** Starts the watching thread in advance, so that it needs no memory to notice that memory has run out. */
    void start() {
        loop.execute(() -> {
            Thread watched = Thread.currentThread();
            Thread.ofPlatform().daemon().name("ticketing-watchdog").start(() -> watch(watched));
        });
    }

    private void watch(Thread watched) {
        try {
            while (!watched.join(LoopWatchdog.CHECK_EVERY) && !isClosed) {
                check(watched);
            }
            // The thread ends by itself when Netty runs out of memory.
            if (!isClosed) {
                loop.ranOutOfMemory(null);
            }
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
        }
    }

    private void check(Thread watched) {
        try {
            Optional<RaftNode> node = log.get();
            Verdict before = verdict;
            verdict = watchdog.check(
                    Duration.ofNanos(node.map(open -> open.disk().flushNanos()).orElse(0L)));
            if (verdict != before) {
                report(watched);
            }
            // A hung follower can still win an election, so this is repeated.
            if (verdict != Verdict.RUNNING) {
                node.ifPresent(open -> open.giveUpLead("the thread that handles locks hangs"));
            }
        } catch (RejectedExecutionException | OutOfMemoryError ending) {
            // The next round notices whether the thread has ended.
        }
    }

    private void report(Thread watched) {
        switch (verdict) {
            case RUNNING -> LOG.info("The thread that handles locks runs again.");
            case HUNG ->
                LOG.error(
                        "The thread that handles locks has hung for {} s. The server exits unless it runs again within {} s. It is at {}",
                        LoopWatchdog.HUNG_AFTER.toSeconds(),
                        LoopWatchdog.LOST_AFTER.minus(LoopWatchdog.HUNG_AFTER).toSeconds(),
                        Stream.of(watched.getStackTrace())
                                .limit(LOGGED_FRAMES)
                                .map(StackTraceElement::toString)
                                .collect(Collectors.joining(", called by ")));
            case LOST ->
                loop.fail("The thread that handles locks has hung for " + LoopWatchdog.LOST_AFTER.toSeconds() + " s. "
                        + (keepsLocks
                                ? "Start the server again"
                                : "The locks were only in memory, so start the server again only after the longest lease of your clients has passed")
                        + ". Report the log's lines about that thread as a bug.");
        }
    }

    /** Returns whether it is useless to wait for the thread. */
    boolean isHung() {
        return verdict != Verdict.RUNNING;
    }

    @Override
    public void close() {
        isClosed = true;
    }
}
