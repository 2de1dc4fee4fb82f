package io.ticketing.server.raft.rpc;

import java.lang.reflect.Field;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.apache.ratis.server.DivisionProperties;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.util.AwaitForSignal;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.Nullable;

/**
 * Sets private fields of Ratis, to prevent stalls that its API offers no way around. See
 * {@code docs/adr/0038-private-fields-of-ratis-are-set.md}.
 */
public final class RatisRepairs {
    private RatisRepairs() {}

    /**
     * Keeps the thread that applies entries from missing a commit, which would then wait for 100 ms. Call it once, after
     * the server has started.
     */
    public static void wakeOnEveryCommit(RaftServer.Division division) {
        Object updater = ((Supplier<?>) read(read(division, "state"), "stateMachineUpdater")).get();
        AwaitForSignal replaced = (AwaitForSignal) read(updater, "awaitForSignal");
        write(updater, "awaitForSignal", new LastingSignal(updater));
        replaced.signal();
    }

    /**
     * Makes Ratis ask for its election timeouts each time, from the first election on. Call it before the server starts.
     *
     * <p>One setting of Ratis decides both which pause of the process deposes a leader, and how long a leader that has
     * lost its majority waits before it stands again. The setting turns off the first, so this method restores the second.
     */
    public static void takeTimeoutsFrom(RaftServer.Division division, DivisionProperties timing) {
        write(
                division,
                "leaderStepDownWaitTime",
                division.properties().maxRpcTimeout().multiply(2));
        write(division, "divisionProperties", timing);
        ((AtomicBoolean) read(division, "firstElectionSinceStartup")).set(false);
    }

    /** Keeps an appender from missing an entry, which would then wait for the next heartbeat. Call it before its start. */
    static void wakeOnEveryEntry(LogAppender appender) {
        write(appender, "eventAwaitForSignal", new LastingSignal(appender));
    }

    /**
     * Lets a leader step down without waiting for this appender's end. Ratis waits while it holds its monitor, which the
     * appender may need before it can end. The appender is still interrupted, and so sends nothing more.
     */
    static void stepDownWithoutWaitingFor(LogAppender appender) {
        write(read(appender, "daemon"), "closeFuture", CompletableFuture.completedFuture(LifeCycle.State.CLOSED));
    }

    /**
     * Makes the running election begin each further round with a pre-vote. An early election or a leadership transfer
     * would otherwise skip it in every round, and a candidate that is cut off would raise its term each time.
     */
    static void preVoteFromTheNextRound(RaftServer.Division division) {
        Object election = ((AtomicReference<?>) read(read(division, "role"), "leaderElection")).get();
        if (election != null) {
            write(election, "skipPreVote", false);
        }
    }

    /**
     * Returns the count of a follower's unfinished requests, or null if no election timer runs. The timer starts no
     * election while the count is above 0.
     */
    static @Nullable AtomicInteger unfinishedRequestsOf(RaftServer.Division division) {
        Object timer = ((AtomicReference<?>) read(read(division, "role"), "followerState")).get();
        return timer == null ? null : (AtomicInteger) read(timer, "outstandingOp");
    }

    private static Object read(Object owner, String name) {
        try {
            return fieldOf(owner, name).get(owner);
        } catch (ReflectiveOperationException failed) {
            throw new IllegalStateException("Ratis' field " + name + " cannot be read.", failed);
        }
    }

    private static void write(Object owner, String name, Object value) {
        try {
            fieldOf(owner, name).set(owner, value);
        } catch (ReflectiveOperationException failed) {
            throw new IllegalStateException("Ratis' field " + name + " cannot be set.", failed);
        }
    }

    private static Field fieldOf(Object owner, String name) throws NoSuchFieldException {
        for (Class<?> type = owner.getClass(); type != null; type = type.getSuperclass()) {
            for (Field field : type.getDeclaredFields()) {
                if (field.getName().equals(name)) {
                    field.setAccessible(true);
                    return field;
                }
            }
        }
        throw new NoSuchFieldException(name);
    }
}
