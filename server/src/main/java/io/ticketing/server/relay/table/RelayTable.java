package io.ticketing.server.relay.table;

import io.netty.util.collection.LongObjectHashMap;
import io.ticketing.observer.proto.ConnectionRefusal;
import io.ticketing.protocol.HostPort;
import io.ticketing.server.lock.LockState;
import io.ticketing.server.loop.ConnectionDirectory;
import io.ticketing.server.loop.FrontEndCounters;
import io.ticketing.server.loop.LockSource;
import io.ticketing.server.loop.LockWatcher;
import io.ticketing.server.loop.LoopThread;
import io.ticketing.server.loop.NettyLoopThread;
import io.ticketing.server.loop.RowCounts;
import io.ticketing.server.observer.StatisticsSource;
import io.ticketing.server.relay.Relay;
import io.ticketing.server.relay.RelayListener;
import io.ticketing.server.relay.RelayRoute;
import io.ticketing.server.relay.RelayedConnection;
import io.ticketing.server.relay.RelayedReply;
import io.ticketing.server.relay.RelayedRequest;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;

/**
 * The lock table as a relay sees it on the wire. It only listens, so an error in it cannot change a lock. Use it only
 * on the relay's thread.
 */
public final class RelayTable implements RelayListener {
    /** The interval at which the table looks for ended leases and for acquires without a reply. */
    static final long TICK_NANOS = 50_000_000L;

    private final LoopThread thread;
    private final LongSupplier nanoTime;
    private final long startedNanos;
    private final int maxRequests;
    private final SeenLocks locks = new SeenLocks();
    private final ConnectionDirectory directory = new ConnectionDirectory(locks::holdsAny);
    private final LongObjectHashMap<SeenConnection> connections = new LongObjectHashMap<>();
    private final List<Node> nodes;
    private final SeenLeader leader;
    private final NodeWatchers watchers;
    private final GrantInference grants;
    private final AcquireInference acquires;
    private int requests;

    RelayTable(int nodeCount, TableLimits limits, LoopThread thread, LongSupplier nanoTime) {
        this.thread = thread;
        this.nanoTime = nanoTime;
        this.startedNanos = nanoTime.getAsLong();
        this.maxRequests = limits.requests();
        this.leader = new SeenLeader(nodeCount, startedNanos, this::leaderChanged);
        this.watchers = new NodeWatchers(nodeCount, leader);
        this.grants = new GrantInference(locks, leader, watchers, limits.keys());
        this.acquires = new AcquireInference(locks, leader, grants, watchers);
        this.nodes = IntStream.range(0, nodeCount).mapToObj(Node::new).toList();
        nodes.forEach(node -> watchers.add(node.index, node.rows));
    }

    /**
     * Creates an empty table for a relay that has not been opened yet. Any thread may call this.
     *
     * @param nanoTime the relay's clock, which is never negative
     */
    public static RelayTable of(Relay relay, List<RelayRoute> routes, LongSupplier nanoTime) {
        int nodeCount = routes.stream().mapToInt(RelayRoute::node).max().orElseThrow() + 1;
        TableLimits limits = TableLimits.forHeap(Runtime.getRuntime().maxMemory());
        RelayTable table = new RelayTable(nodeCount, limits, new NettyLoopThread(relay.thread()), nanoTime);
        table.start();
        return table;
    }

    void start() {
        var _ = thread.schedule(this::tick, TICK_NANOS);
    }

    private void tick() {
        start();
        long nowNanos = nanoTime.getAsLong();
        acquires.advance(nowNanos);
        grants.advance(nowNanos);
    }

    /** Returns what an observer port needs to serve the table in a node's name. Any thread may call this. */
    StatisticsSource statisticsOf(int index) {
        Node node = nodes.get(index);
        return new StatisticsSource(
                node,
                node.counters,
                node.rows,
                figures -> leader.describe(index, figures, node.nowNanos()),
                startedNanos);
    }

    int nodeCount() {
        return nodes.size();
    }

    /** Returns the number of keys and requests that the table remembers. */
    int size() {
        return locks.entryCount() + requests;
    }

    @Override
    public void opened(RelayedConnection connection, long atNanos) {
        SeenConnection seen = new SeenConnection(connection, directory);
        connections.put(connection.id(), seen);
        nodes.get(seen.node).counters.accepted();
        watchers.onConnectionOpened(seen.info, atNanos);
        leader.reached(seen.node, atNanos);
    }

    @Override
    public void unreachable(int node, long atNanos) {
        // A node that still has connections is running, and may only have refused one connection too many.
        if (nodes.get(node).counters.openCount() == 0) {
            leader.unreachable(node, atNanos);
        }
    }

    @Override
    public void reachable(int node, long atNanos) {
        leader.reached(node, atNanos);
    }

    @Override
    public void refused(int node, HostPort client, ConnectionRefusal reason, long atNanos) {
        nodes.get(node).counters.refused(client.host(), reason, atNanos);
    }

