package io.ticketing.server.raft.rpc;

import java.lang.reflect.Field;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.ratis.server.DivisionProperties;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.util.AwaitForSignal;
import org.apache.ratis.util.LifeCycle;
import org.apache.ratis.util.MemoizedSupplier;
import org.apache.ratis.util.TimeDuration;
import org.jspecify.annotations.Nullable;

/**
 * Sets private fields of Ratis, to prevent stalls that its API offers no way around. See
 * {@code docs/adr/0038-private-fields-of-ratis-are-set.md}. All fields are looked up when a node starts, so that a changed
 * library fails then, and not in an election.
 */
public final class RatisRepairs {
    private static final String DIVISION = "impl.RaftServerImpl";
    private static final String APPENDER = "leader.LogAppenderBase";

    private static final Field STATE = field(DIVISION, "state", typeOf("impl.ServerState"));
    private static final Field ROLE = field(DIVISION, "role", typeOf("impl.RoleInfo"));
    private static final Field STEP_DOWN_WAIT = field(DIVISION, "leaderStepDownWaitTime", TimeDuration.class);
    private static final Field PROPERTIES = field(DIVISION, "divisionProperties", DivisionProperties.class);
    private static final Field IS_FIRST_ELECTION = field(DIVISION, "firstElectionSinceStartup", AtomicBoolean.class);
    private static final Field UPDATER = field("impl.ServerState", "stateMachineUpdater", MemoizedSupplier.class);
    private static final Field COMMIT_SIGNAL =
            field("impl.StateMachineUpdater", "awaitForSignal", AwaitForSignal.class);
    private static final Field ELECTION = field("impl.RoleInfo", "leaderElection", AtomicReference.class);
    private static final Field ELECTION_TIMER = field("impl.RoleInfo", "followerState", AtomicReference.class);
    private static final Field SKIPS_PRE_VOTE = field("impl.LeaderElection", "skipPreVote", boolean.class);
    private static final Field UNFINISHED_REQUESTS = field("impl.FollowerState", "outstandingOp", AtomicInteger.class);
    private static final Field ENTRY_SIGNAL = field(APPENDER, "eventAwaitForSignal", AwaitForSignal.class);
    private static final Field DAEMON = field(APPENDER, "daemon", typeOf("leader.LogAppenderDaemon"));
    private static final Field DAEMON_END = field("leader.LogAppenderDaemon", "closeFuture", CompletableFuture.class);

    private RatisRepairs() {}

    /**
     * Keeps the thread that applies entries from missing a commit, which would then wait for 100 ms. Call it once, after
     * the server has started.
     */
    public static void wakeOnEveryCommit(RaftServer.Division division) {
        Object updater = ((Supplier<?>) read(read(division, STATE), UPDATER)).get();
        AwaitForSignal replaced = (AwaitForSignal) read(updater, COMMIT_SIGNAL);
        write(updater, COMMIT_SIGNAL, new LastingSignal(updater));
        replaced.signal();
    }

    /**
     * Makes Ratis ask for its election timeouts each time, from the first election on. Call it before the server starts.
     *
     * <p>One setting of Ratis decides both which pause of the process deposes a leader, and how long a leader that has
     * lost its majority waits before it stands again. The setting turns off the first, so this method restores the second.
     */
    public static void takeTimeoutsFrom(RaftServer.Division division, DivisionProperties timing) {
        write(division, STEP_DOWN_WAIT, division.properties().maxRpcTimeout().multiply(2));
        write(division, PROPERTIES, timing);
        ((AtomicBoolean) read(division, IS_FIRST_ELECTION)).set(false);
    }

    /** Keeps an appender from missing an entry, which would then wait for the next heartbeat. Call it before its start. */
    static void wakeOnEveryEntry(LogAppender appender) {
        write(appender, ENTRY_SIGNAL, new LastingSignal(appender));
    }

    /**
     * Lets a leader step down without waiting for this appender's end. Ratis waits while it holds its monitor, which the
     * appender may need before it can end. The appender is still interrupted, and so sends nothing more.
     */
    static void stepDownWithoutWaitingFor(LogAppender appender) {
        write(read(appender, DAEMON), DAEMON_END, CompletableFuture.completedFuture(LifeCycle.State.CLOSED));
    }

    /**
     * Makes the running election begin each further round with a pre-vote. An early election or a leadership transfer
     * would otherwise skip it in every round, and a candidate that is cut off would raise its term each time.
     */
    static void preVoteFromTheNextRound(RaftServer.Division division) {
        Object election = ((AtomicReference<?>) read(read(division, ROLE), ELECTION)).get();
        if (election != null) {
            write(election, SKIPS_PRE_VOTE, false);
        }
    }

    /**
     * Returns the count of a follower's unfinished requests, or null if no election timer runs. The timer starts no
     * election while the count is above 0.
     */
    static @Nullable AtomicInteger unfinishedRequestsOf(RaftServer.Division division) {
        Object timer = ((AtomicReference<?>) read(read(division, ROLE), ELECTION_TIMER)).get();
        return timer == null ? null : (AtomicInteger) read(timer, UNFINISHED_REQUESTS);
    }

    private static Object read(Object owner, Field field) {
        try {
            return field.get(owner);
        } catch (IllegalAccessException failed) {
            throw new IllegalStateException("Ratis' field " + field.getName() + " cannot be read.", failed);
        }
    }

    private static void write(Object owner, Field field, Object value) {
        try {
            field.set(owner, value);
        } catch (IllegalAccessException failed) {
            throw new IllegalStateException("Ratis' field " + field.getName() + " cannot be set.", failed);
        }
    }

    private static Field field(String owner, String name, Class<?> type) {
        Field field = Stream.of(typeOf(owner).getDeclaredFields())
                .filter(each -> each.getName().equals(name) && each.getType() == type)
                .findFirst()
                .orElseThrow(() -> changed("field " + owner + "." + name + " of the type " + type.getSimpleName()));
        field.setAccessible(true);
        return field;
    }

    private static Class<?> typeOf(String name) {
        try {
            return Class.forName("org.apache.ratis.server." + name, false, RaftServer.class.getClassLoader());
        } catch (ClassNotFoundException _) {
            throw changed("class " + name);
        }
    }

    private static LinkageError changed(String missing) {
        return new LinkageError("This version of Ratis has no " + missing + ". Use the version that Ticketing ships.");
    }
}
