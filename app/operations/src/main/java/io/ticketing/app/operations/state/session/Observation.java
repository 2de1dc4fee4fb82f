package io.ticketing.app.operations.state.session;

import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.connection.tunnel.LoginWatch;
import io.ticketing.app.operations.connection.tunnel.SharedTunnel;
import io.ticketing.app.operations.state.Action;
import io.ticketing.app.operations.state.Nodes;
import io.ticketing.app.operations.state.Store;
import io.ticketing.observer.ObserverSubscription;
import io.ticketing.observer.Signal;
import io.ticketing.protocol.HostPort;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Observes a server or a cluster without a window. The caller's thread is the state thread of the store, which changes
 * only within {@link #advance}. A caller that is slow therefore slows down the server's sending; the server then merges
 * its updates and counts the events that it drops. Use this class from one thread at a time.
 */
public final class Observation implements AutoCloseable {
    private static final int MAX_SIGNALS = 8;
    private static final long POLL_MILLIS = 50;

    private final BlockingQueue<Pending> pending = new LinkedBlockingQueue<>();

    /** Bounds the queued signals. Other actions are rare, and their senders must not block. */
    private final Semaphore room = new Semaphore(MAX_SIGNALS, true);

    private final Target target;
    private final LongSupplier nanoTime;
    private final long beganNanos;
    private final Store store;
    private final ObserveOnlyConnections connections;
    private final LoginWatch logins;
    private volatile Thread stateThread = Thread.currentThread();
    private volatile boolean isClosed;

    private record Pending(Runnable step, Optional<Action.Observed> signal) {}

    /**
     * Starts to observe the keys, queues and events in {@code scope}.
     *
     * @param listener receives every update of the store, from the choice of the target on
     */
    public Observation(
            Target target,
            ObserverSubscription scope,
            ObserveOnlyConnections.SessionOpener network,
            LongSupplier nanoTime,
            Store.Listener listener) {
        this.target = target;
        this.nanoTime = nanoTime;
        beganNanos = unattendedNanos();
        store = Store.on(this::execute, nanoTime);
        var _ = store.listen(listener);
        connections = new ObserveOnlyConnections(
                store,
                target,
                scope,
                (node, wanted, signals) -> network.observe(node, wanted, signal -> put(node, signal, signals)));
        logins = store.followLogins(target);
    }

    private void execute(Runnable step) {
        if (Thread.currentThread().equals(stateThread)) {
            step.run();
        } else {
            pending.add(new Pending(step, Optional.empty()));
        }
    }

    private void put(HostPort node, Signal signal, Consumer<Signal> signals) {
        try {
            while (!isClosed) {
                if (room.tryAcquire(POLL_MILLIS, TimeUnit.MILLISECONDS)) {
                    pending.add(new Pending(
                            () -> signals.accept(signal), Optional.of(new Action.Observed(target, node, signal))));
                    return;
                }
            }
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
        }
    }

    /** Applies the next update if one arrives in time, and returns it if it is a node's signal. */
    public Optional<Action.Observed> advance(long millis) throws InterruptedException {
        stateThread = Thread.currentThread();
        Pending next = pending.poll(millis, TimeUnit.MILLISECONDS);
        if (next == null) {
            return Optional.empty();
        }
        next.signal().ifPresent(_ -> room.release());
        next.step().run();
        return next.signal();
    }

    /** Returns the number of updates that have arrived but have not been applied. */
    public int backlog() {
        return pending.size();
    }

    /** Returns the time since the start, for timeouts. It stands still while the tunnel waits for the user. */
    public long elapsedNanos() {
        return unattendedNanos() - beganNanos;
    }

    private long unattendedNanos() {
        return nanoTime.getAsLong() - SharedTunnel.questionNanos(target.tunnel());
    }

    /** Changes which keys, queues and events the server is asked to send. */
    public void subscribe(ObserverSubscription scope) {
        connections.subscribe(scope);
    }

    public Store store() {
        return store;
    }

    public Nodes nodes() {
        return store.state().nodes();
    }

    /** Closes all connections, and waits until they are closed. */
    @Override
    public void close() {
        isClosed = true;
        logins.close();
        connections.close();
    }
}
