package io.ticketing.server.observer;

import io.ticketing.observer.Signal;
import io.ticketing.observer.proto.Clock;
import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.server.certificate.CertificateMonitor;
import io.ticketing.server.history.HistoryLimits;
import io.ticketing.server.history.HistoryStore;
import io.ticketing.server.loop.Clocks;
import io.ticketing.server.loop.HeapEstimator;
import io.ticketing.server.loop.LockSource;
import io.ticketing.server.net.FailureLog;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.slf4j.LoggerFactory;

/**
 * Passes the lock table's changes to two consumers: the connected observers ({@link LiveObservers}) and the server's
 * history ({@link HistoryService}). It owns what they share: the ring buffer of events, the addresses of client
 * connections, the periodic tick, and the recovery from a full heap or an internal error. Use it only on the observer port's thread.
 */
final class ObserverHub implements StateReader {
    /**
     * The interval at which changes are collected and sent, and so the shortest time between two updates to one
     * observer.
     */
    static final int TICK_MILLIS = 40;
    /** The server sends each observer something at least this often. */
    static final int HEARTBEAT_MILLIS = 1_000;
    /**
     * The capacity of the ring buffer of recent events, from which an observer can still get the events that it missed.
     */
    static final int RING_EVENTS = 1 << 16;

    /** An observer that hears nothing for this long connects again by itself. */
    private static final long HUNG_PERIOD_MILLIS = 10_000;

    private final Executor observersLoop;
    private final LockSource lockLoop;
    private final Clocks clocks;
    private final StatisticsSource figures;
    private final ProcessFigures process;
    private final EventRing ring;
    private final ConnectionNames names = new ConnectionNames();
    private final LiveObservers live;
    /**
     * Created once, because allocating it for each call could throw OutOfMemoryError outside the code that handles that
     * error.
     */
    private final Runnable tick = this::tickConsumers;

    private Optional<HistoryService> history = Optional.empty();
    private boolean isExhausted;
    private long hungPeriods;

    /** When each read that the lock table's thread has not answered yet was asked for, the oldest first. */
    private final ArrayDeque<Long> unansweredNanos = new ArrayDeque<>();

    private final FailureLog failures;

    ObserverHub(
            Executor observersLoop,
            LockSource lockLoop,
            Clocks clocks,
            StatisticsSource figures,
            CertificateMonitor certificates,
            HeapEstimator heap,
            int ringEvents) {
        this.observersLoop = observersLoop;
        this.lockLoop = lockLoop;
        this.clocks = clocks;
        this.figures = figures;
        this.process = new ProcessFigures(certificates);
        this.ring = new EventRing(ringEvents, lockLoop.connections());
        this.live = new LiveObservers(lockLoop, this, ring, names, heap);
        this.failures = new FailureLog(
                LoggerFactory.getLogger(ObserverHub.class),
                lockLoop::nowNanos,
                "An internal error has disconnected the observers, which will connect again. Locks are not affected.");
    }

    /**
     * Registers the watchers of the lock table. From now on, call {@link #tick} every {@link #TICK_MILLIS}
     * milliseconds.
     */
    void start() {
        lockLoop.execute(() -> {
            lockLoop.watch(names);
            lockLoop.watch(ring);
            lockLoop.watch(live.feed());
        });
    }

    /** Starts keeping the history, which is written on the given thread. */
    void keepHistory(HistoryStore kept, Executor thread, Signal.Connected welcome, HistoryLimits limits) {
        HistoryService service =
                new HistoryService(lockLoop, this, ring, new HistoryWriter(kept, thread, welcome, names), limits);
        history = Optional.of(service);
        service.start();
    }

    /**
     * Records simulated activity as fast as it can be played, and then keeps the history as {@link #keepHistory} does.
     * The simulated part is sampled and written on the lock table's thread, because passing thousands of samples
     * between three threads would take longer than the work itself. Any thread may call this method.
     */
    CompletableFuture<Void> keepHistoryAfter(
            BooleanSupplier advance,
            HistoryStore kept,
            Executor thread,
            Signal.Connected welcome,
            HistoryLimits limits) {
        AtomicReference<Executor> writing = new AtomicReference<>(Runnable::run);
        HistoryWriter writer = new HistoryWriter(
                kept, task -> Objects.requireNonNull(writing.get()).execute(task), welcome, names);
        HistoryService service = new HistoryService(lockLoop, this, ring, writer, limits);
        return CompletableFuture.runAsync(
                        () -> {
                            service.recordSimulation(advance, this::readNow);
                            writing.set(thread);
                            // Observers get these events from the history, and need not receive them twice.
                            ring.forgetAll();
                        },
                        lockLoop)
                .thenRunAsync(() -> history = Optional.of(service), observersLoop);
    }

    LiveObservers live() {
        return live;
    }

