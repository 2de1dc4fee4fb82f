package io.ticketing.app.operations.state;

import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.connection.tunnel.LoginWatch;
import io.ticketing.app.operations.platform.Bugs;
import io.ticketing.app.operations.platform.SerialExecutor;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.observer.Signal;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Holds the console's state, which only the state thread changes. Any thread may dispatch actions, and they are applied
 * in order. Listeners are called in order on the state thread, and must not block.
 */
public final class Store implements AutoCloseable {
    private static final long ANSWER_SECONDS = 5;

    private final Executor thread;
    private final Runnable end;
    private final Reducer reducer;
    private final List<Listener> listeners = new CopyOnWriteArrayList<>();
    private volatile ConsoleState state = ConsoleState.EMPTY;

    /** Creates an empty store with its own state thread. All instants in the state use the given clock. */
    public Store(LongSupplier nanoTime) {
        this(nanoTime, new SerialExecutor("console-state"));
    }

    private Store(LongSupplier nanoTime, ExecutorService thread) {
        this(nanoTime, thread, thread::shutdown);
    }

    private Store(LongSupplier nanoTime, Executor thread, Runnable end) {
        this.reducer = new Reducer(nanoTime);
        this.thread = thread;
        this.end = end;
    }

    /**
     * Creates an empty store without a thread. {@link #dispatch} then applies each action before it returns, and must
     * be called from one thread only.
     */
    public static Store onCallingThread(LongSupplier nanoTime) {
        return on(Runnable::run, nanoTime);
    }

    /** Creates an empty store whose state thread is the one on which this executor runs its tasks, in order. */
    public static Store on(Executor thread, LongSupplier nanoTime) {
        return new Store(nanoTime, thread, () -> {});
    }

    /** Is notified after each action has been applied to the state. */
    @FunctionalInterface
    public interface Listener {
        /** Receives the state after an action, and the changes that the action made to keys and events. */
        void onStep(ConsoleState state, Changes changes);
    }

    /** A listener's registration. Closing it removes the listener. */
    @FunctionalInterface
    public interface Subscription extends AutoCloseable {
        @Override
        void close();
    }

    /** Applies the action asynchronously on the state thread. Actions are dropped after {@link #close}. */
    public void dispatch(Action action) {
        thread.execute(() -> step(action));
    }

    private void step(Action action) {
        Reducer.Step step = reduce(action);
        state = step.state();
        Bugs.callAll(listeners, listener -> listener.onStep(step.state(), step.changes()));
    }

    /** The keys would stay wrong without a signal that could not be applied, so its node counts as lost for good. */
    private Reducer.Step reduce(Action action) {
        try {
            return reducer.reduce(state, action);
        } catch (RuntimeException | Error bug) {
            if (action instanceof Action.Observed lost && !(lost.signal() instanceof Signal.Refused)) {
                Signal refused = new Signal.Refused(lost.node(), AppProblem.of("signal.broken", lost.node()));
                step(new Action.Observed(lost.target(), lost.node(), refused));
            }
            throw bug;
        }
    }

    /**
     * Answers a question on the state thread, after all earlier actions, and waits for the answer. It is empty if the
     * store is closed or stuck. Never call it on the state thread or the JavaFX thread.
     */
    public <T> Optional<T> ask(BiFunction<ConsoleState, KeyMirror, T> question) {
        CompletableFuture<Optional<T>> answer = new CompletableFuture<>();
        thread.execute(() -> answer.complete(Optional.of(question.apply(state, keys()))));
        return answer.completeOnTimeout(Optional.empty(), ANSWER_SECONDS, TimeUnit.SECONDS)
                .join();
    }

    /** Registers a listener for all later state updates. */
    public Subscription listen(Listener listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    /** Returns the keys that belong to {@link #state}. Use them only on the state thread. */
    public KeyMirror keys() {
        return reducer.keys();
    }

    /** Returns the events that queued the waits which may still go on. Use them only on the state thread. */
    public Stream<ReportedEvent> waitingRequests() {
        return reducer.waitingRequests();
    }

    /** Returns whether earlier events could show that a wait is older than is known. Use it only on the state thread. */
    public boolean hasUndatedWaits() {
        return keys().contended().values().stream().anyMatch(state.undated()::includes);
    }

    Reducer reducer() {
        return reducer;
    }

    /** Keeps the state informed of the logins of the current target's tunnel. */
    public LoginWatch followLogins(Target target) {
        return LoginWatch.start(target.tunnel(), isOpen -> dispatch(new Action.LoginChanged(target, isOpen)));
    }

    /** Returns the newest state. Any thread may call this method. */
    public ConsoleState state() {
        return state;
    }

    @Override
    public void close() {
        end.run();
    }
}
