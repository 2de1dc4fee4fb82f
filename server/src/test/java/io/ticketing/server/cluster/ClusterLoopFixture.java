package io.ticketing.server.cluster;

import io.netty.channel.Channel;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.util.concurrent.ImmediateEventExecutor;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.protocol.WireVersion;
import io.ticketing.server.auth.AcceptedTokens;
import io.ticketing.server.auth.Credential;
import io.ticketing.server.config.LockLimits;
import io.ticketing.server.frontend.ClientConnection;
import io.ticketing.server.frontend.ConnectionsByToken;
import io.ticketing.server.frontend.FrontEndContext;
import io.ticketing.server.frontend.ServerWire;
import io.ticketing.server.lock.Command;
import io.ticketing.server.lock.Effect;
import io.ticketing.server.lock.Requester;
import io.ticketing.server.loop.ConnectionInfo;
import io.ticketing.server.loop.FrontEndCounters;
import io.ticketing.server.loop.ManualLoopThread;
import io.ticketing.server.loop.NotServed;
import io.ticketing.server.loop.ReplySink;
import io.ticketing.server.net.RateLimitedLog;
import io.ticketing.server.replica.Decision;
import io.ticketing.server.replica.LogEntry;
import io.ticketing.server.replica.Replica;
import java.security.SecureRandom;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.slf4j.LoggerFactory;

/**
 * A fixture that runs the request loop of node 1 in virtual time. The test controls the Raft log, and the fixture
 * records the replies to one client.
 */
final class ClusterLoopFixture implements ReplySink {
    static final int SLOT = 1;
    static final long SECOND = 1_000_000_000L;
    private static final LockLimits LIMITS = new LockLimits(100_000, 100_000, 100_000, 100, 100);

    final ManualLoopThread thread = new ManualLoopThread();
    final Replica replica = new Replica();
    final ArrayDeque<Proposed> proposed = new ArrayDeque<>();
    final ArrayDeque<Consumer<Boolean>> leadershipQuestions = new ArrayDeque<>();
    final ClusterLoop loop;
    final List<String> receivedReplies = new ArrayList<>();
    final ConnectionInfo client;

    private long index;
    private long requests;

    ClusterLoopFixture() {
        this(Durability.EVERY_LEASE);
    }

    ClusterLoopFixture(Durability durability) {
        loop = new ClusterLoop(
                LIMITS, TokenFloor.NONE, ExpiryRule.AT_ONCE, durability, SLOT, replica, new Log(), thread, thread);
        client = loop.connect(new HostPort("127.0.0.1", 1), WireVersion.V0_4, this);
    }

    /** An entry that has been proposed but not yet committed. */
    record Proposed(LogEntry entry, Consumer<DecisionLog.Failure> failed) {
        List<Decision> decisions() {
            return ((LogEntry.Decisions) entry).decisions();
        }
    }

    /** Returns a fixture whose node is the leader and has no pending proposals. */
    static ClusterLoopFixture leading() {
        ClusterLoopFixture fixture = new ClusterLoopFixture();
        fixture.lead();
        return fixture;
    }

    /**
     * Returns a fixture whose node is a follower. Its leader has granted "a" to the owner id that the test's client
     * uses, with token 1, for 5 seconds.
     */
    static ClusterLoopFixture followingAGrant() {
        ClusterLoopFixture fixture = new ClusterLoopFixture();
        fixture.commit(new LogEntry.Takeover(0));
        fixture.commit(new LogEntry.Decisions(1, 1, List.of(new Decision.Granted(key("a"), 1, 7, 5 * SECOND, null))));
        return fixture;
    }

    /** Makes this node the leader, with no pending proposals. */
    void lead() {
        loop.leaderReady();
        takeOver();
        receivedReplies.clear();
    }

    static KeySet key(String name) {
        return KeySet.of(Key.of(name));
    }

    // ---- the log

    private final class Log implements DecisionLog {
        @Override
        public void propose(LogEntry entry, Consumer<Failure> failed) {
            proposed.add(new Proposed(entry, failed));
        }

        @Override
        public void confirmLeadership(Consumer<Boolean> answer) {
            leadershipQuestions.add(answer);
        }
    }