    /** Returns the history, or empty if the server keeps none. */
    Optional<HistoryService> history() {
        return history;
    }

    void tick() {
        runWithOutOfMemoryRecovery(tick);
    }

    private void tickConsumers() {
        disconnectIfLoopHangs();
        try {
            history.ifPresent(HistoryService::sampleIfDue);
        } catch (RuntimeException | AssertionError | StackOverflowError bug) {
            history.ifPresent(service -> service.failed(bug));
        }
        try {
            live.tick();
        } catch (RuntimeException | AssertionError | StackOverflowError bug) {
            failed(live.feed(), bug);
        }
    }

    /** Only a welcome tells of such a hang, and an observer that still gets the journal's frames would not connect again. */
    private void disconnectIfLoopHangs() {
        long periods = loopSilenceMillis() / HUNG_PERIOD_MILLIS;
        if (periods > hungPeriods) {
            live.disconnectAll();
        }
        hungPeriods = periods;
    }

    /** The consumer of this feed may have missed changes, so it starts again from all keys. The other is not affected. */
    private void failed(StateFeed feed, Throwable bug) {
        if (feed.equals(live.feed())) {
            failures.report(bug);
            live.disconnectAll();
        } else {
            history.ifPresent(service -> service.failed(bug));
        }
    }

    /**
     * Starts sending observers the lock table's last state before shutdown, without waiting for the next periodic call
     * of {@link #tick}. See {@link LiveObservers#sendFinalState}.
     */
    void sendFinalState(Runnable sent) {
        live.sendFinalState(sent);
        tick();
    }

    /** Stops polling the lock table for changes, and writes the pending changes to the history. */
    void stop() {
        live.stop();
        history.ifPresent(HistoryService::stop);
    }

    @Override
    public Clock clock() {
        return Clock.newBuilder()
                .setMonotonicNanos(lockLoop.nowNanos())
                .setWallMillis(clocks.wall().millis())
                .build();
    }

    @Override
    public void read(StateFeed feed, Runnable arrived, Consumer<Reading> answer) {
        unansweredNanos.add(lockLoop.nowNanos());
        lockLoop.execute(() -> {
            Runnable answering = readFor(feed, answer);
            try {
                observersLoop.execute(() -> {
                    unansweredNanos.poll();
                    arrived.run();
                    runWithOutOfMemoryRecovery(answering);
                });
            } catch (RejectedExecutionException _) {
                // The observer port was closed while the keys were being read, so nobody needs the answer.
            }
        });
    }

    /** Returns how long the lock table's thread has left a read without an answer, or 0 if none is open. */
    long loopSilenceMillis() {
        Long oldestNanos = unansweredNanos.peek();
        return oldestNanos == null ? 0 : TimeUnit.NANOSECONDS.toMillis(lockLoop.nowNanos() - oldestNanos);
    }

    /** Reads on the lock table's thread, and returns what the observer port's thread must do with the result. */
    private Runnable readFor(StateFeed feed, Consumer<Reading> answer) {
        try {
            Reading read = readNow(feed);
            return () -> deliver(read, feed, answer);
        } catch (RuntimeException | AssertionError | StackOverflowError bug) {
            return () -> failed(feed, bug);
        }
    }

    private void deliver(Reading read, StateFeed feed, Consumer<Reading> answer) {
        try {
            answer.accept(new Reading(read.batch(), withObserverStatistics(read.figures()), read.newestEvent()));
        } catch (RuntimeException | AssertionError | StackOverflowError bug) {
            failed(feed, bug);
        }
    }

    /** Reads the next batch of changed keys. Call it only on the lock table's thread. */
    private Reading readNow(StateFeed feed) {
        KeyChangeBatch batch = feed.take();
        return new Reading(batch, figures.read().setChanges(batch.changes()).setClock(clock()), ring.published());
    }

    private NodeFigures.Builder withObserverStatistics(NodeFigures.Builder read) {
        return process.addTo(read)
                .setObservers(live.subscriberCount())
                .setHistoryMillis(history.map(HistoryService::ageMillis).orElse(0L));
    }

    /**
     * Runs a task and recovers if the heap runs out. Otherwise Netty would log the error and then either cancel the
     * periodic task or go on with a copy of the lock table that lacks some changes, and observers would see a wrong
     * table.
     */
    private void runWithOutOfMemoryRecovery(Runnable task) {
        try {
            if (isExhausted) {
                live.refuseObserversOfKeys();
                history.ifPresent(HistoryService::recover);
                isExhausted = false;
            }
            task.run();
        } catch (OutOfMemoryError _) {
            // This handler must not allocate. The rest of the recovery, at the start of the try block, is attempted
            // before each later task until it succeeds.
            isExhausted = true;
            live.dropMirror();
        }
    }
}
