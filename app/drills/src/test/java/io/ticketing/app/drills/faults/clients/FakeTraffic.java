package io.ticketing.app.drills.faults.clients;

import io.ticketing.app.drills.faults.clients.ClientActivity.Client;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.protocol.WireVersion;
import io.ticketing.server.relay.RelayedConnection;
import io.ticketing.server.relay.RelayedReply;
import io.ticketing.server.relay.RelayedRequest;
import io.ticketing.server.relay.ReplyGate;
import io.ticketing.server.relay.ReplyGate.Refusal;
import io.ticketing.testing.VirtualClock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Plays a relay and a machine in virtual time. A connection's client port is its pid, and 0 means an unknown process. */
public final class FakeTraffic implements Machine {

    final ClientTraffic traffic;
    final Set<Long> paused = new HashSet<>();
    final Set<Long> foreign = new HashSet<>();
    final Set<Long> ended = new HashSet<>();
    final List<RelayedConnection> cut = new ArrayList<>();
    final List<RelayedConnection> lookedUp = new ArrayList<>();
    int failingLookups;
    /** The node to which new connections lead. */
    int node;

    private final VirtualClock clock = new VirtualClock(0);
    private final Map<Integer, List<Long>> ancestors = new HashMap<>();
    private long lastId;

    public FakeTraffic() {
        this(ActivityLedger.MAX_RECENT);
    }

    /** Creates a relay that keeps only this many waits and holds. */
    public FakeTraffic(int maxRecent) {
        traffic = new ClientTraffic(this, maxRecent);
    }

    /** Returns the key set whose keys are separated by spaces. */
    static KeySet keys(String text) {
        return KeySet.sorted(Stream.of(text.split(" ", -1)).map(Key::of).toList());
    }

    public ClientControl control() {
        return traffic;
    }

    public void pass(Duration time) {
        clock.advance(time.toNanos());
    }

    public void forbidPausing(long... pids) {
        Arrays.stream(pids).forEach(foreign::add);
    }

    void passMillis(long millis) {
        pass(Duration.ofMillis(millis));
    }

    public RelayedConnection connect(int pid) {
        RelayedConnection connection = open(pid);
        pass(Duration.ZERO);
        return connection;
    }

    /** Connects a process that has these ancestors, the parent first. */
    public RelayedConnection connectBelow(int pid, long... lineage) {
        fork(pid, lineage);
        return connect(pid);
    }

    void fork(int pid, long... lineage) {
        ancestors.put(pid, Arrays.stream(lineage).boxed().toList());
    }

    /** Closes the connection and ends its process. */
    public void exit(RelayedConnection connection) {
        ended.add((long) connection.client().port());
        close(connection);
    }

    /** Opens a connection whose process is looked up only when time passes. */
    RelayedConnection open(int pid) {
        HostPort address = new HostPort("127.0.0.1", pid);
        RelayedConnection connection = new RelayedConnection(++lastId, node, address, address, WireVersion.V0_3);
        traffic.opened(connection, clock.nanos());
        return connection;
    }

    /** Acquires the key with a wait of 10 s and a lease of 3 s, and lets the node grant it unless a fault refuses it. */
    public ReplyGate.Verdict grant(RelayedConnection connection, String key, long token) {
        return grant(connection, key, token, 10, 3);
    }

    public ReplyGate.Verdict grant(
            RelayedConnection connection, String key, long token, int waitSeconds, int leaseSeconds) {
        RelayedRequest request =
                new RelayedRequest.Acquire(++lastId, keys(key), 1, waitSeconds, leaseSeconds, clock.nanos());
        return exchange(connection, request, RelayedReply.Outcome.GRANTED, token);
    }

    public ReplyGate.Verdict release(RelayedConnection connection, String key, long token) {
        RelayedRequest request = new RelayedRequest.Release(++lastId, keys(key), token, clock.nanos());
        return exchange(connection, request, RelayedReply.Outcome.RELEASED, token);
    }

