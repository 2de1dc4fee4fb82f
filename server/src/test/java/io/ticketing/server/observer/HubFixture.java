package io.ticketing.server.observer;

import io.ticketing.observer.ObserverToken;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.protocol.WireVersion;
import io.ticketing.server.auth.MonitorToken;
import io.ticketing.server.certificate.CertificateMonitor;
import io.ticketing.server.config.LockLimits;
import io.ticketing.server.journal.JournalAccess;
import io.ticketing.server.journal.JournalService;
import io.ticketing.server.lock.Command;
import io.ticketing.server.lock.Effect;
import io.ticketing.server.lock.Requester;
import io.ticketing.server.loop.Clocks;
import io.ticketing.server.loop.ConnectionInfo;
import io.ticketing.server.loop.FrontEndCounters;
import io.ticketing.server.loop.HeapEstimator;
import io.ticketing.server.loop.ManualLoopThread;
import io.ticketing.server.loop.NotServed;
import io.ticketing.server.loop.ReplySink;
import io.ticketing.server.loop.RowCounts;
import io.ticketing.server.net.RateLimitedLog;
import io.ticketing.server.single.InMemoryLockLoop;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.RejectedExecutionException;
import org.slf4j.LoggerFactory;

/**
 * A test fixture that runs a lock table and the server's code for observers ({@link ObserverHub}) in virtual time on
 * the test's thread. Observers connect without sockets.
 */
final class HubFixture implements AutoCloseable {
    static final long SECOND = 1_000_000_000L;

    final ManualLoopThread time = new ManualLoopThread();
    final InMemoryLockLoop loop;
    final ObserverHub hub;
    final JournalService journal;

    private final List<Effect.Granted> grants = new ArrayList<>();
    private final List<ConnectionInfo> clients = new ArrayList<>();
    private final RateLimitedLog log = new RateLimitedLog(LoggerFactory.getLogger(HubFixture.class), time);
    private final ObserverToken token;
    private final ObserverSeats seats = new ObserverSeats();
    private final List<Observer> observers = new ArrayList<>();
    private final List<Runnable> underWay = new ArrayList<>();
    private final Queue<Runnable> journalTasks = new ArrayDeque<>();
    private boolean answersWait;
    private boolean portClosed;
    private long requests;

    HubFixture() {
        this(ObserverHub.RING_EVENTS, ObserverToken.NONE);
    }

    HubFixture(int ringEvents, ObserverToken token) {
        this(ringEvents, token, Long.MAX_VALUE);
    }

    HubFixture(int ringEvents, ObserverToken token, long heapBytes) {
        this.token = token;
        this.loop = new InMemoryLockLoop(new LockLimits(100, 1_000, 1_000_000, 100, 100), 0, time, time);
        RowCounts rows = new RowCounts();
        Clocks clocks = new Clocks(time, InstantSource.fixed(Instant.ofEpochMilli(1_000_000)));
        JournalAccess access = new JournalAccess(MonitorToken.NONE, token, Optional.empty());
        this.journal = new JournalService(access, Long.MAX_VALUE, clocks, journalTasks::add);
        this.hub = new ObserverHub(
                this::onObserversLoop,
                loop,
                clocks,
                new StatisticsSource(loop, new FrontEndCounters(), rows, RaftStatusSource.SINGLE),
                new CertificateMonitor(List::of, List.of(), clocks),
                new HeapEstimator(heapBytes, 0, false),
                ringEvents);
        loop.execute(() -> loop.watch(rows));
        loop.start();
        hub.start();
        time.runTasks();
        for (int i = 1; i <= 3; i++) {
            clients.add(loop.connect(new HostPort("10.0.0." + i, 4_000 + i), WireVersion.V0_3, new Sink()));
        }
    }

    /** Runs one of the server's periodic rounds of sending to observers, and all tasks that are due. */
    void tick() {
        hub.tick();
        time.runTasks();
    }

    void runJournalThread() {
        while (!journalTasks.isEmpty()) {
            journalTasks.remove().run();
        }
    }