    @Override
    public void requested(RelayedConnection connection, RelayedRequest request) {
        if (requests >= maxRequests) {
            // The request is shown when its reply arrives.
            return;
        }
        SeenConnection from = connections.get(connection.id());
        SeenRequest seen = track(request, from);
        from.unanswered.put(request.id(), seen);
        requests++;
        if (seen instanceof SeenAcquire acquire) {
            acquires.requested(acquire);
        } else if (seen instanceof SeenRelease release && from.node == leader.node()) {
            grants.announce(release, request.atNanos());
        }
    }

    private SeenRequest track(RelayedRequest request, SeenConnection from) {
        return switch (request) {
            case RelayedRequest.Acquire acquire -> acquires.track(acquire, from);
            case RelayedRequest.Release release -> grants.track(release, from);
        };
    }

    private SeenRequest take(RelayedRequest request, SeenConnection from) {
        SeenRequest seen = from.unanswered.remove(request.id());
        if (seen == null) {
            return track(request, from);
        }
        requests--;
        return seen;
    }

    @Override
    public void replied(RelayedConnection connection, RelayedReply reply) {
        SeenConnection from = connections.get(connection.id());
        switch (reply) {
            case RelayedReply.Answer answer
            when answer.outcome() == RelayedReply.Outcome.INDETERMINATE ->
                inDoubt(take(answer.request(), from), answer.atNanos());
            case RelayedReply.Answer answer -> answered(answer, from);
            case RelayedReply.Redirect redirect ->
                declined(redirect.request(), from, redirect.leader(), reply.atNanos());
            case RelayedReply.Unavailable unavailable ->
                declined(unavailable.request(), from, SeenLeader.UNKNOWN, reply.atNanos());
            case RelayedReply.LeaderChange change -> leader.claimed(from.node, change.leader(), reply.atNanos());
        }
    }

    private void answered(RelayedReply.Answer answer, SeenConnection from) {
        // Even a deposed leader may answer "busy".
        if (answer.outcome() != RelayedReply.Outcome.BUSY) {
            leader.served(from.node, answer.request().atNanos(), answer.atNanos());
        }
        switch (take(answer.request(), from)) {
            case SeenAcquire acquire -> acquires.answered(acquire, answer);
            case SeenRelease release -> grants.answered(release, answer);
        }
    }

    private void inDoubt(SeenRequest request, long nowNanos) {
        switch (request) {
            case SeenAcquire acquire -> acquires.declined(acquire, nowNanos);
            case SeenRelease release -> grants.lost(release);
        }
    }

    private void declined(Optional<RelayedRequest> request, SeenConnection from, int namedLeader, long nowNanos) {
        leader.claimed(from.node, namedLeader, nowNanos);
        if (request.isPresent()) {
            switch (take(request.get(), from)) {
                case SeenAcquire acquire -> acquires.declined(acquire, nowNanos);
                case SeenRelease release -> grants.declined(release);
            }
        }
    }

    /** Empties the queues, which end with their leader, and keeps the holders. */
    private void leaderChanged(long nowNanos) {
        for (SeenConnection connection : connections.values()) {
            for (SeenRequest request : connection.unanswered.values()) {
                if (request instanceof SeenAcquire acquire && acquire.isContending) {
                    acquires.suspend(acquire, nowNanos);
                }
            }
        }
        locks.inheritGrants(nowNanos);
        watchers.onStateReplaced(locks, nowNanos);
    }

    @Override
    public void closed(RelayedConnection connection, long atNanos) {
        SeenConnection closed = connections.remove(connection.id());
        for (SeenRequest request : closed.unanswered.values()) {
            switch (request) {
                case SeenAcquire acquire -> acquires.dropped(acquire, atNanos);
                case SeenRelease release -> unanswered(release);
            }
        }
        requests -= closed.unanswered.size();
        nodes.get(closed.node).counters.closed();
        directory.close(closed.info);
        watchers.onConnectionClosed(closed.info, atNanos);
    }

    /** Only a release that was sent to the leader is announced before its reply, and only the leader carries it out. */
    private void unanswered(SeenRelease release) {
        if (release.isAnnounced) {
            grants.lost(release);
        } else {
            grants.declined(release);
        }
    }

    /** The table as one node's observer ports see it. */
    private final class Node implements LockSource {
        final int index;
        final FrontEndCounters counters = new FrontEndCounters();
        final RowCounts rows = new RowCounts();

        Node(int index) {
            this.index = index;
        }

        @Override
        public void execute(Runnable task) {
            thread.execute(task);
        }

        @Override
        public LockState state() {
            return locks;
        }

        @Override
        public ConnectionDirectory connections() {
            return directory;
        }

        /** Also reports the open connections, because the observer ports open after the relay's client ports. */
        @Override
        public void watch(LockWatcher watcher) {
            watchers.add(index, watcher);
            connections.values().forEach(open -> watcher.onConnectionOpened(open.info, nowNanos()));
        }

        @Override
        public long nowNanos() {
            return nanoTime.getAsLong();
        }
    }
}
