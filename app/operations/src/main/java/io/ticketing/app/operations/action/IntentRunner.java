package io.ticketing.app.operations.action;

import io.ticketing.app.operations.action.audit.AuditTrail;
import io.ticketing.app.operations.connection.Network;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.platform.SerialExecutor;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.app.operations.state.Action;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.RequestEntry;
import io.ticketing.app.operations.state.Store;
import io.ticketing.app.operations.state.session.Connections;
import io.ticketing.app.operations.state.session.WantedConnections;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs the operator's intents in order on its own thread. The console opens connections and sends requests only here. Results are reported by updating the console's state.
 */
public final class IntentRunner implements AutoCloseable {
    /** The observer protocol reports the queues of at most this many keys. */
    private static final int MAX_WATCHED_QUEUES = 64;

    private static final long NOTE_PAUSE_MILLIS = 50;

    private final ExecutorService thread;
    private final RequestSender sender;
    private final NoteSharing notes;
    private final Store store;
    private final Network network;
    private final Sandbox sandbox;

    private final AuditTrail audit;
    private final RequestGuard guard;
    private final Store.Subscription storeSubscription;
    private @Nullable Connections connections;
    private Intent.@Nullable StartLocalCluster lastLocalCluster;
    private Set<Key> watched = Set.of();
    private volatile Consumer<Problem> warnings = _ -> {};

    /** Accessed only on the thread that updates the console's state. */
    private WantedConnections lastWanted = WantedConnections.of(ConsoleState.EMPTY);
    /** Accessed only on the thread that updates the console's state. */
    private List<RequestEntry> lastRequests = List.of();

    public IntentRunner(
            Store store, Network network, Sandbox sandbox, LongSupplier nanoTime, AuditTrail audit, MarkSources marks) {
        this(store, network, sandbox, nanoTime, audit, marks, Threads.start());
    }

    /**
     * The threads of a runner.
     *
     * @param serial runs the intents in order
     * @param blocking runs the work that may take seconds
     */
    record Threads(ExecutorService serial, Executor blocking) {
        static Threads start() {
            return new Threads(
                    new SerialExecutor("console-intents"),
                    task -> Thread.ofVirtual().name("console-requests").start(task));
        }
    }

    IntentRunner(
            Store store,
            Network network,
            Sandbox sandbox,
            LongSupplier nanoTime,
            AuditTrail audit,
            MarkSources marks,
            Threads threads) {
        this.thread = threads.serial();
        this.audit = audit;
        this.guard = new RequestGuard(marks);
        this.store = store;
        this.network = network;
        this.sandbox = sandbox;
        this.sender = new RequestSender(
                store,
                nanoTime,
                audit,
                guard,
                threads,
                () -> Optional.ofNullable(connections),
                problem -> warnings.accept(problem));
        this.notes = new NoteSharing(
                nanoTime, CompletableFuture.delayedExecutor(NOTE_PAUSE_MILLIS, TimeUnit.MILLISECONDS, thread));
        this.storeSubscription = store.listen((state, _) -> follow(state));
    }

    /**
     * Updates the connections and the audit trail after the console's state has changed. Only that state records which
     * nodes exist and which node leads.
     */
    private void follow(ConsoleState state) {
        WantedConnections wanted = WantedConnections.of(state);
        if (!wanted.equals(lastWanted)) {
            lastWanted = wanted;
            thread.execute(() -> adjust(wanted));
        }
        if (!state.requests().equals(lastRequests)) {
            lastRequests = state.requests();
            List<RequestEntry> requests = lastRequests;
            thread.execute(() -> {
                sender.follow(requests);
                watchQueues(watched);
            });
        }
    }

    private void adjust(WantedConnections wanted) {
        Connections current = connections;
        if (current == null || wanted.target().filter(current::isTo).isEmpty()) {
            return;
        }
        // A newly discovered node may be marked as production or read-only.
        reviewMarks(wanted.knownClientAddresses());
        current.reconcile(wanted);
    }

    private void reviewMarks(List<HostPort> found) {
        if (connections != null && guard.review(found)) {
            store.dispatch(new Action.SafeguardsChanged(guard.safeguards()));
        }
    }

    /** Sets who is told, on the runner's thread, that the reason of a force release was not shared. */
    public void onWarning(Consumer<Problem> listener) {
        warnings = listener;
    }

    /**
     * Runs the operator's command asynchronously. Any thread may call this method. Commands are dropped after
     * {@link #close}.
     */
    public void run(Intent intent) {
        thread.execute(() -> runNow(intent));
    }