    private void onObserversLoop(Runnable task) {
        if (portClosed) {
            throw new RejectedExecutionException("the observers' loop has ended");
        }
        if (answersWait) {
            underWay.add(task);
        } else {
            task.run();
        }
    }

    /**
     * From now on, holds back the keys that are read from the lock table instead of delivering them to the code that
     * serves observers.
     */
    void holdAnswers() {
        answersWait = true;
    }

    /** Simulates a closed observer port, whose thread rejects all further tasks. */
    void closePort() {
        portClosed = true;
    }

    /**
     * Delivers the lock table's answers that {@link #holdAnswers} has held back, and continues to hold back later
     * answers.
     */
    void letOneAnswerArrive() {
        letAnswersArrive();
        holdAnswers();
        time.runTasks();
    }

    /** Delivers the lock table's answers that {@link #holdAnswers} has held back, and stops holding back answers. */
    void letAnswersArrive() {
        answersWait = false;
        underWay.forEach(Runnable::run);
        underWay.clear();
    }

    /**
     * Advances the virtual time, and runs the server's periodic sending to observers at its normal interval meanwhile.
     */
    void pass(double seconds) {
        double step = ObserverHub.TICK_MILLIS / 1_000.0;
        for (double left = seconds; left > 0; left -= step) {
            time.advanceSeconds(Math.min(step, left));
            tick();
        }
    }

    /** Returns an observer that has connected but has not sent Hello. */
    Observer beforeHandshake() {
        Observer observer = new Observer(new ObserverConnection(
                hub, journal, token, seats, () -> Welcome.newBuilder().setServerVersion("7.8.9"), log));
        observers.add(observer);
        return observer;
    }

    /** Returns an observer that has completed the handshake. */
    Observer observer() {
        Observer observer = beforeHandshake();
        observer.hello(token);
        return observer;
    }

    /** Releases the buffers that no observer has read. */
    @Override
    public void close() {
        observers.forEach(observer -> observer.channel.finishAndReleaseAll());
    }

    ConnectionInfo client(int number) {
        return clients.get(number - 1);
    }

    void acquire(int client, long owner, double waitSeconds, long leaseSeconds, String... keys) {
        apply(new Command.Acquire(
                new Requester(client(client).number(), ++requests),
                keySet(keys),
                owner,
                Math.round(waitSeconds * SECOND),
                leaseSeconds * SECOND));
    }

    /** Acquires keys that must be free, and returns the fencing token. */
    long hold(long owner, long leaseSeconds, String... keys) {
        acquire(1, owner, 0, leaseSeconds, keys);
        return grants.getLast().fencingToken();
    }

    void release(long token, String... keys) {
        apply(new Command.Release(new Requester(client(1).number(), ++requests), keySet(keys), token));
    }

    /**
     * Releases the grant that was made {@code ago} grants before the last one. It may already have been released or
     * have expired.
     */
    void releaseGrant(int ago) {
        if (ago < grants.size()) {
            Effect.Granted granted = grants.get(grants.size() - 1 - ago);
            apply(new Command.Release(
                    new Requester(client(1).number(), ++requests), granted.keys(), granted.fencingToken()));
        }
    }

    /** Disconnects the client, and reconnects it with a new connection. */
    void reconnect(int client) {
        ConnectionInfo old = client(client);
        loop.disconnect(old);
        loop.flush();
        clients.set(client - 1, loop.connect(old.remote(), old.wire(), new Sink()));
    }

    private void apply(Command command) {
        loop.apply(command);
        loop.flush();
    }

    static KeySet keySet(String... keys) {
        return KeySet.sorted(List.of(keys).stream().map(Key::of).toList());
    }

    /** Collects the grants. */
    private final class Sink implements ReplySink {
        @Override
        public void notServed(Requester requester, boolean isAcquire, NotServed why) {}

        @Override
        public void leaderChanged(int slot) {}

        @Override
        public void reply(Effect.Reply reply) {
            if (reply instanceof Effect.Granted granted) {
                grants.add(granted);
            }
        }

        @Override
        public void flush() {}
    }
}