    /** Answers the node's question whether it still leads. */
    void confirmLeadership(boolean stillLeads) {
        leadershipQuestions.remove().accept(stillLeads);
        thread.runTasks();
    }

    /** Commits and applies the oldest proposal. */
    void commit() {
        commit(proposed.remove().entry());
    }

    /**
     * Commits and applies the two entries with which a new leader starts to serve: its takeover entry and the empty
     * entry that follows.
     */
    void takeOver() {
        commit();
        commit();
    }

    /** Commits and applies an entry from any node, and notifies the loop. */
    void commit(LogEntry entry) {
        Applied applied = apply(entry);
        notifyLoop(applied);
    }

    record Applied(LogEntry entry, long index, boolean counted) {}

    /** Applies an entry to the node's lock state without notifying the loop. */
    Applied apply(LogEntry entry) {
        long at = ++index;
        return new Applied(entry, at, replica.apply(entry, at, thread.getAsLong()));
    }

    void notifyLoop(Applied applied) {
        loop.applied(applied.entry(), applied.index(), applied.counted());
        loop.flush();
    }

    void commitAll() {
        while (!proposed.isEmpty()) {
            commit();
        }
    }

    /** Fails the oldest proposal with an unknown outcome. */
    LogEntry fail() {
        return fail(DecisionLog.Failure.IN_DOUBT);
    }

    /** Fails the oldest proposal in the given way. */
    LogEntry fail(DecisionLog.Failure failure) {
        Proposed one = proposed.remove();
        one.failed().accept(failure);
        thread.runTasks();
        return one.entry();
    }

    /** Returns the starts and ends of grants in the oldest pending proposal. */
    List<Decision> deciding() {
        return proposed.element().decisions();
    }

    // ---- the client

    /** Connects the channel as another client, whose bytes go through the server's real protocol handlers. */
    void serve(Channel channel, ServerWire wire) {
        FrontEndContext context = new FrontEndContext(
                loop,
                LockLimits.DEFAULT,
                () -> AcceptedTokens.OPEN,
                new ConnectionsByToken(loop),
                new SecureRandom(),
                new FrontEndCounters(),
                new DefaultChannelGroup(ImmediateEventExecutor.INSTANCE),
                new RateLimitedLog(LoggerFactory.getLogger(ClusterLoopFixture.class), thread));
        channel.pipeline().addLast(ClientConnection.open(context, wire, channel, Credential.NONE));
    }

    void acquire(String key, long waitSeconds, long leaseSeconds) {
        loop.apply(acquire(client, key, waitSeconds, leaseSeconds));
        loop.flush();
    }

    Command.Acquire acquire(ConnectionInfo by, String key, long waitSeconds, long leaseSeconds) {
        return new Command.Acquire(
                new Requester(by.number(), ++requests), key(key), 7, waitSeconds * SECOND, leaseSeconds * SECOND);
    }

    /**
     * Submits an acquire with a 5-second lease that may replace the client's grant from an earlier leader, as at a port
     * with {@code retry=reclaim}. It does not flush the loop.
     */
    void retry(ConnectionInfo by, String key) {
        loop.apply(new Command.Acquire(new Requester(by.number(), ++requests), key(key), 7, SECOND, 5 * SECOND, true));
    }

    void release(String key, long token) {
        loop.apply(new Command.Release(new Requester(client.number(), ++requests), key(key), token));
        loop.flush();
    }

    @Override
    public void reply(Effect.Reply reply) {
        String kind = reply.getClass().getSimpleName();
        receivedReplies.add(reply.requester().correlation() + " "
                + (reply instanceof Effect.Granted granted ? kind + " " + granted.fencingToken() : kind));
    }

    @Override
    public void notServed(Requester requester, boolean isAcquire, NotServed why) {
        String name = why instanceof NotServed.Moved moved
                ? "Moved " + moved.leaderSlot()
                : why.getClass().getSimpleName();
        receivedReplies.add(requester.correlation() + " " + name + (isAcquire ? "" : " R"));
    }

    @Override
    public void leaderChanged(int slot) {
        receivedReplies.add("leader " + slot);
    }

    @Override
    public void flush() {}
}