    private void runNow(Intent intent) {
        if (intent instanceof Intent.Request || intent instanceof Intent.RequestTo) {
            // Another console may have saved a mark a moment ago.
            reviewMarks(List.of());
        }
        switch (intent) {
            case Intent.Connect connect -> connectUnlessAsking(connect.target());
            case Intent.UseOtherServer _ -> useOtherServer();
            case Intent.ApplySavedMarks _ -> reviewMarks(List.of());
            case Intent.StartSandbox start -> startSandbox(start.withLoad());
            case Intent.StartLocalCluster start -> startLocalCluster(start);
            case Intent.Disconnect _ -> disconnect();
            case Intent.WatchQueues watch -> watchQueues(watch.keys());
            case Intent.RequestTo(Optional<Target> shown, Intent.Request request) -> sender.sendTo(shown, request);
            case Intent.Request request -> sender.send(request, Optional.empty());
            case Intent.CancelAcquire cancel -> sender.cancel(cancel.requestId());
            case Intent.DismissLoss(long requestId) -> store.dispatch(new Action.LossDismissed(requestId));
            case Intent.AddNote note -> addNote(note);
            case Intent.ShowReplica show -> store.dispatch(new Action.ReplicaChosen(show.node()));
            case Intent.AcknowledgeDivergences _ -> store.dispatch(new Action.DivergencesAcknowledged());
        }
    }

    private void addNote(Intent.AddNote note) {
        reviewMarks(List.of());
        Connections current = connections;
        if (current == null || !current.target().isSameServerAs(note.shown())) {
            note.answer()
                    .accept(Optional.of(
                            AppProblem.of("note.elsewhere", note.shown().name())));
        } else if (guard.safeguards().readOnly()) {
            note.answer().accept(Optional.of(AppProblem.of("note.readonly")));
        } else {
            notes.share(note, audit.operator(), current.journal(), store.state().nodes());
        }
    }

    /** A new connection would forget that another server answers, and only {@link #useOtherServer} may accept that. */
    private void connectUnlessAsking(Target target) {
        ConsoleState state = store.state();
        boolean isOpen = connections != null && connections.target().equals(target);
        if (!isOpen || state.nodes().otherServer().isEmpty()) {
            connect(target, false, true);
        }
    }

    private void useOtherServer() {
        ConsoleState state = store.state();
        if (connections != null && state.nodes().otherServer().isPresent()) {
            connect(connections.target(), state.sandbox(), true);
        }
    }

    private void connect(Target target, boolean isSandbox, boolean mayHoldOldLocks) {
        closeConnections();
        guard.open(target);
        store.dispatch(new Action.TargetChosen(target, isSandbox, guard.safeguards()));
        Connections opened = new Connections(store, network, target);
        connections = opened;
        opened.watchQueues(watched);
        opened.reconcile(WantedConnections.first(target));
        if (mayHoldOldLocks) {
            sender.recallLocks(target);
        }
    }

    private void startSandbox(boolean withLoad) {
        disconnect();
        store.dispatch(new Action.SandboxStarting());
        show(sandbox.start(withLoad), true, true);
    }

    private void startLocalCluster(Intent.StartLocalCluster wanted) {
        disconnect();
        store.dispatch(new Action.SandboxStarting());
        // A local cluster ends with its console, so it does not have the locks that an earlier one has left behind.
        show(sandbox.startCluster(wanted), false, wanted.equals(lastLocalCluster));
        lastLocalCluster = wanted;
    }

    private void show(Sandbox.Start outcome, boolean isSandbox, boolean mayHoldOldLocks) {
        switch (outcome) {
            case Sandbox.Start.Running running -> connect(running.target(), isSandbox, mayHoldOldLocks);
            case Sandbox.Start.Failed failed -> store.dispatch(new Action.SandboxFailed(failed.problem()));
        }
    }

    private void disconnect() {
        closeConnections();
        store.dispatch(new Action.TargetLeft());
    }

    /**
     * Watches these queues, also after the next connect. It adds those in which the console waits, because they show its
     * place.
     */
    private void watchQueues(Set<Key> keys) {
        watched = keys;
        if (connections != null) {
            Stream<Key> awaited = store.state().requests().stream()
                    .filter(RequestEntry::isWaiting)
                    .map(RequestEntry::key);
            connections.watchQueues(Stream.concat(keys.stream(), awaited)
                    .distinct()
                    .limit(MAX_WATCHED_QUEUES)
                    .collect(Collectors.toSet()));
        }
    }

    private void closeConnections() {
        sender.closeClients();
        if (connections != null) {
            connections.close();
            connections = null;
        }
    }

    /** Closes all connections, stops any demo server or local cluster, and waits until that is done. */
    @Override
    public void close() {
        if (thread.isShutdown()) {
            return;
        }
        storeSubscription.close();
        thread.execute(() -> {
            closeConnections();
            // The last replies may not have reached the audit trail yet.
            store.ask((state, _) -> state.requests()).ifPresent(audit::follow);
            audit.close();
            sandbox.close();
        });
        thread.close();
    }
}