    /** Queues an acquire, releases the key, and grants it to that acquire. */
    void handOver(RelayedConnection connection, String key, long token, long nextToken) {
        RelayedRequest request = new RelayedRequest.Acquire(++lastId, keys(key), 1, 5, 3, clock.nanos());
        traffic.requested(connection, request);
        release(connection, key, token);
        traffic.decide(
                connection, new RelayedReply.Answer(request, RelayedReply.Outcome.GRANTED, nextToken, clock.nanos()));
    }

    void refuseRelease(RelayedConnection connection, String key, long token) {
        RelayedRequest request = new RelayedRequest.Release(++lastId, keys(key), token, clock.nanos());
        exchange(connection, request, RelayedReply.Outcome.NOT_CURRENT, token);
    }

    Client client(int id) {
        return traffic.activity().client(id).orElseThrow();
    }

    ClientExperience experience(int client) {
        return client(client).experience();
    }

    private ReplyGate.Verdict exchange(
            RelayedConnection connection, RelayedRequest request, RelayedReply.Outcome outcome, long token) {
        if (request instanceof RelayedRequest.Acquire acquire
                && traffic.screen(connection, acquire).isPresent()) {
            return ReplyGate.PASS;
        }
        traffic.requested(connection, request);
        return traffic.decide(connection, new RelayedReply.Answer(request, outcome, token, clock.nanos()));
    }

    void answer(RelayedConnection connection, RelayedReply.Outcome outcome) {
        exchange(
                connection,
                new RelayedRequest.Acquire(++lastId, KeySet.of(Key.of("k")), 1, 10, 3, clock.nanos()),
                outcome,
                0);
    }

    /** Sends an acquire that gets no reply from a node. */
    public void acquire(RelayedConnection connection, String key) {
        acquire(connection, key, 10);
    }

    Optional<Refusal> acquire(RelayedConnection connection, String key, int waitSeconds) {
        RelayedRequest.Acquire acquire =
                new RelayedRequest.Acquire(++lastId, keys(key), 1, waitSeconds, 3, clock.nanos());
        Optional<Refusal> refusal = traffic.screen(connection, acquire);
        if (refusal.isEmpty()) {
            traffic.requested(connection, acquire);
        }
        return refusal;
    }

    void close(RelayedConnection connection) {
        traffic.closed(connection, clock.nanos());
    }

    @Override
    public long nanos() {
        return clock.nanos();
    }

    @Override
    public void schedule(Duration delay, Runnable task) {
        clock.after(delay.toNanos(), task);
    }

    @Override
    public void identify(List<RelayedConnection> connections, Consumer<Map<RelayedConnection, ClientProcess>> found) {
        lookedUp.addAll(connections);
        Map<RelayedConnection, ClientProcess> processes = new HashMap<>();
        for (RelayedConnection connection : connections) {
            int pid = failingLookups-- > 0 ? 0 : connection.client().port();
            if (pid != 0) {
                processes.put(connection, new ClientProcess(pid, "bank", ancestors.getOrDefault(pid, List.of())));
            }
        }
        schedule(Duration.ZERO, () -> found.accept(processes));
    }

    @Override
    public boolean isAlive(long pid) {
        return !ended.contains(pid);
    }

    @Override
    public List<Long> descendants(long pid, Set<Long> spared) {
        return ancestors.keySet().stream()
                .filter(other -> ancestors.get(other).contains(pid))
                .map(Integer::longValue)
                .filter(other -> !spared.contains(other))
                .toList();
    }

    @Override
    public Optional<Problem> preparePause(long pid) {
        return foreign.contains(pid) ? Optional.of(AppProblem.of("client.foreign", pid)) : Optional.empty();
    }

    @Override
    public Optional<Problem> pause(long pid) {
        paused.add(pid);
        return Optional.empty();
    }

    @Override
    public void resume(long pid) {
        paused.remove(pid);
    }

    @Override
    public void cut(RelayedConnection connection) {
        cut.add(connection);
    }
}
